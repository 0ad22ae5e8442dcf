/** The results of a run on the platform that belong to no one feature: what its clients got, and its objectives. */

import type { Node } from "../../../engine/kernel/index.ts";
import type { RunResult } from "../../../engine/world/run-result.ts";
import { objectivesIn } from "../slo/objective.ts";
import { readOutcomeTotals } from "../slo/totals.ts";
import { TRAINING_OBJECTIVES } from "../slo/training.ts";
import { readClientFigures } from "./client-figures.ts";

export function requestResults(nodes: readonly Node[]): readonly RunResult[] {
  const value = readClientFigures(nodes)?.readLateOrFailed(nodes);
  if (value === undefined) return [];
  return [
    {
      id: "late_or_failed",
      title: "Late or failed requests",
      unit: "",
      kind: "total",
      better: "lower",
      value,
    },
  ];
}

/** The share of good events of each objective that a feature has added. Every run has those of training, so they tell none apart. */
export function objectiveResults(nodes: readonly Node[]): readonly RunResult[] {
  const totals = readOutcomeTotals(nodes);
  return nodes
    .slice(0, 1)
    .flatMap(objectivesIn)
    .filter(({ id }) => TRAINING_OBJECTIVES.every((one) => one.id !== id))
    .map(({ id, title, target }) => {
      const { good = 0, bad = 0 } = totals[id] ?? {};
      return {
        id: `objective/${id}`,
        title: `${title}, share met`,
        unit: "%",
        kind: "mean",
        better: "higher",
        limit: { atLeast: percentOf(target) },
        value: good + bad === 0 ? null : percentOf(good / (good + bad)),
      };
    });
}

/** Rounded far below what is shown, so that 0.57 gives 57 and a share that equals its target meets it. */
function percentOf(share: number): number {
  return Math.round(share * 1e12) / 1e10;
}
