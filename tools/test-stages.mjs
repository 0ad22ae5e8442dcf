// The stages of the three test commands: `npm test`, `npm run test:long` and `npm test -- FEATURE`.
//
// The long suite has the files named `*.long.test.*`, and every browser spec that `shortSpecs` does not name. Each test is
// in exactly one of the two suites.

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { build, checkBudget, isBuilt } from "./build.mjs";
import { runSpecs } from "./e2e.mjs";
import { ensureElixir, referenceElixirFolder } from "./elixir.mjs";
import { platformModulesOf } from "./feature-modules.mjs";
import { installed, root, run } from "./project.mjs";
import { pathWithTestPrograms } from "./test-programs.mjs";
import { countPlaywright, countStage, countVitest, readReport } from "./test-report.mjs";
import { topicFolders } from "./topic-folders.mjs";

/** @typedef {import("./test-report.mjs").Count} Count */
/** @typedef {readonly [name: string, run: (reportFile: string) => Promise<Count>]} Stage */

/** Each day has the next ten of the seeds 1 to 40 for every scenario. All forty would not fit CI's time limit. */
const campaignSeeds = 10;
const firstCampaignSeed = 1 + (Math.floor(Date.now() / 86_400_000) % 4) * campaignSeeds;

/** Runs that are compared between JavaScript engines. */
const engineRuns = 12;

/** The catalog-wide tests that can be limited to one feature. */
const perScenarioTests = ["golden", "random-faults", "strange-messages"].map(
  (name) => `src/catalog/${name}.test.ts`,
);

/** The browser specs of `npm test`: the default scenario, the shell, links and journals. */
const shortSpecs = ["platform", "frame", "bad-input", "one-story"].map((name) => `${name}.spec.ts`);
const longSpecs = readdirSync(join(root, "e2e")).filter(
  (file) => file.endsWith(".spec.ts") && !shortSpecs.includes(file),
);

const withoutLong = ["--exclude", "**/*.long.test.*"];

/** Biome ignores NO_COLOR. */
const colours = process.stdout.isTTY ? "--colors=force" : "--colors=off";

/** @type {readonly Stage[]} */
const shortStages = [
  ["lint", async () => countStage(await run(installed("biome", ["ci", colours, "."])))],
  ["types", async () => countStage(await run(installed("tsc", ["-b"])))],
  ["unit, property, golden, conformance", (file) => vitest(file, withoutLong)],
  ["build and bundle budget", async () => countStage((await build()) || checkBudget())],
  ["browser", (file) => browser(file, shortSpecs)],
];

/** @type {readonly Stage[]} */
const longStages = [
  [
    "sweeps and outside programs",
    async (file) => {
      await ensureElixir();
      return vitest(file, [".long.test."], {
        PATH: await pathWithTestPrograms(),
        REFERENCE_ELIXIR: referenceElixirFolder(),
      });
    },
  ],
  ["campaign", () => cli("campaign", "--first", String(firstCampaignSeed), "--seeds", String(campaignSeeds))],
  ["browser", (file) => browser(file, longSpecs)],
  ["engines", () => cli("engines", "--engine", "chromium,all", "--runs", String(engineRuns))],
];

/** @type {(selection: { long: boolean, features: readonly string[] }) => readonly Stage[]} */
export function chooseStages({ long, features }) {
  if (features.length > 0) return features.flatMap(featureStages);
  return long ? longStages : shortStages;
}

/**
 * A feature's own tests, those of the platform modules behind it, and the catalog-wide ones for its scenarios.
 * Throws for a name that is no feature.
 *
 * @param {string} feature
 * @returns {readonly Stage[]}
 */
function featureStages(feature) {
  const features = topicFolders();
  if (!features.has(feature))
    throw new Error(`There is no feature "${feature}". Choose one of: ${[...features.keys()].join(", ")}`);
  const files = [`src/${features.get(feature)}/`, ...platformModulesOf(feature), ...perScenarioTests];
  return [[feature, (file) => vitest(file, [...files, ...withoutLong], { MABEAM_FEATURE: feature })]];
}

/** @type {(file: string, args: readonly string[], env?: Record<string, string>) => Promise<Count>} */
async function vitest(file, args, env = {}) {
  const reporters = ["--reporter=default", "--reporter=json", `--outputFile.json=${file}`];
  const code = await run(installed("vitest", ["run", ...reporters, ...args]), { env });
  return countVitest(readReport(file), code);
}

/** @type {(file: string, specs: readonly string[]) => Promise<Count>} */
async function browser(file, specs) {
  if (!isBuilt() && (await build()) !== 0)
    throw new Error("The page was not built, so the browser tests could not run.");
  const code = await runSpecs(["--reporter=list,json", ...specs.map((spec) => `e2e/${spec}`)], {
    PLAYWRIGHT_JSON_OUTPUT_FILE: file,
  });
  return countPlaywright(readReport(file), code);
}

/** @type {(...args: string[]) => Promise<Count>} */
async function cli(...args) {
  return countStage(await run([process.execPath, [join(root, "tools/cli.mjs"), ...args]]));
}
