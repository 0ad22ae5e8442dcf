/**
 * The feature `primitives` adds `summary.primitives`.
 *
 * | field | contents |
 * |---|---|
 * | `lock` | Writes that were `published`, `refused` or `overwrote` a newer model; the highest `token`; the published `model` |
 * | `barrier` | Rounds that were `averaged`, `mixed` or `abandoned`. `lastRound` has the summed wait `waitedMs`, and its part until the last arrival, `forSlowestMs`: 435 in the scenario. |
 * | `clocks` | Pairs of events of the last two rounds that are `ordered` or `concurrent` by their clocks, and how many of these are `misjudged` |
 * | `budget` | `limit`, `spent` and `overspent`, in tasks. An agent's next task is counted in advance. |
 * | `switchedOff` | The safeguards that are off |
 *
 * @format Run summary
 */

import type { Node } from "#beam/kernel/index.ts";
import { type Comparison, comparePairs, type ModelEvent } from "./model/causality.ts";
import { BUDGET, MODEL_STORE, ROUNDS, type Safeguard } from "./model/names.ts";
import { type History, type Machines, readBudget, readHistory, readMachines, waitsOf } from "./readings.ts";

/** Those of the last two rounds that are over. */
export function recentEvents({ rounds, events }: History): readonly ModelEvent[] {
  const over = rounds.filter(({ state }) => state !== "open").slice(-2);
  return events.filter((event) => over.some(({ round }) => round === event.round));
}

export interface PairCounts {
  /** By the clocks. */
  readonly ordered: number;
  readonly concurrent: number;
  /** Those of them whose true order is another. */
  readonly misjudged: number;
}

export function countPairs(pairs: readonly Comparison[]): PairCounts {
  const concurrent = pairs.filter(({ byClocks }) => byClocks === "concurrent").length;
  const misjudged = pairs.filter(({ byClocks, inTruth }) => byClocks !== inTruth).length;
  return { ordered: pairs.length - concurrent, concurrent, misjudged };
}

export function safeguardsIn(machines: Machines, field: "off" | "everOff"): readonly Safeguard[] {
  return [machines[MODEL_STORE], machines[ROUNDS], machines[BUDGET]].flatMap((machine) => machine[field]);
}

/** Null while no Raft server is running. */
export function summarizePrimitives(nodes: readonly Node[]): object | null {
  const machines = readMachines(nodes);
  if (machines === undefined) return null;
  const { model, counts, fence } = machines[MODEL_STORE];
  const history = readHistory(nodes, machines);
  const last = history.rounds.findLast((round) => waitsOf(round) !== undefined);
  const { limit, spent } = readBudget(nodes);
  return {
    switchedOff: safeguardsIn(machines, "off"),
    lock: { ...counts, token: fence.token, model: model && { round: model.round, score: model.score } },
    barrier: {
      ...machines[ROUNDS].counts,
      lastRound: last ? { round: last.round, parties: last.parties.length, ...waitsOf(last) } : null,
    },
    clocks: countPairs(comparePairs(recentEvents(history))),
    budget: { limit, spent, overspent: Math.max(0, spent - limit) },
  };
}
