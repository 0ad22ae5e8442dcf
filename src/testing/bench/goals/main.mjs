// `npm run bench -- goals`: measures the app's speed, size and quality goals, prints the results and writes them to
// docs/benchmarks.md. `--only A,B` measures only goals with such a word in their name and keeps the other rows, so
// that a shared machine can measure them one at a time.
//
// Invariant: a missed goal is recorded as missed, and the exit code is then 1.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findBrowser } from "../../../../tools/browser.mjs";
import { build, dist, isBuilt } from "../../../../tools/build/build.mjs";
import { ensureInstalled } from "../../../../tools/install.mjs";
import { root } from "../../../../tools/project.mjs";
import { serve } from "../../../../tools/static-server.mjs";
import { choose } from "../compare/options.mjs";
import { PAGE_BENCHMARKS } from "../compare/page.mjs";
import { runBenchmark } from "../compare/report.mjs";
import { axeGoal } from "./axe.mjs";
import { renewed } from "./document.mjs";
import { measurePage, PAGES } from "./lighthouse.mjs";
import { liveGoals } from "./live.mjs";
import { playgroundGoals } from "./playground.mjs";
import { sizeGoals } from "./sizes.mjs";

/**
 * A row of the document: what was measured, and what came of it. One without a table is only printed.
 *
 * @typedef {{ table?: "Goals" | "Pages", name: string, cells: readonly string[], holds: boolean }} Row
 * @typedef {{ name: string, measure: () => Promise<readonly Row[]> }} Measurement
 */

const file = join(root, "docs/benchmarks.md");

const [option, word, ...rest] = process.argv.slice(2);
if (option !== undefined && (option !== "--only" || !word || rest.length > 0)) {
  process.stdout.write("usage: npm run bench -- goals [--only weight,live,playground,seek,axe,page]\n");
  process.exit(option === "--help" ? 0 : 2);
}

await ensureInstalled();
process.exitCode = isBuilt() ? 0 : await build();
if (process.exitCode === 0) process.exitCode = await measureAll(word?.toLowerCase() ?? "");

/**
 * @param {string} word
 * @returns {Promise<number>} the exit code
 */
async function measureAll(word) {
  const browser = await findBrowser();
  const server = await serve(dist, { port: 0 });
  const wanted = measurements(browser, server.url).filter(({ name }) =>
    word.split(",").some((part) => name.toLowerCase().includes(part)),
  );
  let isMissed = wanted.length === 0;
  if (isMissed) process.stdout.write(`Nothing here is called "${word}".\n`);
  try {
    for (const { name, measure } of wanted) {
      process.stdout.write(`${name}\n`);
      const rows = await measure();
      for (const row of rows)
        process.stdout.write(`  ${row.holds ? "holds " : "MISSED"}  ${row.name}: ${row.cells.join(", ")}\n`);
      writeFileSync(file, renewed(readFileSync(file, "utf8"), rows));
      isMissed ||= rows.some(({ holds }) => !holds);
    }
  } finally {
    await server.close();
  }
  return isMissed ? 1 : 0;
}

/**
 * @param {string} browser
 * @param {string} url
 * @returns {readonly Measurement[]}
 */
function measurements(browser, url) {
  return [
    { name: "Weight", measure: () => sizeGoals(browser, url) },
    { name: "Live", measure: () => liveGoals(browser, url) },
    { name: "Playground", measure: () => playgroundGoals(browser, url) },
    { name: "Seek, drag and memory", measure: rewindGoals },
    { name: "Axe", measure: async () => [await axeGoal()] },
    ...PAGES.map((page) => ({
      name: `Page: ${page.name}`,
      measure: async () => [await measurePage(browser, url, page)],
    })),
  ];
}

/**
 * These figures are only printed; the document's table is copied from them.
 *
 * @returns {Promise<readonly Row[]>}
 */
async function rewindGoals() {
  const seconds = Number(process.env["DRAG_GOAL_SECONDS"] ?? process.env["MEMORY_GOAL_SECONDS"] ?? 600);
  const rows = [];
  for (const benchmark of choose(PAGE_BENCHMARKS, "preset:seek,preset:drag,preset:memory")) {
    const holds = await runBenchmark(
      benchmark,
      { own: { dist, binary: "" } },
      { pairs: 1, length: seconds / 600 },
    );
    rows.push({ name: "Seek in the landing run", cells: ["see above"], holds });
  }
  return rows;
}
