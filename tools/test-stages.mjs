// The stages of the three test commands: `npm test`, `npm run test:long` and `npm test -- FEATURE`.
//
// The long suite has the files named `*.long.test.*`, and every browser spec that `shortSpecs` does not name. Each test is
// in exactly one of the two suites, except that files named `*.soak.test.*` run in the soak only.

import { readdirSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { build, checkBudget } from "./build.mjs";
import { ensureElixir, referenceElixirFolder } from "./elixir.mjs";
import { platformModulesOf } from "./feature-modules.mjs";
import { cachedCliBundle } from "./node-bundle.mjs";
import { installed, root, run } from "./project.mjs";
import { svgRenderers } from "./svg-renderers.mjs";
import { runCli, runPlaywright, runVitest } from "./test-commands.mjs";
import { pathWithTestPrograms } from "./test-programs.mjs";
import { countStage } from "./test-report.mjs";
import { topicFolders } from "./topic-folders.mjs";

/** @typedef {import("./test-report.mjs").Count} Count */
/** @typedef {readonly [name: string, run: (reportFile: string) => Promise<Count>]} Stage */

/**
 * Every scenario, what the gallery opens, and the platform with drawn features in both editions. The soak takes further
 * seeds, and `long-unit` those that have failed.
 */
const campaigns = [
  "--first 1 --seeds 1",
  "--preset --first 3 --seeds 1",
  "platform --first 4 --seeds 6",
  "platform --set edition=latest --first 10 --seeds 10",
];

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

const shortProjects = ["--project=dom", "--project=unit"];

/** Biome ignores NO_COLOR. */
const colours = process.stdout.isTTY ? "--colors=force" : "--colors=off";

/** @type {readonly Stage[]} */
const shortStages = [
  ["lint", async () => countStage(await run(installed("biome", ["ci", colours, "."])))],
  ["types", async () => countStage(await run(installed("tsc", ["-b"])))],
  ["unit", (file) => runVitest(file, shortProjects)],
  ["build", async () => countStage((await build()) || checkBudget())],
  ["browser", (file) => runPlaywright(file, shortSpecs)],
];

/** @type {readonly Stage[]} */
const longStages = [
  [
    "long-unit",
    async (file) => {
      await ensureElixir();
      return runVitest(file, ["--project=long"], {
        env: {
          PATH: await pathWithTestPrograms(),
          REFERENCE_ELIXIR: referenceElixirFolder(),
        },
      });
    },
  ],
  ["campaign", runCampaigns],
  [
    "long-browser",
    async (file) => {
      // Once, so that two specs do not install them at the same time.
      await svgRenderers();
      return runPlaywright(file, longSpecs);
    },
  ],
  ["engines", () => runCli(["engines", "--engine", "chromium,all", "--runs", String(engineRuns)])],
];

/**
 * Throws for a name that is no stage.
 *
 * @param {{ long: boolean, features: readonly string[], stages: readonly string[] }} selection
 * @returns {readonly Stage[]}
 */
export function chooseStages({ long, features, stages }) {
  if (features.length + stages.length === 0) return long ? longStages : shortStages;
  const all = [...shortStages, ...longStages];
  const names = all.map(([name]) => name);
  const unknown = stages.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new Error(`There is no stage "${unknown}". Choose from: ${names.join(", ")}`);
  return [...all.filter(([name]) => stages.includes(name)), ...features.flatMap(featureStages)];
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
  return [
    [feature, (file) => runVitest(file, [...files, ...shortProjects], { env: { MABEAM_FEATURE: feature } })],
  ];
}

/**
 * Runs the campaigns side by side. One with few seeds cannot use all cores, and each thread has to optimise the simulator anew.
 *
 * @returns {Promise<Count>}
 */
async function runCampaigns() {
  const threads = `--threads=${Math.ceil(availableParallelism() / campaigns.length)}`;
  const env = { MABEAM_BUNDLE: await cachedCliBundle() };
  const counts = await Promise.all(
    campaigns.map((options) => runCli(["campaign", ...options.split(" "), threads], { env })),
  );
  const failed = counts.filter((count) => count.failed > 0).length;
  return { passed: campaigns.length - failed, failed, skipped: 0 };
}
