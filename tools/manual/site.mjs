// The manual as static files: the README, docs/, and every file of the repository that their links lead to.
// All addresses are relative, so the site works under any sub-path and needs no code host.

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { layout } from "./layout.mjs";
import { codeBlock, escapeHtml, renderMarkdown } from "./markdown.mjs";
import { documentsOf } from "./sections.mjs";

const IMAGE = /\.(gif|png|svg|webp)$/;
const EXTERNAL = /^[a-z]+:/;
/** Paths outside the repository, and the labs' solutions, which students must not find on the site. */
const UNPUBLISHED = /^\.\.(\/|$)|(^|\/)solutions(\/|$)/;
const SCENARIO_LIST = "docs/reference/scenarios.md";
const INDEX = "docs/README.md";
/** The search has each page, scenario and lab by itself, and the changelog tells of what is no longer so. */
const NOT_SEARCHED = [INDEX, SCENARIO_LIST, "docs/reference/labs.md", "CHANGELOG.md"];
const GLOSSARY = "docs/reference/glossary.md";
const FOR_CONTRIBUTORS = /^(src\/|tools\/|CONTRIBUTING\.md|docs\/ARCHITECTURE\.md)/;

/**
 * @typedef {object} Manual
 * @property {Map<string, string | Uint8Array>} files by their path in the manual's folder
 * @property {import("../../src/dashboard/shell/search/text-index.ts").SearchDocument[]} documents its sections, for the search
 * @property {string[]} brokenLinks
 */

/**
 * @param {string} root the repository, absolute
 * @param {ReadonlyMap<string, string>} [runLinks] by scenario, the dashboard's link that opens it
 * @returns {Manual}
 */
export function buildManual(root, runLinks = new Map()) {
  const { articles, images, links } = readSources(root, ["README.md", ...docsPages(root)]);
  /** Every published path, alone and with each of its anchors. */
  const places = new Set([...images, ...articles.keys()]);
  for (const [source, { headings }] of articles) for (const { id } of headings) places.add(`${source}#${id}`);

  const sections = sectionsOf(readFileSync(join(root, INDEX), "utf8"));
  /** @type {Manual["files"]} */
  const files = new Map(images.map((source) => [addressOf(source), readFileSync(join(root, source))]));
  /** @type {Manual["documents"]} */
  const documents = [];
  for (const [source, article] of articles) {
    const address = addressOf(source);
    const linkTo = (/** @type {string} */ other) => relativeAddress(address, other);
    if (/(?<!LICENSE)\.md$/.test(source) && !NOT_SEARCHED.includes(source))
      documents.push(...documentsOf(article, address, weightOf(source)));
    const html = withRunLinks(
      article.html,
      `${linkTo("..")}/`,
      source === SCENARIO_LIST ? runLinks : new Map(),
    );
    files.set(address, layout({ article: { ...article, html }, address, sections, linkTo }));
  }
  const brokenLinks = links
    .filter(({ target }) => !places.has(target))
    .map(({ source, href }) => `${source}: ${href}`);
  return { files, documents, brokenLinks };
}

/**
 * In the search, the glossary and the guides rank above the reference, and that above the notes for contributors.
 *
 * @param {string} source
 */
function weightOf(source) {
  if (FOR_CONTRIBUTORS.test(source)) return 0.15;
  if (source === GLOSSARY) return 1.2;
  return source.startsWith("docs/reference/") ? 0.6 : 1;
}

/**
 * The guides and the reference.
 *
 * @param {string} root
 * @returns {string[]}
 */
export function docsPages(root) {
  return readdirSync(join(root, "docs"), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".md"))
    .map((name) => `docs/${name.replaceAll("\\", "/")}`)
    .sort();
}

/**
 * Renders these files and all that their links lead to.
 *
 * @param {string} root
 * @param {readonly string[]} first
 */
