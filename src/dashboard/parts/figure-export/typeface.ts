/** The page's typeface for exported files, which cannot refer to anything outside themselves. */
import type { SvgFile } from "./svg-file.ts";

let loading: Promise<string> | undefined;

/** If the typeface cannot be fetched, the file keeps its fallback fonts, and the next file tries again. */
export async function embedTypeface(file: SvgFile): Promise<SvgFile> {
  try {
    loading ??= fetchStyle();
    const style = await loading;
    return { ...file, text: file.text.replace("</desc>", `</desc>\n${style}`) };
  } catch {
    loading = undefined;
    return file;
  }
}

async function fetchStyle(): Promise<string> {
  const response = await fetch("./fonts/geist.woff2");
  const bytes = String.fromCharCode(...new Uint8Array(await response.arrayBuffer()));
  // Some hosts answer with a page for a file that they lack.
  if (!bytes.startsWith("wOF2")) throw new Error("the typeface did not arrive");
  const source = `url(data:font/woff2;base64,${btoa(bytes)})`;
  const rules = [
    `@font-face{font-family:Geist;font-weight:400 700;font-display:swap;src:${source}}`,
    // As on the page, where the digits of a picture have equal widths.
    "text{text-rendering:geometricPrecision}g[clip-path]{font-variant-numeric:tabular-nums}",
  ];
  return `<style>${rules.join("")}</style>`;
}
