// The manual as static files: the README, docs/*.md, and every file of the repository that their links lead to.
// All addresses are relative, so the site works under any sub-path and needs no code host.

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { layout } from "./layout.mjs";
import { codeBlock, escapeHtml, renderMarkdown } from "./markdown.mjs";
import { redirectsTo } from "./redirects.mjs";
import { documentsOf } from "./sections.mjs";

const IMAGE = /\.(gif|png|svg|webp)$/;
const EXTERNAL = /^[a-z]+:/;
/** Paths outside the repository, and the labs' solutions, which students must not find on the site. */
const UNPUBLISHED = /^\.\.(\/|$)|(^|\/)solutions(\/|$)/;
const SCENARIO_LIST = "docs/scenarios.md";
/** The search has each scenario by itself, and the changelog tells of what is no longer so. */
const NOT_SEARCHED = [SCENARIO_LIST, "CHANGELOG.md"];

/**
 * @typedef {object} Manual
 * @property {Map<string, string | Uint8Array>} files by their path in the manual's folder
 * @property {import("../../src/web/search/text-index.ts").SearchDocument[]} documents its sections, for the search
 * @property {string[]} brokenLinks
 */

/**
 * @param {string} root the repository, absolute
 * @param {ReadonlyMap<string, string>} [runLinks] by scenario, the dashboard's link that opens it
 * @returns {Manual}
 */
export function buildManual(root, runLinks = new Map()) {
  const docs = readdirSync(join(root, "docs")).filter((name) => name.endsWith(".md"));
  const sources = new Set(["README.md", ...docs.map((name) => `docs/${name}`)]);
  const sections = sectionsOf(readFileSync(join(root, "README.md"), "utf8"));
  /** @type {Map<string, string | Uint8Array>} */
  const files = new Map();
  /** @type {{ source: string, href: string, target: string }[]} */
  const links = [];
  /** Every published path, alone and with each of its anchors. */
  const targets = new Set();
  /** @type {Manual["documents"]} */
  const documents = [];

  // The set grows while it is iterated, until no link leads to a new file.
  for (const source of sources) {
    const address = addressOf(source);
    targets.add(source);
    if (IMAGE.test(source)) {
      files.set(address, readFileSync(join(root, source)));
      continue;
    }
    const linkTo = (/** @type {string} */ other) =>
      posix.relative(posix.dirname(`/m/${address}`), `/m/${other}`);
    const article = articleOf(root, source, (href) => {
      if (EXTERNAL.test(href)) return href;
      const [, file = "", anchor = ""] = /^([^#]*?)\/?(#.*)?$/.exec(href) ?? [];
      const path = file === "" ? source : posix.join(posix.dirname(source), file);
      links.push({ source, href, target: path + anchor });
      if (!UNPUBLISHED.test(path) && existsSync(join(root, path))) sources.add(path);
      return linkTo(addressOf(path)) + anchor;
    });
    for (const { id } of article.headings) targets.add(`${source}#${id}`);
    // The READMEs beside the source rank below the guides.
    if (source.endsWith(".md") && !NOT_SEARCHED.includes(source))
      documents.push(...documentsOf(article, address, source.startsWith("src/") ? 0.6 : 1));
    if (source === SCENARIO_LIST) article.html = withRunLinks(article.html, `${linkTo("..")}/`, runLinks);
    files.set(address, layout({ article, address, sections, linkTo }));
  }
  for (const [address, html] of redirectsTo([...files.keys()]))
    if (!files.has(address)) files.set(address, html);
  const broken = links.filter(({ target }) => !targets.has(target));
  return { files, documents, brokenLinks: broken.map(({ source, href }) => `${source}: ${href}`) };
}

/**
 * Makes each scenario's id a link that opens its run.
 *
 * @param {string} html
 * @param {string} dashboard its address
 * @param {ReadonlyMap<string, string>} runLinks
 */
function withRunLinks(html, dashboard, runLinks) {
  return html.replace(/<code>([\w-]+)<\/code>/g, (code, id) =>
    runLinks.has(id) ? `<a href="${escapeHtml(dashboard + runLinks.get(id))}">${code}</a>` : code,
  );
}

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
 * The navigation is the table under "Documentation" in the README, with one section for each row.
 *
 * @param {string} readme
 * @returns {import("./layout.mjs").Section[]}
 */
function sectionsOf(readme) {
  const [, table = ""] = readme.split(/^## Documentation$/m);
  return [...table.matchAll(/^\| ([^|]+) \| (\[.*) \|$/gm)].map(([, title = "", cell = ""]) => ({
    title,
    pages: [...cell.matchAll(/\[(.+?)\]\((.+?)\)/g)].map(([, text = "", source = ""]) => ({
      title: text,
      address: addressOf(source),
    })),
  }));
}