function readSources(root, first) {
  const sources = new Set(first);
  /** @type {Map<string, import("./markdown.mjs").Article>} */
  const articles = new Map();
  /** @type {string[]} */
  const images = [];
  /** @type {{ source: string, href: string, target: string }[]} */
  const links = [];
  // The set grows while it is iterated, until no link leads to a new file.
  for (const source of sources) {
    if (UNPUBLISHED.test(source) || !existsSync(join(root, source))) continue;
    const follow = (/** @type {string} */ href) => {
      if (EXTERNAL.test(href)) return href;
      const [, file = "", anchor = ""] = /^([^#]*?)\/?(#.*)?$/.exec(href) ?? [];
      const path = file === "" ? source : posix.join(posix.dirname(source), file);
      links.push({ source, href, target: path + anchor });
      sources.add(path);
      return hrefOf(source, path + anchor);
    };
    if (IMAGE.test(source)) images.push(source);
    else articles.set(source, articleOf(root, source, follow));
  }
  return { articles, images, links };
}

/** Inline code that is not the text of a link. */
const INLINE_CODE = /(?<!">)<code>([^<]+)<\/code>/g;
/** An address of the dashboard, unless it has a placeholder such as `ID`. */
const DASHBOARD_ADDRESS = /^#\/(?!.*([A-Z]{2}|…|&#60;))\S+$/;

/**
 * Makes links of the dashboard's addresses, and of the ids in `runLinks`.
 *
 * @param {string} html
 * @param {string} dashboard its address
 * @param {ReadonlyMap<string, string>} runLinks
 */
function withRunLinks(html, dashboard, runLinks) {
  return html.replace(INLINE_CODE, (code, text) => {
    const link = DASHBOARD_ADDRESS.test(text) ? text : escapeHtml(runLinks.get(text) ?? "");
    return link === "" ? code : `<a href="${dashboard}${link}">${code}</a>`;
  });
}

/** @type {(from: string, to: string) => string} both are paths in the manual's folder */
const relativeAddress = (from, to) => posix.relative(posix.dirname(`/m/${from}`), `/m/${to}`);

/** @type {(place: string) => string} without its anchor */
const pageOf = (place) => place.replace(/#.*/, "");

/** @type {(source: string, place: string) => string} both are paths in the repository */
const hrefOf = (source, place) =>
  relativeAddress(addressOf(source), addressOf(pageOf(place))) + place.slice(pageOf(place).length);

/** @param {string} source a path in the repository */
function addressOf(source) {
  if (source === "README.md") return "index.html";
  // Static hosts leave out folders whose names begin with a dot.
  const path = source.replace(/^docs\//, "").replace(/(^|\/)\./g, "$1");
  return IMAGE.test(path) ? path : `${path.replace(/\.md$/, "")}.html`;
}

/**
 * Markdown is rendered, a folder is listed, and any other file is shown as code.
 *
 * @param {string} root
 * @param {string} source
 * @param {(href: string) => string} follow
 * @returns {import("./markdown.mjs").Article}
 */
function articleOf(root, source, follow) {
  const [path, name, title] = [join(root, source), posix.basename(source), `# \`${source}\`\n`];
  if (statSync(path).isDirectory()) {
    const items = readdirSync(path)
      .filter((entry) => entry !== ".DS_Store")
      .map((entry) => `- [\`${entry}\`](<${name}/${entry}>)`);
    return renderMarkdown(title + items.join("\n"), follow);
  }
  const text = readFileSync(path, "utf8");
  if (source.endsWith(".md")) return renderMarkdown(/^# /m.test(text) ? text : title + text, follow);
  const { html, headings } = renderMarkdown(title, follow);
  const href = `data:application/octet-stream;base64,${Buffer.from(text).toString("base64")}`;
  const download = `<p><a download="${escapeHtml(name)}" href="${href}">Download</a></p>`;
  return { html: html + download + codeBlock(text), headings };
}

/**
 * The navigation is the table of the manual's index, with one section for each row.
 *
 * @param {string} index
 * @returns {import("./layout.mjs").Section[]}
 */
function sectionsOf(index) {
  return [...index.matchAll(/^\| ([^|]+) \| (\[.*) \|$/gm)].map(([, title = "", cell = ""]) => ({
    title,
    pages: [...cell.matchAll(/\[(.+?)\]\((.+?)\)/g)].map(([, text = "", source = ""]) => ({
      title: text,
      address: addressOf(posix.join(posix.dirname(INDEX), source)),
    })),
  }));
}
