// An article of the manual as documents for the search, one for each heading.

/** @type {Readonly<Record<string, string>>} */
const ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"' };

/** @param {string} html */
function textOf(html) {
  return html
    .replace(/<\/t[dh]>(?!\s*<\/tr>)|<\/pre>(?!\s*$)/g, " · ")
    .replace(/<[^>]*>/g, "")
    .replace(/&(?:#(\d+)|(\w+));/g, (entity, code, name) =>
      code ? String.fromCodePoint(Number(code)) : (ENTITIES[name] ?? entity),
    )
    .replace(/\s+/g, " ")
    .trim();
}

/**
 * @param {import("./markdown.mjs").Article} article
 * @param {string} address its path in the manual's folder
 * @param {number} weight
 * @returns {import("../../src/dashboard/shell/search/text-index.ts").SearchDocument[]}
 */
export function documentsOf({ html }, address, weight) {
  const sections = [...html.matchAll(/<h\d id="([^"]*)">(.*?)<\/h\d>(.*?)(?=<h\d id="|$)/gs)];
  const parent = textOf(sections[0]?.[2] ?? "");
  return sections.map(([, anchor, heading = "", body = ""], index) => {
    const id = index === 0 ? `manual/${address}` : `manual/${address}#${anchor}`;
    // A page's top stands for all of it, and must outrank a section that matches in both its own title and the page's.
    const place = index === 0 ? { weight: 2 * weight } : { weight, parent };
    return { id, kind: "Manual", title: textOf(heading), text: textOf(body), address: id, ...place };
  });
}
