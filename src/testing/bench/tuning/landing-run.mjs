// The landing page's run under the conditions that the serving rows put it through.

import { scriptOf } from "#beam/world/fault-script.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { openPlan, planOf } from "#cli/run-plan.ts";
import { memberNodes } from "#mabeam/platform/index.ts";
import { readClients } from "#scenarios/serving/read-clients.ts";
import { loadSimd } from "#worker/load-simd.ts";

/** @typedef {import("#analysis/run/run.ts").Run} Run */
/** @typedef {keyof typeof CONDITIONS} Condition */
/** @typedef {"declared" | "learnt"} RangeForm where the pre-approved range of the batch size comes from */

/** @type {readonly RangeForm[]} */
export const RANGE_FORMS = ["declared", "learnt"];

/** At a fifth of the speed, batches of 2 no longer keep up with normal traffic. */
export const CONDITIONS = {
  normal: { traffic: 1, slowdown: 1 },
  tenfold: { traffic: 10, slowdown: 1 },
  slow: { traffic: 1, slowdown: 5 },
};

/** @type {(scenario: string, seed: number, set: readonly string[]) => Promise<Parameters<typeof openPlan>[0]>} */
async function presetPlan(scenario, seed, set) {
  const values = new Map(Object.entries({ seed: String(seed), ...(set.length > 0 && { set: set.join() }) }));
  const plan = await planOf({ positional: [scenario], values, flags: new Set(["preset"]) });
  if (!plan.ok) throw new Error(plan.error);
  return plan.value;
}

/**
 * `mabeam run platform --preset`, or a scenario like it, with steady traffic unless `set` is given.
 * Only a run that tunes has its invariants checked.
 *
 * @param {{ scenario?: string | undefined, seed: number, isTuning: boolean, batchSize?: number | undefined, range?: RangeForm, set?: readonly string[] }} options
 */
export async function openLanding({
  scenario = "platform",
  seed,
  isTuning,
  batchSize,
  range,
  set = ["trafficPattern=steady"],
}) {
  await loadSimd();
  const plan = await presetPlan(scenario, seed, [
    ...set,
    ...(isTuning ? [] : ["tuning=off"]),
    ...(batchSize === undefined ? [] : [`maxBatchSize=${batchSize}`]),
    ...(range === undefined ? [] : [`approvedRange=${range}`]),
  ]);
  return openPlan(plan, { checks: isTuning, isLean: true });
}

/** @type {(run: Run, plan: readonly string[]) => void} */
export function schedule({ world }, plan) {
  for (const input of scriptOf(plan.join("\n"), ALL_ACTIONS.specs)) world.schedule(input);
}

/**
 * Gives lines of a plan, such as "crash n1 for 10 s", a millisecond from now.
 *
 * @param {Run} run
 * @param {readonly string[]} lines
 */
export function act(run, lines) {
  schedule(
    run,
    lines.map((line) => `at ${run.world.nowUs / 1_000 + 1} ms: ${line}`),
  );
}

/** @type {(run: Run, condition: Condition) => void} */
export function enter(run, condition) {
  const { traffic, slowdown } = CONDITIONS[condition];
  const { nodes, parameters } = run.world;
  act(run, [
    `generate ${traffic * Number(parameters["requestsPerSecond"])} inference requests per second`,
    ...memberNodes(nodes).map(({ name }) => `slow ${name} by ${slowdown}`),
  ]);
}

/**
 * Returns the clients' counts since the start of the run.
 *
 * @param {Run} run
 * @param {number} seconds
 */
export function advance(run, seconds) {
  run.advance(run.world.nowUs + seconds * 1_000_000, Number.POSITIVE_INFINITY);
  const counts = readClients(run.world.nodes);
  if (counts === undefined) throw new Error("the landing page's run has no outside clients");
  return counts;
}

/** @param {number} ms a p95, which is infinite where over 5% of the requests failed */
export function showMs(ms) {
  return Number.isFinite(ms) ? ms.toFixed(0) : "fails";
}
