/** The objectives for pages and the summary, as the monitors judge them. */

import type { Node } from "#beam/kernel/index.ts";
import { readAlertBook, readConditions } from "#foundation/health/index.ts";
import { memberNodes } from "../features/extra-nodes.ts";
import { alertRulesIn } from "../foundation/alert-rules.ts";
import { readServerState } from "../readings/team.ts";
import { burnRateOf, NO_OUTCOMES, outcomesWithin } from "./burn-rate.ts";
import type { SloState } from "./monitor.ts";
import { objectivesIn } from "./objective.ts";
import { SLO_MONITOR } from "./report.ts";
import { OBJECTIVE_NO_DATA, outcomeRules } from "./rules.ts";
import { listMissedByOutage } from "./unserved.ts";

/**
 * An entry of `summary.objectives`: one [service-level objective](docs/objectives.md).
 *
 * @format Run summary
 */
export interface ObjectiveReading {
  readonly id: string;
  readonly title: string;
  readonly goal: string;
  readonly target: number;
  /** It is `missed` also while its long window has more time in which nothing was served than its error budget allows. `no_data`: its reports have stopped, or no node evaluates them. */
  readonly status: "met" | "missed" | "no_data";
  /** In the long window. */
  readonly good: number;
  readonly bad: number;
  /** How many times as fast as allowed each window uses the error budget; null without events. */
  readonly shortBurnRate: number | null;
  readonly longBurnRate: number | null;
}

export interface Trouble {
  readonly rule: string;
  readonly title: string;
  readonly subject: string;
}

/** The firing alerts, the bad outcomes whose alert is about to fire or is silenced, and recent outages. Each rule and subject once. */
export function readTroubles(
  nodes: readonly Node[],
  nowUs = Math.max(0, ...nodes.map((node) => node.nowUs)),
): readonly Trouble[] {
  const [first] = nodes;
  if (first === undefined) return [];
  const onOutcomes = new Set(outcomeRules(objectivesIn(first)).map(({ id }) => id));
  const alerts = memberNodes(nodes).flatMap((node) => [
    ...(readAlertBook(node)?.open ?? []),
    ...readConditions(node, node.localUs(0)).filter(({ rule }) => onOutcomes.has(rule)),
  ]);
  const found = [
    ...alerts,
    ...listMissedByOutage(nodes, nowUs).map((rule) => ({ rule, subject: "cluster" })),
  ];
  return alertRulesIn(first).flatMap(({ id: rule, title }) => {
    const subjects = new Set(found.filter((one) => one.rule === rule).map(({ subject }) => subject));
    return Array.from(subjects, (subject) => ({ rule, title, subject }));
  });
}

/** The figures are those of the evaluator that has received the most events. */
export function readObjectives(
  nodes: readonly Node[],
  troubles = readTroubles(nodes),
): readonly ObjectiveReading[] {
  const monitors = memberNodes(nodes).flatMap((node) => {
    const state = node.paused ? undefined : readServerState<SloState>(node, SLO_MONITOR);
    return state === undefined ? [] : [{ tracks: state.tracks, nowUs: node.localUs(0) }];
  });
  const objectives = nodes.slice(0, 1).flatMap(objectivesIn);
  return objectives.map(({ id, title, goal, target, shortWindowUs, longWindowUs }): ObjectiveReading => {
    const [{ short, long } = { short: NO_OUTCOMES, long: NO_OUTCOMES }] = monitors
      .flatMap(({ tracks: { [id]: track }, nowUs }) => {
        if (track === undefined) return [];
        const within = (windowUs: number) => outcomesWithin(track, windowUs, nowUs);
        return { short: within(shortWindowUs), long: within(longWindowUs) };
      })
      .sort((a, b) => b.long.good + b.long.bad - a.long.good - a.long.bad);
    const isMissed = troubles.some(({ rule }) => rule === id);
    const isSilent = troubles.some(({ rule, subject }) => rule === OBJECTIVE_NO_DATA && subject === id);
    const otherwise = isSilent || monitors.length === 0 ? "no_data" : "met";
    return {
      id,
      title,
      goal,
      target,
      status: isMissed ? "missed" : otherwise,
      good: long.good,
      bad: long.bad,
      shortBurnRate: burnRateOf(short, target),
      longBurnRate: burnRateOf(long, target),
    };
  });
}

/** For pages, which name the windows. */
export interface ObjectiveRow extends ObjectiveReading {
  readonly shortWindowUs: number;
  readonly longWindowUs: number;
}

export function readObjectiveRows(nodes: readonly Node[], nowUs?: number): readonly ObjectiveRow[] {
  const readings = readObjectives(nodes, readTroubles(nodes, nowUs));
  return nodes
    .slice(0, 1)
    .flatMap(objectivesIn)
    .map(({ shortWindowUs, longWindowUs }, at) => ({
      ...(readings[at] as ObjectiveReading),
      shortWindowUs,
      longWindowUs,
    }));
}
