/** The objective of a live or a measured variable over time. */

import { memoizeByObject } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { ROUND_US } from "../../tuning/log/index.ts";
import type { Window } from "../../tuning/model/index.ts";
import {
  criteriaOf,
  FEATURE_VARIABLES,
  type FeatureVariable,
  type Goal,
  goalText,
  type LiveStudy,
  type Loop,
  sourceOf,
  type Values,
} from "../../tuning/model/index.ts";
import { levelLog, readFacts, WINDOW_LOG } from "../../tuning/processes/evidence-log.ts";
import { figureIn } from "./evidence.ts";
import { loopOn } from "./proposals.ts";
import { type Quantity, quantityOf } from "./quantity.ts";
import { readTeam } from "./team.ts";
import { readTuning } from "./trials.ts";

export type CurvePoint = readonly [atS: number, value: number];

export interface ObjectiveSeries {
  readonly source: "live" | "measure";
  readonly quantity: Quantity;
  readonly target: number | null;
  /** With the agreed values: on most nodes, or as agents have measured it. */
  readonly current: readonly CurvePoint[];
}

/** A page asks in every frame, and the nodes' logs change twice a second. A log that was read is never changed. */
const newestSeries = new WeakMap<LiveStudy, { logs: readonly unknown[]; series: ObjectiveSeries }>();

/** Undefined for a variable that is judged by the models' score, or by nothing. */
export function readObjectiveSeries(nodes: readonly Node[], name: string): ObjectiveSeries | undefined {
  const measured = measuredVariable(nodes, name);
  if (measured !== undefined) return ofMeasure(nodes, measured);
  const loop = loopOn(nodes);
  if (loop === undefined || sourceOf(loop, name) !== "live") return undefined;
  // A plain setting has no objective of its own, but must not harm the others.
  const study = criteriaOf(loop, [{ variable: name }]).study ?? loop.studies[0];
  if (study === undefined) return undefined;
  const logs = nodes.map(({ observations }) => observations.read()[WINDOW_LOG.name]);
  const known = newestSeries.get(study);
  if (known?.logs.length === logs.length && logs.every((log, at) => log === known.logs[at]))
    return known.series;
  const series = ofStudy(nodes, loop, study);
  newestSeries.set(study, { logs, series });
  return series;
}

/** A feature's variable, with its own limits and the range that the parameter `ranges` gives it. */
export function readFeatureVariable([node]: readonly Node[], name: string): FeatureVariable | undefined {
  return node && FEATURE_VARIABLES.valuesIn(node).find(({ spec }) => spec.name === name);
}

function measuredVariable([node]: readonly Node[], name: string): FeatureVariable | undefined {
  return node && FEATURE_VARIABLES.valuesIn(node).find(({ spec, measure }) => measure && spec.name === name);
}

/** By half second. */
function inRounds<Fact>(facts: readonly (readonly [number, Fact])[]): ReadonlyMap<number, readonly Fact[]> {
  const rounds = new Map<number, Fact[]>();
  for (const [atUs, fact] of facts) {
    const atS = (Math.floor(atUs / ROUND_US) * ROUND_US) / 1_000_000;
    rounds.set(atS, [...(rounds.get(atS) ?? []), fact]);
  }
  return rounds;
}

/** Merging the histograms of a whole run is slow, so each round's figure is kept under its first window. */
const roundFigures = memoizeByObject(
  (_goal: Goal) => new WeakMap<Window, { windows: readonly Window[]; figure: number | undefined }>(),
);

function figureOfRound(goal: Goal, windows: readonly Window[]): number | undefined {
  const [first] = windows;
  if (first === undefined) return undefined;
  const known = roundFigures(goal).get(first);
  if (known?.windows.length === windows.length && windows.every((one, at) => one === known.windows[at]))
    return known.figure;
  const figure = figureIn(goal, windows);
  roundFigures(goal).set(first, { windows, figure });
  return figure;
}

function ofStudy(nodes: readonly Node[], loop: Loop, study: LiveStudy): ObjectiveSeries {
  const { objective: goal, target, variables } = study;
  const names = Object.keys(readTeam(nodes).variables).filter((name) => sourceOf(loop, name) === "live");
  // A node's windows share their point until a value changes.
  const keyOf = memoizeByObject((point: Values) => JSON.stringify(names.map((name) => point[name])));
  const meanOf = (windows: readonly Window[], atS: number): readonly CurvePoint[] => {
    const figure = figureOfRound(goal, windows);
    return figure === undefined ? [] : [[atS, figure]];
  };
  const current: CurvePoint[] = [];
  let usual: Values = {};
  for (const [atS, windows] of inRounds(readFacts<Window>(nodes, WINDOW_LOG))) {
    const on = (point: Values): readonly Window[] =>
      windows.filter((one) => keyOf(one.point) === keyOf(point));
    // Of two equal halves, the one that has kept its values is the current one.
    for (const { point } of windows)
      if (keyOf(point) !== keyOf(usual) && on(point).length > on(usual).length) usual = point;
    current.push(...meanOf(on(usual), atS));
  }
  const quantity = quantityOf(nodes, goal, variables[0]?.spec.metric?.name);
  return {
    source: "live",
    quantity,
    target: target && target * goalText(goal).scale,
    current,
  };
}

function ofMeasure(nodes: readonly Node[], { spec }: FeatureVariable): ObjectiveSeries {
  const { name: id, metric = { name: "cost", isMaximized: false } } = spec;
  const sign = metric.isMaximized ? -1 : 1;
  const ended = readTuning(nodes).trials.flatMap(({ changes, pooled, endedUs, purpose }) =>
    changes.length === 1 && changes[0]?.variable === id && pooled !== null && endedUs !== null
      ? { pooled, endedUs, isAgreed: purpose === "probation" }
      : [],
  );
  const levels = [
    ...readFacts<number>(nodes, levelLog(id)).map(([atUs, loss]) => [atUs, sign * loss] as const),
    ...ended.map(
      ({ endedUs, pooled, isAgreed }) => [endedUs, pooled[isAgreed ? "candidate" : "current"]] as const,
    ),
  ].sort((a, b) => a[0] - b[0]);
  return {
    source: "measure",
    quantity: { ...metric, unit: "", isLog: false },
    target: null,
    current: Array.from(inRounds(levels), ([atS, all]) => [atS, sumBy(all, (one) => one) / all.length]),
  };
}
