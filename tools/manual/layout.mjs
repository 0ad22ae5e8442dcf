// The HTML around an article of the manual: header, search, navigation and the list of its sections.
import { posix } from "node:path";
import { decodeHTML } from "entities/decode";
import { LICENCES } from "../../src/dashboard/shell/licences.ts";
import { metadataTags } from "../build/page-metadata.mjs";
import { withPolicy, withTrailingSlash } from "../build/page-plugins.mjs";
import { escapeHtml } from "./markdown.mjs";

/**
 * @typedef {{ title: string, pages: { title: string, address: string }[] }} Section
 * @typedef {object} Page
 * @property {import("./markdown.mjs").Article} article
 * @property {string} address its path in the manual's folder
 * @property {readonly Section[]} sections
 * @property {(address: string) => string} linkTo makes such a path relative to this page
 */

/** Applies the theme that was chosen in the dashboard (src/dashboard/shell/app/preferences.ts), or else the system's. */
const THEME_SCRIPT = `let choice;
try { choice = JSON.parse(localStorage.getItem("mabeam.preferences")).themeChoice; } catch {}
const isDark = choice === "dark" || (choice !== "light" && matchMedia("(prefers-color-scheme: dark)").matches);
document.documentElement.dataset.theme = isDark ? "dark" : "light";`;

const SCROLL_SCRIPT = `const contents = document.getElementById("manual:contents");
contents.scrollTop = (contents.querySelector("[aria-current]")?.offsetTop ?? 0) - contents.clientHeight / 2;`;

/** Keeps this page for use offline. Unless the app's service worker is there, it registers one for the manual alone (tools/build/service-worker.js). */
const OFFLINE_SCRIPT = `addEventListener("load", async () => {
  const app = document.getElementById("manual:app").href;
  await document.fonts.ready;
  const workers = navigator.serviceWorker;
  const own = workers?.controller ? undefined : await workers?.register(app + "sw.js", { scope: app + "manual/" }).catch(() => {});
  const read = [location.href, ...performance.getEntriesByType("resource").map(({ name }) => name)];
  (workers?.controller ?? own?.active ?? own?.waiting ?? own?.installing)?.postMessage({ read });
});`;

/** Search engines show about this much. */
const DESCRIPTION_LENGTH_MAX = 200;

/**
 * The description is the article's first paragraph, and the preview its first picture that previews can show.
 *
 * @param {Page} page
 * @param {string} title
 */
function metadataOf({ article: { html }, address }, title) {
  const paragraphs = [...html.matchAll(/<p>(?!<a download)(.*?)<\/p>/gs)].map(([, inner = ""]) =>
    decodeHTML(inner.replace(/<[^>]*>/g, ""))
      .replace(/\s+/g, " ")
      .trim(),
  );
  const text = paragraphs.find((one) => one !== "") ?? title;
  const description =
    text.length > DESCRIPTION_LENGTH_MAX ? text.slice(0, DESCRIPTION_LENGTH_MAX).replace(/ \S*$/, "…") : text;
  const path = `manual/${address}`;
  const picture = /<img src="([^":]+\.png)"/.exec(html)?.[1];
  return metadataTags({
    title,
    description,
    path,
    image: picture && posix.join(posix.dirname(path), picture),
  });
}

/**
 * The ids of the frame contain a colon, which the id of a heading never does.
 *
 * @param {Page} page
 * @returns {string}
 */
export function layout(page) {
  const { article, linkTo } = page;
  const title = `${article.headings[0]?.text ?? page.address} · MABEAM Live manual`;
  const html = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<title>${escapeHtml(title)}</title>
${metadataOf(page, title)}
<link rel="icon" href="${linkTo("../icon.svg")}" type="image/svg+xml" />
<link rel="stylesheet" href="${linkTo("manual.css")}" />
<script>${THEME_SCRIPT}</script>
<script defer src="${linkTo("search.js")}"></script>
</head>
<body>
<header class="dark-frame">
<a class="brand" href="${linkTo("index.html")}">MABEAM Live manual</a>
<button type="button" id="manual:open-search" aria-haspopup="dialog" aria-keyshortcuts="Control+K" title="Ctrl K">Search</button>
<a href="#manual:contents">Contents</a>
<a href="${linkTo("..")}/" id="manual:app">Dashboard</a>
</header>
<main>
${article.html}</main>
<nav id="manual:contents" class="dark-frame" aria-label="Contents" tabindex="-1">
${navigation(page)}
</nav>
<dialog id="manual:search" aria-label="Search">
<input id="manual:query" type="text" enterkeyhint="search" aria-label="Search" placeholder="Search the manual, the course and the scenarios" autocomplete="off" spellcheck="false" />
<ul id="manual:results"></ul>
<p id="manual:status" role="status"></p>
</dialog>
<script>${SCROLL_SCRIPT}</script>
<script>${OFFLINE_SCRIPT}</script>
</body>
</html>
`;
  return withPolicy(page.address === "index.html" ? withTrailingSlash(html) : html);
}

/** @param {Page} page */
function navigation({ article, address, sections, linkTo }) {
  const list = (/** @type {string[]} */ items) =>
    `<ul>${items.map((item) => `<li>${item}</li>`).join("")}</ul>`;
  const outline = article.headings
    .filter(({ depth }) => depth === 2)
    .map(({ id, text }) => `<a href="#${id}">${escapeHtml(text)}</a>`);
  const entry = (/** @type {Section["pages"][number]} */ other) =>
    other.address === address
      ? `<a href="${linkTo(address)}" aria-current="page">${escapeHtml(other.title)}</a>${list(outline)}`
      : `<a href="${linkTo(other.address)}">${escapeHtml(other.title)}</a>`;
  const licences = LICENCES.map(({ title, path }) => ({ title, address: `../${path}` }));
  return [...sections, { title: "Third-party licences", pages: licences }]
    .map(({ title, pages }) => `<h2>${escapeHtml(title)}</h2>${list(pages.map(entry))}`)
    .join("\n");
}
