// The size of the built page against its budgets: the first load, the shared libraries, and each feature's lazy code.
//
// First load = the entry chunks of dist/.vite/manifest.json, all they import statically, the workers that this
// code starts (Vite leaves workers out of its manifest, so they are found by their file name inside the code), and
// what those workers import statically, and the prerendered first screen in index.html. A feature's code is the chunks named after it (tools/build/chunks.mjs).

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { firstScreenOf } from "../first-screen/plugin.mjs";
import { topicFolders } from "../generate/topic-folders.mjs";
import { optionalParts } from "./chunks.mjs";

/** The scripts of the first load and the prerendered first screen, gzipped. 1 kB = 1000 bytes. */
export const firstLoadBytesMax = 280_000;

/** The shared lazy libraries, which are the chunks named `vendor-*`, together and gzipped. */
export const vendorBytesMax = 200_000;

/** The lazy code of one feature, in page and workers together, gzipped. The platform that they share has the same limit. */
export const featureBytesMax = 100_000;

/** The join page of a live class, with its script and style, gzipped. */
const joinPageBytesMax = 20_000;

/**
 * @typedef {{ file: string, isEntry?: boolean, isDynamicEntry?: boolean, imports?: string[] }} ManifestChunk
 * @typedef {{ file: string, bytes: number, gzipBytes: number, first: boolean, feature?: string | undefined }} Weight
 */

/**
 * The JavaScript files of the first load, as paths relative to dist.
 *
 * @param {Record<string, ManifestChunk>} manifest
 * @param {ReadonlyMap<string, string>} sources path relative to dist → its code, for every script of dist
 * @returns {Set<string>}
 */
export function firstLoadFiles(manifest, sources) {
  const listed = new Set(Object.values(manifest).map((chunk) => chunk.file));
  const unlisted = [...sources.keys()].filter((file) => !listed.has(file));
  /** @type {Set<string>} */
  const found = new Set();
  /** @param {string} file */
  const visit = (file) => {
    if (found.has(file) || !sources.has(file)) return;
    found.add(file);
    const code = sources.get(file) ?? "";
    for (const name of staticImports(code)) visit(join(file, "..", name).replaceAll("\\", "/"));
    for (const other of unlisted) if (startsWorker(code, other)) visit(other);
  };
  for (const chunk of Object.values(manifest)) if (chunk.isEntry === true) visit(chunk.file);
  return found;
}

/**
 * Relative addresses in `import … from "./x.js"`, `import "./x.js"` and `export … from "./x.js"`; not `import()`.
 *
 * @param {string} code minified or not
 * @returns {string[]}
 */
