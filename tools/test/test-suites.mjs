// Which stages each test command runs. The full suite is the gate and the `full-` stages, and has each test exactly once.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { scenarioFolders } from "../generate/scenario-folders.mjs";
import { root } from "../project.mjs";
import { affectedTests } from "./changed-tests.mjs";
import { longTests } from "./test-files.mjs";

/** @typedef {"short" | "gate" | "long" | "full"} Suite */

/**
 * `files` limits the stage to some of its test files. `retries` is how often a browser test may be repeated.
 *
 * @typedef {{ name: string, retries: number, files?: readonly string[] }} ChosenStage
 */

const SHORT = ["lint", "types", "build", "browser", "unit"];
const GATE = ["gate-browser", "gate-unit", "engines", "gate-campaign"];
const REST = ["full-browser", "full-unit", "full-campaign"];

/** `gate` is what `.ci/run` adds to `npm test`. */
export const SUITES = {
  short: SHORT,
  gate: GATE,
  long: [...GATE, ...REST],
  full: [...SHORT, ...GATE, ...REST],
};

/** Names for `--stage` that stand for two stages. */
export const STAGE_GROUPS = new Map([
  ["long-browser", ["gate-browser", "full-browser"]],
  ["long-unit", ["gate-unit", "full-unit"]],
  ["campaign", ["gate-campaign", "full-campaign"]],
]);

/**
 * Throws for a name that is no stage or feature.
 *
 * @param {{ suite: Suite, features?: readonly string[], stages?: readonly string[], changed?: readonly string[] }} selection
 * @returns {ChosenStage[]}
 */
export function chooseStages({ suite, features = [], stages = [], changed = [] }) {
  // An intermittent failure can be a real bug, so only the gate forgives one.
  const retries = suite === "short" || suite === "gate" ? 1 : 0;
  if (features.length + stages.length > 0)
    return namedStages(stages, features).map((name) => ({
      name,
      retries: REST.includes(name) ? 0 : retries,
    }));
  const added = suite === "gate" ? stagesOfChanges(changed) : [];
  return [...SUITES[suite].map((name) => ({ name })), ...added].map((stage) => ({ ...stage, retries }));
}

/** @type {(stages: readonly string[], features: readonly string[]) => string[]} */
function namedStages(stages, features) {
  requireKnown("stage", stages, [...SUITES.full, ...STAGE_GROUPS.keys()]);
  requireKnown("feature", features, [...scenarioFolders().keys()]);
  const names = stages.flatMap((name) => STAGE_GROUPS.get(name) ?? name);
  return [...SUITES.full.filter((name) => names.includes(name)), ...features];
}

/** @type {(kind: string, names: readonly string[], known: readonly string[]) => void} */
function requireKnown(kind, names, known) {
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new Error(`There is no ${kind} "${unknown}". Choose from: ${known.join(", ")}`);
}

/** @type {(changed: readonly string[]) => { name: string, files: string[] }[]} */
function stagesOfChanges(changed) {
  const specs = readdirSync(join(root, "e2e"), { recursive: true, encoding: "utf8" }).flatMap((name) =>
    name.endsWith(".spec.ts") ? `e2e/${name.replaceAll("\\", "/")}` : [],
  );
  return [
    { name: "changed-browser", files: affectedTests(changed, specs) },
    { name: "changed-unit", files: affectedTests(changed, longTests("full")) },
  ].filter(({ files }) => files.length > 0);
}
