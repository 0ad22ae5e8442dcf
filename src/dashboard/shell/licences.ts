/** The licence texts that the build writes beside the page. The help sheet and the manual link to them. */

/** The paths are relative to the page. None begins with a dot, because GitHub Pages leaves such files out. */
export const LICENCES: readonly { readonly title: string; readonly path: string }[] = [
  { title: "Libraries", path: "licenses/libraries.txt" },
  { title: "TypeScript", path: "licenses/typescript.txt" },
  { title: "Pyodide and Python", path: "licenses/pyodide.txt" },
  { title: "Geist typeface", path: "licenses/geist.txt" },
];
