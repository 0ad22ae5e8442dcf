// Installs the programs that tests need: those named as arguments, or as Vitest's global setup those that its files name in tags.
import { readFileSync } from "node:fs";
import { findSpecBrowser } from "../browser.mjs";
import { cachedCliBundle } from "../build/node-bundle.mjs";
import { isMain } from "../project.mjs";
import { ensureElixir, referenceElixirFolder } from "./elixir.mjs";
import { ensureJekyll } from "./jekyll.mjs";
import { svgRenderers } from "./svg-renderers.mjs";
import { pathWithTestPrograms } from "./test-programs.mjs";

/** @type {Record<string, () => unknown>} */
const INSTALLERS = {
  chromium: () => findSpecBrowser(),
  cli: cachedCliBundle,
  jekyll: ensureJekyll,
  "svg-renderers": svgRenderers,
  elixir: ensureElixir,
  "reference-elixir": () => Object.assign(process.env, { REFERENCE_ELIXIR: referenceElixirFolder() }),
  promtool: extendPath,
  "nats-server": extendPath,
};

async function extendPath() {
  process.env["PATH"] = await pathWithTestPrograms();
}

/** @type {(source: string, tag: string) => boolean} */
export function hasTag(source, tag) {
  return new RegExp(`^// @module-tag ${tag}$`, "m").test(source);
}

/** @param {import("vitest/node").TestProject} project */
export async function setup({ vitest }) {
  const sources = vitest.state.getPaths().map((path) => readFileSync(path, "utf8"));
  for (const [name, install] of Object.entries(INSTALLERS))
    if (sources.some((source) => hasTag(source, name))) await install();
}

if (isMain(import.meta.url)) {
  try {
    for (const name of process.argv.slice(2)) await (INSTALLERS[name] ?? refuse(name))();
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : error}\n`);
    process.exitCode = 1;
  }
}

/** @type {(name: string) => never} */
function refuse(name) {
  throw new Error(`There is no program "${name}". Choose from: ${Object.keys(INSTALLERS).join(", ")}`);
}
