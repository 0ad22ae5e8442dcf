// Writes the course's first page and each built-in chapter as web pages that read without JavaScript, beside index.html.
import { execFile } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { LIST_FILE } from "../../src/analysis/chapter-file.ts";
import { decodeText } from "../../src/beam/base/index.ts";
import {
  parseCoursePlace,
  staticAddressOf,
  writeCoursePlace,
} from "../../src/dashboard/state/course-place.ts";
import { metadataTags } from "../build/page-metadata.mjs";
import { relayOfBuild, withPolicy } from "../build/page-plugins.mjs";
import { styleSheetsInOrder, usedRules } from "../first-screen/plugin.mjs";
import { readChapters } from "../generate/chapters.mjs";
import { escapeHtml } from "../manual/markdown.mjs";
import { root } from "../project.mjs";

/** @typedef {{ id: string | undefined, title: string, summary: string }} Page the course's first page has no id */

const folder = join(root, "tools/course-pages");
/** A small heap spends a fifth of the prerendering on collecting garbage. */
const HEAP_FLAGS = ["--min-semi-space-size=64", "--max-semi-space-size=64", "--initial-old-space-size=400"];
const PREVIEW = "manual/images/writing-chapters.png";
/** The app's “Copy link” gives a static page's address only if the document has this element (src/course/chapters/ui/chapter-link.ts). */
const CONTENTS_LINK = `<link rel="contents" href="./${staticAddressOf({})}" />`;

/** @type {Page} */
const HOME = {
  id: undefined,
  title: "Course",
  summary:
    "How to build systems that keep working when their parts fail, from one process to a cluster that learns. Every figure is a simulation that you can run.",
};

/**
 * A teacher's list may replace or leave out any chapter, so its site gets no static pages.
 *
 * @param {string} site the folder that would have the list
 */
function hasCourseList(site) {
  const file = join(site, LIST_FILE);
  if (!existsSync(file)) return false;
  const text = decodeText(readFileSync(file));
  if (!text.ok) throw new Error(`${file}: ${text.error}`);
  return text.value.replace(/#.*/g, "").trim() !== "";
}

/** @returns {import("vite").Plugin} */
export function coursePages() {
  const hasPages = !hasCourseList(join(root, "public"));
  return {
    name: "course-pages",
    apply: "build",
    transformIndexHtml: (html) =>
      hasPages ? withStaticLinks(html).replace("</head>", `${CONTENTS_LINK}</head>`) : html,
    // The service worker lists the pages, so this hook must finish before the service worker is written.
    writeBundle: {
      order: "pre",
      sequential: true,
      async handler({ dir }, bundle) {
        const outputs = Object.values(bundle);
        const entry = outputs.find((output) => output.type === "chunk" && output.isEntry);
        if (hasPages && dir !== undefined && entry !== undefined && "index.html" in bundle)
          await writeCoursePages(dir, entry.fileName, styleSheetsInOrder(outputs));
      },
    },
  };
}

/**
 * Makes links to the course lead to its static pages.
 *
 * @param {string} html
 * @param {string} [chapter] the one that `html` shows
 */
function withStaticLinks(html, chapter) {
  return html.replace(/(?<= href=")#(\/[^"]*)/g, (hash, path) => {
    const place = parseCoursePlace(path);
    if (place === undefined) return `./${hash}`;
    return place.chapter === chapter && place.section ? `#${place.section}` : `./${staticAddressOf(place)}`;
  });
}

/**
 * @param {string} dist absolute
 * @param {string} entry the app's script, relative to dist
 * @param {readonly string[]} allSheets in the order of the cascade
 */
async function writeCoursePages(dist, entry, allSheets) {
  const { minifySync } = await import("vite");
  const { chapters } = readChapters();
  const args = [join(folder, "prerender.mjs"), join(dist, entry), ...chapters.map(({ id }) => id)];
  const { stdout } = await promisify(execFile)(process.execPath, [...HEAP_FLAGS, ...args], {
    maxBuffer: 2 ** 26,
  });
  /** @type {import("./prerender.mjs").Prerendered} */
  const { markups, styleSheets } = JSON.parse(stdout);
  const read = (/** @type {string[]} */ ...path) => readFileSync(join(...path), "utf8");
  const css = allSheets
    .flatMap((file) => (styleSheets.includes(file) ? read(dist, file) : []))
    .join("")
    // The fonts of a chapter with maths lie beside their style sheet.
    .replaceAll("url(./", "url(./assets/");
  const ownCss = read(folder, "static-page.css").replace(/\/\*.*?\*\/|\n */g, "");
  const head = headOf(read(dist, "index.html"), read(dist, "icon.svg"));
  for (const [index, page] of [HOME, ...chapters].entries()) {
    const markup = withStaticLinks(markups[index] ?? "", page.id);
    const data = JSON.stringify({ route: writeCoursePlace({ chapter: page.id }), entry: `./${entry}` });
    // start.js has `JSON.parse("{}")` as the placeholder for the page's data.
    const source = read(folder, "start.js").replace('JSON.parse("{}")', () => data);
    const { code, errors } = minifySync("start.js", `(() => {${source}})()`);
    if (errors.length > 0) throw new Error(`start.js: ${errors[0]?.message}`);
    const html = documentOf(page, { head, style: usedRules(css, markup) + ownCss, markup, code });
    // The content security policy must allow the relay server of live classes, if the build names one.
    writeFileSync(join(dist, staticAddressOf({ chapter: page.id })), withPolicy(html, relayOfBuild()));
  }
}

/**
 * What the app needs of index.html's head. The icon is inline, so that the page needs no other file but the typeface.
 *
 * @param {string} index
 * @param {string} icon
 */
function headOf(index, icon) {
  const parts =
    index.slice(0, index.indexOf("</head>")).match(/<(script|style)>[\s\S]*?<\/\1>|<meta [^>]*>/g) ?? [];
  const needed = ["<style>", "mabeam.preferences", 'name="viewport"', 'name="theme-color"'].flatMap(
    (mark) => {
      const found = parts.filter((part) => part.includes(mark));
      if (found.length === 0)
        throw new Error(`the head of index.html must hold ${mark}: the course's pages copy it`);
      return found;
    },
  );
  return [...needed, `<link rel="icon" href="data:image/svg+xml,${encodeURIComponent(icon)}" />`].join("\n");
}

/**
 * @param {Page} page
 * @param {Record<"head" | "style" | "markup" | "code", string>} parts
 */
function documentOf({ id, title, summary }, { head, style, markup, code }) {
  const path = staticAddressOf({ chapter: id });
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8" />
<title>${escapeHtml(title)} · MABEAM Live</title>
${metadataTags({ title: `${title} · MABEAM Live`, description: summary, path, image: PREVIEW })}
${CONTENTS_LINK}
${head}
<style id="static-style">${style}</style>
</head>
<body>
<div id="root"></div>
<div id="static-page"><header class="still-top dark-frame"><a class="brand" href="./">MABEAM Live</a></header>${markup}</div>
<script>${code}</script>
</body>
</html>
`;
}
