// What each test stage does. tools/test/test-suites.mjs says which stages a command runs.

import { availableParallelism, constants, setPriority } from "node:os";
import { build, checkBudget } from "../build/build.mjs";
import { cachedCliBundle } from "../build/node-bundle.mjs";
import { scenarioFolders } from "../generate/scenario-folders.mjs";
import { ensureElixir, referenceElixirFolder } from "../programs/elixir.mjs";
import { ensureJekyll } from "../programs/jekyll.mjs";
import { svgRenderers } from "../programs/svg-renderers.mjs";
import { pathWithTestPrograms } from "../programs/test-programs.mjs";
import { installed, run } from "../project.mjs";
import { platformModulesOf } from "./feature-modules.mjs";
import { runCli, runPlaywright, runVitest } from "./test-commands.mjs";
import { countStage } from "./test-report.mjs";

/** @typedef {import("./test-report.mjs").Count} Count */

/** @typedef {{ reportFile: string, retries: number, files?: readonly string[] | undefined }} StageOptions */

/**
 * A stage in the background runs beside the others, and uses the cores that they leave idle. It must not need dist/,
 * or install system packages.
 *
 * @typedef {{ run: (options: StageOptions) => Promise<Count>, isBackground?: boolean, needsBrowser?: boolean }} Stage
 */

/** The platform with drawn features. Seeds 52 and 53 draw `serving`, without which nothing is tuned live. */
const gateCampaigns = ["platform --first 51 --seeds 4"];

/** Every scenario, what the gallery opens, and more of the platform. The soak takes further seeds. */
const fullCampaigns = [
  "--first 1 --seeds 1",
  "--preset --first 3 --seeds 1",
  "platform --first 4 --seeds 2",
  "platform --first 10 --seeds 2",
];

/** Runs that are compared between JavaScript engines. */
const engineRuns = 12;

/** The catalog-wide tests that can be limited to one feature. */
const perScenarioTests = ["golden", "random-faults", "strange-messages"].map(
  (name) => `src/catalog/${name}.test.ts`,
);

/** The file of the test that is tagged `@smoke`. Naming it saves loading all other specs. */
const smokeSpec = "overview-faults.spec.ts";

const unitProjects = ["--project=dom", "--project=unit"];

/** The vitest projects for each value of MABEAM_SUITE, which divides their files. */
export const suiteProjects = {
  short: ["--project=unit"],
  gate: [...unitProjects, "--project=long"],
  full: ["--project=long"],
};

/** Biome ignores NO_COLOR. */
const colours = process.stdout.isTTY ? "--colors=force" : "--colors=off";

/** @type {Readonly<Record<string, Stage>>} */
const STAGES = {
  lint: {
    isBackground: true,
    run: async () => countStage(await run(installed("biome", ["ci", colours, "."]))),
  },
  types: { isBackground: true, run: async () => countStage(await run(installed("tsc", ["-b"]))) },
  build: { run: async () => countStage((await build()) || checkBudget()) },
  browser: {
    needsBrowser: true,
    run: ({ reportFile, retries }) =>
      runPlaywright(reportFile, [smokeSpec, "--grep=@smoke", `--retries=${retries}`]),
  },
  unit: {
    run: ({ reportFile, files = [] }) =>
      runVitest(reportFile, [...files, ...suiteProjects.short], { env: { MABEAM_SUITE: "short" } }),
  },
  "gate-browser": browserStage(["--grep=@gate"]),
  "gate-unit": { run: (options) => runSimulations("gate", options) },
  engines: {
    isBackground: true,
    needsBrowser: true,
    run: () => runCli(["engines", "--engine", "chromium,all", "--runs", String(engineRuns)]),
  },
  "gate-campaign": { isBackground: true, run: () => runCampaigns(gateCampaigns) },
  // A changed spec runs whole, because all of its tests may be the gate's, and a stage without tests fails.
  "changed-browser": browserStage(["--grep-invert=@jekyll"], svgRenderers),
  "changed-unit": { run: runWithRealPrograms },
  "full-browser": browserStage(["--grep-invert=@smoke|@gate"], ensureBrowserTestPrograms),
  "full-unit": { run: runWithRealPrograms },
  "full-campaign": { isBackground: true, run: () => runCampaigns(fullCampaigns) },
};

/** They are installed before the tests start, which run side by side and have a time limit. */
async function ensureBrowserTestPrograms() {
  await svgRenderers();
  await ensureJekyll();
}

/** @type {(name: string) => Stage} */
export function stageNamed(name) {
  return STAGES[name] ?? featureStage(name);
}

/**
 * @param {readonly string[]} filter Playwright's options
 * @param {() => Promise<unknown>} [installPrograms] runs once, so that two specs do not install them at the same time
 * @returns {Stage}
 */
function browserStage(filter, installPrograms) {
  return {
    needsBrowser: true,
    async run({ reportFile, retries, files = [] }) {
      await installPrograms?.();
      // Specs start the command line, which would otherwise hash all sources each time.
      const env = { MABEAM_BUNDLE: await cachedCliBundle() };
      return runPlaywright(reportFile, [...files, ...filter, `--retries=${retries}`], env);
    },
  };
}

/** @type {(suite: "gate" | "full", options: StageOptions, env?: Record<string, string>) => Promise<Count>} */
function runSimulations(suite, { reportFile, files = [] }, env) {
  return runVitest(reportFile, [...files, ...suiteProjects[suite]], { env: { ...env, MABEAM_SUITE: suite } });
}

/**
 * Some long tests compare the models with Elixir, promtool and nats-server.
 *
 * @type {Stage["run"]}
 */
async function runWithRealPrograms(options) {
  await ensureElixir();
  const env = { PATH: await pathWithTestPrograms(), REFERENCE_ELIXIR: referenceElixirFolder() };
  return runSimulations("full", options, env);
}

/**
 * A feature's own tests, those of the platform modules behind it, and the catalog-wide ones for its scenarios.
 *
 * @type {(feature: string) => Stage}
 */
function featureStage(feature) {
  const all = [`src/${scenarioFolders().get(feature)}/`, ...platformModulesOf(feature), ...perScenarioTests];
  return {
    run: ({ reportFile, files = all }) =>
      runVitest(reportFile, [...files, ...unitProjects], { env: { MABEAM_FEATURE: feature } }),
  };
}

/**
 * Runs the campaigns side by side. One with few seeds cannot use all cores, and each thread has to optimise the simulator anew.
 *
 * @param {readonly string[]} campaigns the options of each
 * @returns {Promise<Count>}
 */
async function runCampaigns(campaigns) {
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
