/**
 * The fixed list of runs whose hashes must match in every engine. It cycles through the catalogue's scenarios and a scaled-down
 * large world, with a different mode and seed in each round.
 *
 * Invariants: it is a pure function of the catalogue. A shorter list is a prefix of a longer one.
 */

import { SECOND_US } from "#beam/base/index.ts";
import { type Parameters, resolveParameters, type Scenario } from "#beam/world/scenario.ts";
import { findScenario, SCENARIOS } from "#catalog/scenarios.ts";

/**
 * - `plain`: the scenario as a visitor sees it, with every checker.
 * - `travel`: seeking, stepping back, forking by an action, undo, redo, and returning to the end of the first branch.
 * - `nemesis`: random faults of every family, then a healthy phase.
 * - `hands`: scripted user actions: loss, a partition, proposals, crashes, restarts, pauses, kills.
 */
export const WAYS = ["travel", "nemesis", "plain", "hands"] as const;
export type Way = (typeof WAYS)[number];

/** Plain data, so that it can be posted. */
export interface EngineRun {
  /** The number by which users refer to the run, from 1. */
  readonly number: number;
  readonly scenario: string;
  readonly way: Way;
  readonly seed: number;
  readonly parameters: Parameters;
  readonly untilUs: number;
}

/** Every scenario and the large world, in every way. */
export const RUNS = WAYS.length * (SCENARIOS.length + 1);

/** Nodes of the large world: enough for many links, few enough to be quick. */
const LARGE_NODES = 12;
const LARGE = "thousand-nodes";
/** Offset between the durations of successive rounds, so that no two runs of a scenario end at the same time. */
const STEP_US = 137_000;

export function runList(count = RUNS): readonly EngineRun[] {
  const ids = [...SCENARIOS.map(({ id }) => id), LARGE];
  return Array.from({ length: count }, (_, i) => {
    const round = Math.floor(i / ids.length);
    const place = i % ids.length;
    // Offset by the scenario's index, so that even a short list covers every mode.
    const way = WAYS[(round + place) % WAYS.length] as Way;
    return runOf({ number: i + 1, id: ids[place] as string, way, round });
  });
}

function runOf(plan: {
  readonly number: number;
  readonly id: string;
  readonly way: Way;
  readonly round: number;
}): EngineRun {
  const { number, id, way, round } = plan;
  const scenario = scenarioNamed(id);
  const isLarge = id === LARGE;
  const resolved = resolveParameters(scenario, parametersFor(scenario, way, round));
  if (!resolved.ok) throw new Error(resolved.error);
  const baseUs = isLarge ? (4 * SECOND_US) / 10 : scenario.nodes > 1 ? 2 * SECOND_US : 4 * SECOND_US;
  return {
    number,
    scenario: id,
    way,
    seed: 1_000 * (round + 1) + number,
    parameters: resolved.value,
    untilUs: baseUs + round * (isLarge ? STEP_US / 10 : STEP_US),
  };
}

/** Uses the defaults, or the cheaper campaign parameters for single-node scenarios, nemesis runs and odd rounds. */
function parametersFor(scenario: Scenario, way: Way, round: number): Parameters {
  if (scenario.id === LARGE) return { processes: 20 };
  const isSmall = scenario.nodes === 1 || way === "nemesis" || round % 2 === 1;
  return isSmall ? (scenario.campaignParameters ?? {}) : {};
}

/** A scenario of the catalogue, or the large one with few nodes. */
export function scenarioNamed(id: string): Scenario {
  const found = findScenario(id, id === LARGE ? LARGE_NODES : undefined);
  if (!found.ok) throw new Error(found.error);
  return found.value;
}
