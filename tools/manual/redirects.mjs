// Keeps the released addresses of manual pages whose source has moved.
import { posix } from "node:path";
import { escapeHtml } from "./markdown.mjs";

/**
 * The start of a path below `src/`, and what it was released as. The first that matches applies.
 *
 * @type {readonly (readonly [RegExp, string])[]}
 */
const RELEASED_AS = [
  [/^features\/dashboard\b/, "features/platform"],
  [/^features\/compute-market\b/, "features/economics"],
  [/^features\/agent-pools\b/, "features/workload"],
  [/^scenarios\/distributed\/replication\b/, "features/agreement"],
  [/^scenarios\/resilience\/backpressure\b/, "features/load"],
  [/^scenarios\/ml\/auctions\b/, "features/market"],
  [/^scenarios\/\w+\//, "features/"],
  [/^teaching\/(labs|lessons)\/(model\/|(?=README))/, "analysis/$1/"],
  [/^elixir\/platform\b/, "elixir-platform"],
  [/^user-code\b/, "code"],
];

/**
 * @param {readonly string[]} addresses of the manual's files
 * @returns {[address: string, html: string][]}
 */
export function redirectsTo(addresses) {
  return addresses.flatMap((address) => {
    const [, path = ""] = /^src\/(.*\.html)$/.exec(address) ?? [];
    const move = RELEASED_AS.find(([now]) => now.test(path));
    if (move === undefined) return [];
    const released = `src/${path.replace(...move)}`;
    const href = escapeHtml(posix.relative(posix.dirname(`/${released}`), `/${address}`));
    // The script keeps the anchor, which a refresh drops.
    const html = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Page moved</title>
<noscript><meta http-equiv="refresh" content="0; url=${href}"></noscript>
<a href="${href}">This page has moved.</a><script>location.replace(document.links[0].href + location.hash)</script>
`;
    return [[released, html]];
  });
}
