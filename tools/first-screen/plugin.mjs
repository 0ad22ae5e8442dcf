// Puts the prerendered first screen into the built index.html: the markup of prerender.mjs, the style rules that it needs,
// and the script that shows it.
import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { relayOfBuild, withPolicy } from "../build/page-plugins.mjs";
import { root } from "../project.mjs";

const folder = join(root, "tools/first-screen");
const SKELETON = '<div id="still" class="still">';

/** @returns {import("vite").Plugin} */
export function firstScreen() {
  return {
    name: "first-screen",
    apply: "build",
    // The service worker's version covers index.html, so this ends before that is written.
    writeBundle: {
      order: "pre",
      sequential: true,
      async handler({ dir }, bundle) {
        const outputs = Object.values(bundle);
        const entry = outputs.find((output) => output.type === "chunk" && output.isEntry);
        if (dir !== undefined && entry !== undefined && "index.html" in bundle)
          await addFirstScreen(dir, entry.fileName, styleSheetsInOrder(outputs));
      },
    },
  };
}

/**
 * @param {string} dist absolute
 * @param {string} entry the page's script, relative to dist
 * @param {readonly string[]} allSheets in the order of the cascade
 */
export async function addFirstScreen(dist, entry, allSheets) {
  const { minifySync } = await import("vite");
  const args = [join(folder, "prerender.mjs"), join(dist, entry)];
  const { stdout } = await promisify(execFile)(process.execPath, args, { maxBuffer: 2 ** 26 });
  /** @type {import("./prerender.mjs").Prerendered} */
  const { screen, styleSheets } = JSON.parse(stdout);
  const css = allSheets.flatMap((file) =>
    styleSheets.includes(file) ? readFileSync(join(dist, file), "utf8") : [],
  );
  const markup = [
    ...screen.layouts.map(({ html }) => html),
    ...screen.parts.flatMap(({ templates }) => templates.flatMap(({ texts }) => texts)),
  ];
  const own = readFileSync(join(folder, "first-screen.css"), "utf8").replace(/\/\*.*?\*\/|\n */g, "");
  const data = JSON.stringify({ style: usedRules(css.join(""), markup.join("")) + own, ...screen });
  const source = readFileSync(join(folder, "show.js"), "utf8").replace('JSON.parse("{}")', () => data);
  const { code, errors } = minifySync("show.js", `(() => {${source}})()`);
  if (errors.length > 0) throw new Error(`show.js: ${errors[0]?.message}`);
  const file = join(dist, "index.html");
  writeFileSync(file, withPolicy(withFirstScreen(readFileSync(file, "utf8"), code), relayOfBuild()));
}

/**
 * The script comes before the skeleton's content, so that the skeleton is never painted first.
 *
 * @param {string} html
 * @param {string} code
 */
function withFirstScreen(html, code) {
  if (!html.includes(SKELETON))
    throw new Error(`index.html must hold ${SKELETON}: the first screen goes into it`);
  if (/<\/script|<!--/i.test(code))
    throw new Error("the first screen holds markup that would end its script");
  return html.replace(SKELETON, () => `${SKELETON}<script>${code}</script>`);
}

/**
 * Drops the rules whose selectors all need a class that the markup lacks.
 *
 * @param {string} css minified
 * @param {string} markup
 */
export function usedRules(css, markup) {
  const classes = new Set(
    [...markup.matchAll(/class="([^"]*)/g)].flatMap(([, names = ""]) => names.split(" ")),
  );
  const canMatch = (/** @type {string} */ selector) =>
    [...selector.matchAll(/\.([a-z_][\w-]*)/gi)].every(([, name = ""]) => classes.has(name));
  return css
    .replace(/([^{};]+)\{[^{}]*\}/g, (rule, /** @type {string} */ selectors) => {
      // A class within :is(), :not() or an attribute's value need not be there.
      let outer = selectors.replace(/\[[^\]]*\]/g, "");
      while (/\([^()]*\)/.test(outer)) outer = outer.replace(/\([^()]*\)/g, "");
      return outer.split(",").some(canMatch) ? rule : "";
    })
    .replace(/@(media|container)[^{}]*\{\}/g, "");
}

/**
 * Each after those of the chunks that its own chunk imports, as a browser adds them.
 *
 * @param {readonly import("../build/page-plugins.mjs").Output[]} outputs
 */
export function styleSheetsInOrder(outputs) {
  const unvisited = new Map(outputs.map((output) => [output.fileName, output]));
  /** @type {(file: string) => string[]} */
  const visit = (file) => {
    const output = unvisited.get(file);
    unvisited.delete(file);
    return [...(output?.imports ?? []).flatMap(visit), ...(output?.viteMetadata?.importedCss ?? [])];
  };
  return [...unvisited.keys()].sort().flatMap(visit);
}