function staticImports(code) {
  const statement = /(?:\bfrom|\bimport)\s*(["'`])(\.[^"'`]+)\1/g;
  return [...code.matchAll(statement)].map((match) => match[2] ?? "");
}

/**
 * Whether the code names this file other than in an import: `new Worker(new URL("name", …))` in any spelling.
 *
 * @param {string} code
 * @param {string} file
 */
function startsWorker(code, file) {
  const name = file.split("/").at(-1) ?? file;
  const at = code.indexOf(name);
  return (
    at >= 0 &&
    /\bnew (?:Shared)?Worker\b/.test(code) &&
    !/import\(\s*["'`][^"'`]*$/.test(code.slice(Math.max(0, at - 80), at))
  );
}

/**
 * Weighs all scripts of a built page and the folders of its optional parts, heaviest first.
 *
 * @param {string} dist absolute
 * @returns {Weight[]}
 */
export function weigh(dist) {
  const manifestFile = join(dist, ".vite", "manifest.json");
  if (!existsSync(manifestFile)) throw new Error(`${manifestFile} is missing: build with build.manifest on`);
  const assets = join(dist, "assets");
  const names = existsSync(assets) ? readdirSync(assets).filter((name) => name.endsWith(".js")) : [];
  const sources = new Map(
    names.sort().map((name) => [`assets/${name}`, readFileSync(join(assets, name), "utf8")]),
  );
  const manifest = JSON.parse(readFileSync(manifestFile, "utf8"));
  const first = firstLoadFiles(manifest, sources);
  const screen = "index.html#first-screen";
  sources.set(screen, firstScreenOf(readFileSync(join(dist, "index.html"), "utf8")));
  first.add(screen);
  return [...sources]
    .map(([file, code]) => ({
      file,
      bytes: Buffer.byteLength(code),
      gzipBytes: gzipSync(code, { level: 9 }).length,
      first: first.has(file),
      feature: /\/feature\.([^.]+)\./.exec(file)?.[1],
    }))
    .concat(weighFolders(assets))
    .sort(
      (a, b) => Number(b.first) - Number(a.first) || b.gzipBytes - a.gzipBytes || (a.file < b.file ? -1 : 1),
    );
}

/**
 * @param {string} assets absolute
 * @returns {(Weight & { feature: undefined })[]}
 */
function weighFolders(assets) {
  const entries = existsSync(assets) ? readdirSync(assets, { withFileTypes: true }) : [];
  return entries
    .filter((entry) => entry.isDirectory())
    .flatMap(({ name }) => readdirSync(join(assets, name)).map((file) => `${name}/${file}`))
    .map((file) => {
      const content = readFileSync(join(assets, file));
      // Level 9 would take seconds on megabytes of WebAssembly.
      const gzipBytes = gzipSync(content).length;
      return { file: `assets/${file}`, bytes: content.length, gzipBytes, first: false, feature: undefined };
    });
}

/**
 * Returns each budget with its measured size. A budget that matches no file is a measurement error, so its size is
 * infinite and it fails.
 *
 * @param {readonly Weight[]} weights
 * @param {readonly string[]} [features] ids
 * @param {readonly { id: string, bytesMax: number }[]} [parts] the optional ones
 * @returns {{ title: string, bytes: number, bytesMax: number }[]}
 */
export function budgets(weights, features = [...topicFolders().keys()], parts = optionalParts) {
  /** @param {(weight: Weight) => boolean} isMeant */
  const sum = (isMeant) =>
    weights.filter(isMeant).reduce((total, weight) => total + weight.gzipBytes, 0) ||
    Number.POSITIVE_INFINITY;
  return [
    { title: "First load", bytes: sum(({ first }) => first), bytesMax: firstLoadBytesMax },
    {
      title: "Shared libraries",
      bytes: sum(({ file }) => file.startsWith("assets/vendor-")),
      bytesMax: vendorBytesMax,
    },
    {
      title: "Platform",
      bytes: sum(({ file }) => file.startsWith("assets/platform-")),
      bytesMax: featureBytesMax,
    },
    ...features.map((id) => ({
      title: `Feature ${id}`,
      bytes: sum(({ feature }) => feature === id),
      bytesMax: featureBytesMax,
    })),
    ...parts.map(({ id, bytesMax }) => ({
      title: `Optional part ${id}`,
      bytes: sum(({ file }) => file.startsWith(`assets/optional.${id}.`)),
      bytesMax,
    })),
  ];
}

/**
 * The table and the verdict.
 *
 * @param {readonly Weight[]} weights
 * @param {readonly string[]} [features] ids
 * @param {readonly { id: string, bytesMax: number }[]} [parts] the optional ones
 * @returns {{ text: string, withinBudget: boolean }}
 */
export function budgetReport(weights, features, parts) {
  const limits = budgets(weights, features, parts);
  const rows = weights
    .filter(({ first }) => first)
    .map(
      (weight) =>
        `  first load  ${kilobytes(weight.gzipBytes)} gzip  ${kilobytes(weight.bytes)} raw  ${weight.file}`,
    );
  const verdicts = limits.map(verdictOf);
  return {
    text: [...rows, ...verdicts].join("\n"),
    withinBudget: limits.every(({ bytes, bytesMax }) => bytes <= bytesMax),
  };
}

/**
 * @param {Uint8Array} html
 * @returns {{ text: string, withinBudget: boolean }}
 */
export function joinPageReport(html) {
  const bytes = gzipSync(html, { level: 9 }).length;
  const text = verdictOf({ title: "Join page", bytes, bytesMax: joinPageBytesMax });
  return { text, withinBudget: bytes <= joinPageBytesMax };
}

/** @param {{ title: string, bytes: number, bytesMax: number }} budget */
function verdictOf({ title, bytes, bytesMax }) {
  return `${title}: ${kilobytes(bytes).trim()} gzip of at most ${kilobytes(bytesMax).trim()}: ${bytes <= bytesMax ? "within" : "OVER"} the budget.`;
}

/** @param {number} bytes */
function kilobytes(bytes) {
  return `${(bytes / 1000).toFixed(1)} kB`.padStart(10);
}
