// Keeps the old addresses of the manual's pages and sections working. Places are paths in the repository, with an optional anchor.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { escapeHtml } from "./markdown.mjs";

/** @typedef {ReadonlyMap<string, string>} Redirects the new place by the old one */

const HOPS_MAX = 10;

/**
 * @param {string} file
 * @returns {string[][]} the words of each line, without comments
 */
export function rowsOf(file) {
  const lines = existsSync(file) ? readFileSync(file, "utf8").split("\n") : [];
  return lines.filter((line) => /^[^#\s]/.test(line)).map((line) => line.trim().split(/\s+/));
}

/**
 * @param {string} folder with lists whose lines are `OLD NEW`
 * @returns {Redirects}
 */
export function readRedirects(folder) {
  const lists = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith(".txt")) : [];
  const rows = lists.sort().flatMap((name) => rowsOf(join(folder, name)));
  return new Map(rows.map(([from = "", to = ""]) => [from, to]));
}

/** @param {string} place */
export function pageOf(place) {
  return place.replace(/#.*/, "");
}

/**
 * Where a place is now, also after several moves. A section follows its page unless it has a redirect of its own.
 *
 * @param {string} place
 * @param {Redirects} redirects
 * @param {ReadonlySet<string>} existing
 * @returns {string | undefined}
 */
export function currentPlace(place, redirects, existing) {
  let current = place;
  for (let hops = 0; hops < HOPS_MAX; hops++) {
    if (existing.has(current)) return current;
    const page = pageOf(current);
    const newPage = existing.has(page) ? undefined : redirects.get(page);
    const next = redirects.get(current) ?? (newPage && pageOf(newPage) + current.slice(page.length));
    if (next === undefined) return undefined;
    current = next;
  }
  return undefined;
}

/**
 * A script that leaves the page if the address names a section that has moved. A server never sees the anchor.
 *
 * @param {Readonly<Record<string, string>>} sections the new address by the old `#anchor`
 * @param {string} [otherwise] an expression for where to go with any other anchor
 */
export function redirectScript(sections, otherwise = "undefined") {
  const follow = `const movedTo = ${JSON.stringify(sections)}[location.hash] ?? ${otherwise}; if (movedTo) location.replace(movedTo);`;
  // If the page is already open, the browser changes the anchor without loading it again.
  return `(onhashchange = () => { ${follow} })();`;
}

/**
 * What stands in the place of a page that has moved.
 *
 * @param {string} href its new address
 * @param {Readonly<Record<string, string>>} sections as for `redirectScript`
 */
export function redirectPage(href, sections) {
  const otherwise = JSON.stringify(href) + (href.includes("#") ? "" : " + location.hash");
  return `<!doctype html><html lang="en"><meta charset="utf-8"><title>Page moved</title>
<noscript><meta http-equiv="refresh" content="0; url=${escapeHtml(href)}"></noscript>
<a href="${escapeHtml(href)}">This page has moved.</a><script>${redirectScript(sections, otherwise)}</script>
`;
}
