// The stages of the three test commands: `npm test`, `npm run test:long` and `npm test -- FEATURE`.
//
// The long suite has the files named `*.long.test.*`, those in tools/test/slow-tests.txt, those with a window of their own, which
// load slowly, and every browser test but one. Each test is in exactly one of the two suites, except that files named
// `*.soak.test.*` run in the soak only.

import { availableParallelism, constants, setPriority } from "node:os";
import { build, checkBudget } from "../build/build.mjs";
import { cachedCliBundle } from "../build/node-bundle.mjs";
import { topicFolders } from "../generate/topic-folders.mjs";
import { ensureElixir, referenceElixirFolder } from "../programs/elixir.mjs";
import { svgRenderers } from "../programs/svg-renderers.mjs";
import { pathWithTestPrograms } from "../programs/test-programs.mjs";
import { installed, run } from "../project.mjs";
import { platformModulesOf } from "./feature-modules.mjs";
import { runCli, runPlaywright, runVitest } from "./test-commands.mjs";
import { simulationNode } from "./test-node.mjs";
import { countStage } from "./test-report.mjs";

/** @typedef {import("./test-report.mjs").Count} Count */

/**
 * A stage in the background runs beside the others, and uses the cores that they leave idle. It must not need dist/,
 * or install system packages.
 *
 * @typedef {readonly [name: string, run: (reportFile: string) => Promise<Count>, place?: "background"]} Stage
 */

/**
 * Every scenario, what the gallery opens, and the platform with drawn features in each edition. The soak takes further
 * seeds, and `long-unit` those that have failed.
 */
const campaigns = [
  "--first 1 --seeds 1",
  "--preset --first 3 --seeds 1",
  "platform --first 4 --seeds 2",
  "platform --set edition=2 --first 10 --seeds 2",
  // Seeds 52 and 53 draw `serving`, without which edition 3 behaves as edition 2 does.
  "platform --set edition=latest --first 51 --seeds 4",
];

/** Runs that are compared between JavaScript engines. */
const engineRuns = 12;

/** The catalog-wide tests that can be limited to one feature. */
const perScenarioTests = ["golden", "random-faults", "strange-messages"].map(
  (name) => `src/catalog/${name}.test.ts`,
);

/** The one browser test of `npm test` has this tag. Naming its file saves loading all other specs. */
const smokeTest = { file: "overview-story.spec.ts", tag: "@smoke" };

const unitProjects = ["--project=dom", "--project=unit"];

/** The vitest projects of each suite. MABEAM_SUITE divides the files of `unit` between them. */
export const suiteProjects = { short: ["--project=unit"], long: [...unitProjects, "--project=long"] };

/** Biome ignores NO_COLOR. */
const colours = process.stdout.isTTY ? "--colors=force" : "--colors=off";

/** @type {readonly Stage[]} */
const shortStages = [
  ["lint", async () => countStage(await run(installed("biome", ["ci", colours, "."]))), "background"],
  ["types", async () => countStage(await run(installed("tsc", ["-b"]))), "background"],
  ["build", async () => countStage((await build()) || checkBudget())],
  ["browser", (file) => runPlaywright(file, [smokeTest.file, `--grep=${smokeTest.tag}`])],
  ["unit", (file) => runVitest(file, suiteProjects.short, { env: { MABEAM_SUITE: "short" } })],
];

/** @type {readonly Stage[]} */
const longStages = [
  [
    "long-unit",
    async (file) => {
      await ensureElixir();
      const node = simulationNode();
      process.stdout.write(`Node ${node.version}: ${node.path}\n`);
      return runVitest(file, suiteProjects.long, {
        node,
        env: {
          MABEAM_SUITE: "long",
          PATH: await pathWithTestPrograms(),
          REFERENCE_ELIXIR: referenceElixirFolder(),
        },
      });
    },
  ],
  [
    "long-browser",
    async (file) => {
      // Once, so that two specs do not install them at the same time.
      await svgRenderers();
      // Specs start the command line, which would otherwise hash all sources each time.
      const env = { MABEAM_BUNDLE: await cachedCliBundle() };
      return runPlaywright(file, [`--grep-invert=${smokeTest.tag}`], env);
    },
  ],
  [
    "engines",
    () => runCli(["engines", "--engine", "chromium,all", "--runs", String(engineRuns)]),
    "background",
  ],
  ["campaign", runCampaigns, "background"],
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
    [feature, (file) => runVitest(file, [...files, ...unitProjects], { env: { MABEAM_FEATURE: feature } })],
  ];
}

/**
 * Runs the campaigns side by side. One with few seeds cannot use all cores, and each thread has to optimise the simulator anew.
 *
 * @returns {Promise<Count>}
 */
async function runCampaigns() {
  // Campaigns have no time limits, so they give way to the tests beside them, which do.
  setPriority(constants.priority.PRIORITY_LOW);
  const threads = `--threads=${Math.ceil(availableParallelism() / campaigns.length)}`;
  const env = { MABEAM_BUNDLE: await cachedCliBundle() };
  const counts = await Promise.all(
    campaigns.map((options) => runCli(["campaign", ...options.split(" "), threads], { env })),
  );
  const failed = counts.filter((count) => count.failed > 0).length;
  return { passed: campaigns.length - failed, failed, skipped: 0 };
}
