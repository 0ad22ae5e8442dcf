// The commands of each suite. The projects are defined in vitest.config.ts and playwright.config.ts.
import { globSync } from "node:fs";
import { availableParallelism } from "node:os";
import { root } from "../project.mjs";
import { affectedTests } from "./changed-tests.mjs";

/** @typedef {import("./commands.mjs").Suite} Suite */

const INSTALL = "node tools/programs/install.mjs";
const LINT_AND_TYPES = [["biome ci --colors=off ."], ["node node_modules/typescript/bin/tsc -b"]];
const BUILD = "node tools/build/build.mjs --logLevel warn";
const ENGINES = "node tools/cli.mjs engines --engine chromium,all --runs 12";
const GATE_PROJECTS = "--project=dom --project=long-gate --project=slow";

/** Campaigns have no time limits, so they give way to the tests beside them, which do. */
const CAMPAIGN = "nice -n 19 node tools/cli.mjs campaign";

/** The platform with drawn features. Seeds 52 and 53 draw `serving`, without which nothing is tuned live. */
const GATE_CAMPAIGN = `${CAMPAIGN} platform --first 51 --seeds 4`;

/** Every scenario, what the gallery opens, and more of the platform. They share the cores, since each thread optimises the simulator anew. */
const FULL_CAMPAIGNS = [
  "--first 1 --seeds 1",
  "--preset --first 3 --seeds 1",
  "platform --first 4 --seeds 2",
  "platform --first 10 --seeds 2",
].map(
  (options, _, all) => `${CAMPAIGN} ${options} --threads ${Math.ceil(availableParallelism() / all.length)}`,
);

/** @type {Suite} */
export const QUICK = {
  setup: `${INSTALL} chromium`,
  main: [BUILD, "playwright test --project=smoke --retries=1", "vitest run --project=unit"],
  background: LINT_AND_TYPES,
};

/** It never retries, because an intermittent failure can be a real bug. @type {Suite} */
export const FULL = {
  setup: `${INSTALL} chromium cli svg-renderers jekyll`,
  main: [BUILD, "vitest run --project=unit", "playwright test", `vitest run ${GATE_PROJECTS} --project=long`],
  background: [...LINT_AND_TYPES, [ENGINES], [GATE_CAMPAIGN], FULL_CAMPAIGNS],
};

/** What `.ci/run` adds to `npm test`. @type {(changedFiles: readonly string[]) => Suite} */
export function gateSuite(changedFiles) {
  /** @type {(pattern: string) => string} */
  const findAffected = (pattern) => {
    const tests = globSync(pattern, { cwd: root }).map((file) => file.replaceAll("\\", "/"));
    return affectedTests(changedFiles, tests.sort()).join(" ");
  };
  const specs = findAffected("e2e/**/*.spec.ts");
  const longTests = findAffected("{src,tools}/**/*.long.test.{ts,tsx,mjs}");
  const main = ["playwright test --project=gate --retries=1", `vitest run ${GATE_PROJECTS}`];
  // The gate's own projects may have all tests of these files.
  if (specs) main.push(`playwright test --project=full --retries=1 -G @jekyll --pass-with-no-tests ${specs}`);
  if (longTests) main.push(`vitest run --project=long --passWithNoTests ${longTests}`);
  const setup = `${INSTALL} chromium cli${specs ? " svg-renderers" : ""}`;
  return { setup, main, background: [[ENGINES], [GATE_CAMPAIGN]] };
}

/**
 * A scenario folder's own tests, and the catalog-wide ones, which MABEAM_FOLDER limits to its scenarios.
 *
 * @type {(folder: string) => string}
 */
export function folderCommand(folder) {
  const catalog = ["golden", "random-faults", "strange-messages"].map(
    (name) => `src/catalog/${name}.test.ts`,
  );
  return `vitest run --project=dom --project=slow --project=unit src/${folder}/ ${catalog.join(" ")}`;
}
