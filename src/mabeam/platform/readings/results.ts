/** The results of a run on the platform that belong to no one feature: what its clients got, what is tuned, and its objectives. */

import type { Node } from "#beam/kernel/index.ts";
import type { RunResult } from "#beam/world/run-result.ts";
import type { World } from "#beam/world/world.ts";
import { readOutcomeTotals } from "../slo/totals.ts";
import { listServiceObjectives, readUnservedUs } from "../slo/unserved.ts";
import { hasClientsOnNodes, readClientFigures } from "./client-figures.ts";
import { readGoalLevels } from "./goal-levels.ts";
import { readMetric } from "./sample.ts";

/** The statistics that are quantiles. A quantile over the whole run is not a mean, so its result has the kind `final`. */
const QUANTILES: readonly string[] = ["p50", "p90", "p95", "p99"];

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

/** A result for each tuned metric and constraint, over all nodes and the whole run. A repeated id gets a number as its suffix. */
export function goalResults(nodes: readonly Node[]): readonly RunResult[] {
  const goals = readGoalLevels(nodes);
  const ids = goals.map(({ metric, limit }) => `${limit === null ? "tuned" : "constraint"}/${metric}`);
  return goals.map(({ name, statistic, unit, isMaximized, limit, level, breaches }, at) => {
    const count = ids.slice(0, at + 1).filter((id) => id === ids[at]).length;
    return {
      id: `${ids[at]}${count > 1 ? `/${count}` : ""}`,
      title: name.replace(/^[a-z]+ /, (word) => word.charAt(0).toUpperCase() + word.slice(1)),
      unit,
      kind: QUANTILES.includes(statistic) ? "final" : "mean",
      better: isMaximized ? "higher" : "lower",
      ...(limit === null
        ? { isTuned: true }
        : { limit: isMaximized ? { atLeast: limit } : { atMost: limit } }),
      ...(breaches.length > 0 && { wasBreached: true }),
      value: level,
    };
  });
}

/**
 * The attainment (share of good events) of each SLO that a feature has added. The training SLOs, which every run has, are left out.
 * Unless clients outside the cluster have counted every request, it is at most the share of the time in which something was served.
 */
export function objectiveResults({ nodes, nowUs }: Pick<World, "nodes" | "nowUs">): readonly RunResult[] {
  const totals = readOutcomeTotals(nodes);
  const isCountedOutside = readClientFigures(nodes) !== undefined && !hasClientsOnNodes(nodes);
  const unservedUs = isCountedOutside ? 0 : readUnservedUs(nodes, { fromUs: 0, toUs: nowUs });
  const servedShare = 1 - unservedUs / (nowUs || 1);
  return listServiceObjectives(nodes).map(({ id, title, target }) => {
    const { good = 0, bad = 0 } = totals[id] ?? {};
    return {
      id: `objective/${id}`,
      title: `SLO attainment: ${title}`,
      objectiveTitle: title,
      unit: "%",
      kind: "mean",
      better: "higher",
      limit: { atLeast: percentOf(target) },
      value: good + bad === 0 ? null : percentOf(Math.min(good / (good + bad), servedShare)),
    };
  });
}

/** A model's validation score, from 0 to 1: an accuracy in %, or R² for a regression. */
export function scoreResult(
  nodes: readonly Node[],
  id: string,
  whose: string,
  score: number | null,
): RunResult {
  const shared = { id, kind: "final", better: "higher" } as const;
  return readMetric(nodes) === "r2"
    ? { ...shared, title: `R² ${whose}`, unit: "", value: score }
    : { ...shared, title: `Accuracy ${whose}`, unit: "%", value: score === null ? null : percentOf(score) };
}

/** For a summary: in a regression, the scores `accuracy` and `…Accuracy` of a record are named `r2` and `…R2`. */
export function nameScores(nodes: readonly Node[], record: object): object {
  if (readMetric(nodes) !== "r2") return record;
  const nameField = (key: string): string => (key === "accuracy" ? "r2" : key.replace(/Accuracy$/, "R2"));
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [nameField(key), value]));
}

/** Converts a fraction to per cent without floating-point error, so that 0.57 gives 57 and a share that equals its target meets it. */
function percentOf(share: number): number {
  return Math.round(share * 1e12) / 1e10;
}
