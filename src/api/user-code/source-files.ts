/** The files of a TypeScript solution as one text, in which a line `// ==> src/log.ts <==` starts each. The first is the main file. */

import { bundleOf, filesOfBundle, type ProjectFile } from "#elixir/project/bundle.ts";
import type { UserCode } from "#worker/user-code.ts";

const COMMENT = "//";

/** A single file stays as it is. */
export function joinSourceFiles(files: readonly ProjectFile[]): string {
  return files.length === 1 ? (files[0] as ProjectFile).text : bundleOf(files, COMMENT);
}

export function splitSourceFiles({ fileName, text }: UserCode): readonly ProjectFile[] {
  return text.startsWith(`${COMMENT} ==> `)
    ? filesOfBundle(fileName, text, COMMENT)
    : [{ file: fileName, text }];
}

export const isRelative = (specifier: string): boolean => /^\.\.?(\/|$)/.test(specifier);

/** The paths that a relative import in the file `from` may mean, best first. As in TypeScript, `./a.js` also means `a.ts`. */
export function importCandidates(from: string, specifier: string): readonly string[] {
  const segments: string[] = [];
  for (const segment of [...from.split("/").slice(0, -1), ...specifier.split("/")])
    if (segment === ".." && segments.length > 0 && segments.at(-1) !== "..") segments.pop();
    else if (segment !== "." && segment !== "") segments.push(segment);
  const path = segments.join("/");
  if (/\.m?[jt]s$/i.test(path)) return [path.replace(/js$/, "ts"), path];
  const stems = [path, [...segments, "index"].join("/")];
  return stems.flatMap((stem) => [".ts", ".mts", ".js", ".mjs"].map((extension) => stem + extension));
}

/**
 * The one of `paths` that an import means. Failing an exact match, case does not count, as on Windows and macOS, and
 * neither does the number that Canvas or a browser adds to a repeated name: `log-1.ts`, `log (1).ts`.
 */
export function resolveImport(from: string, specifier: string, paths: readonly string[]): string | undefined {
  const candidates = importCandidates(from, specifier);
  const loosely = (path: string): string => path.toLowerCase().replace(/(-\d+| ?\(\d+\))(?=\.\w+$)/, "");
  return (
    candidates.find((candidate) => paths.includes(candidate)) ??
    candidates.flatMap((one) => paths.filter((path) => loosely(path) === one.toLowerCase()))[0]
  );
}
