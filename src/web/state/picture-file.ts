/**
 * Builds and names the SVG file for a screenshot of a page: the elements inside a `foreignObject`, with the CSS rules
 * that style them. This module needs no DOM.
 *
 * Invariants
 * - The file is self-contained: rules with external URLs are dropped, and images are data URLs.
 * - `data-theme` is set on its root, so that the theme's tokens apply as they do in the app.
 */

export interface Picture {
  /** Size in CSS pixels. */
  readonly width: number;
  readonly height: number;
  readonly theme: "light" | "dark";
  /** Well-formed XHTML: one element, with its namespace. */
  readonly body: string;
  readonly rules: readonly string[];
  /** What the picture shows, as its title. */
  readonly title: string;
}

/** The file as text. */
export function pictureFile({ width, height, theme, body, rules, title }: Picture): string {
  const style = rules.filter((rule) => !/@import|url\(\s*["']?(?!data:|#)/i.test(rule)).join("\n");
  return `<?xml version="1.0" encoding="UTF-8"?>
<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" data-theme="${theme}">
<title>${escapeXml(title)}</title>
<style><![CDATA[
${style.replaceAll("]]>", "]] >")}
]]></style>
<rect width="100%" height="100%" style="fill: var(--surface)"/>
<foreignObject width="${width}" height="${height}">${body}</foreignObject>
</svg>
`;
}

/** The file as a data URL, which does not taint a canvas that it is drawn on. */
export function pictureAddress(file: string): string {
  return `data:image/svg+xml;charset=utf-8,${encodeURIComponent(file)}`;
}

/** "mabeam-learning-cluster-seed-42-stage-t12.345s.png". */
export function pictureName(
  run: { readonly scenario: string; readonly seed: number; readonly nowUs: number },
  page: string,
  ending: "png" | "svg",
): string {
  const seconds = (run.nowUs / 1_000_000).toFixed(3);
  return `mabeam-${run.scenario}-seed-${run.seed}-${page}-t${seconds}s.${ending}`;
}

function escapeXml(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}
