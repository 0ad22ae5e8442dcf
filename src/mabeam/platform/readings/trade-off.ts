/** What each tried value of a live variable gives each interest, and the names under which the pages show those figures. */

import type { Node } from "#beam/kernel/index.ts";
import { metricText } from "../../tuning/interests/index.ts";
import { mergeAll, sampleOf } from "../../tuning/measure/index.ts";
import {
  type Cause,
  criteriaOf,
  goalText,
  includesValues,
  type LiveStudy,
  pathOf,
  studyOf,
  type Trial,
  type Values,
  valuesOf,
  type Window,
} from "../../tuning/model/index.ts";
import { DROPPED_LOG, type DroppedFact, readFacts, WINDOW_LOG } from "../../tuning/processes/evidence-log.ts";
import { readValuesInForce } from "./control.ts";
import { figureIn, figureOf } from "./evidence.ts";
import { objectiveOf } from "./interests.ts";
import { withRatioTitle } from "./metric-titles.ts";
import { loopOn } from "./proposals.ts";
import { type Quantity, quantityOf } from "./quantity.ts";
import { readTuning } from "./trials.ts";

/** Each interest's measured level, in the unit of its quantity. An interest that was not measured is absent. */
export type Levels = Readonly<Record<string, number>>;

export interface TradeOff {
  readonly points: readonly { readonly values: Values; readonly levels: Levels }[];
  /** The numbers of the trials that the points come from. */
  readonly trials: readonly number[];
  /** What has changed since that trial. */
  readonly outdatedBy: "higher_load" | "lower_load" | "conditions" | null;
}

/** Loads within this ratio of each other count as the same. */
const LOAD_RATIO_MAX = 1.25;
/** The causes that restart a search although the system behaves as before. */
const SAME_CONDITIONS: readonly (Cause | undefined)[] = ["interests", "limit", "aged"];
const RECENT_US = 3_000_000;

/** The quantity that each interest measures, in their order. A limit or a ballot's figure times `scale` is in the quantity's unit. */
export function readInterestQuantities(
  nodes: readonly Node[],
): readonly (Quantity & { readonly scale: number; readonly objective: number | null })[] {
  const loop = loopOn(nodes);
  if (loop === undefined) return [];
  return loop.interests.map((interest) => {
    const [{ scale }, objective] = [goalText(interest.goal), objectiveOf(loop, interest)];
    return {
      ...quantityOf(nodes, interest.goal),
      name: withRatioTitle(nodes, interest.goal, metricText(interest)),
      scale,
      objective: objective && objective * scale,
    };
  });
}

/** The title of the variable's setting, for use within a sentence. A variable without a setting keeps its name. */
export function readVariableTitle(nodes: readonly Node[], name: string): string {
  const loop = loopOn(nodes);
  const title = loop?.settings.find(({ path }) => path === pathOf(loop, name))?.title ?? name;
  return title.replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase());
}

/** The study that searches this live variable, or without a name the run's first. */
export function readLiveStudy(nodes: readonly Node[], variable?: string): LiveStudy | undefined {
  const loop = loopOn(nodes);
  return loop && (variable === undefined ? loop.studies[0] : criteriaOf(loop, [{ variable }]).study);
}

function loadIn({ load }: LiveStudy, { nodes }: Trial): number | null {
  return load && figureOf(load, mergeAll(nodes.map(({ during }) => sampleOf(load, during))).mean);
}

/** Returns a test of whether an earlier trial ran under the conditions of `newest`. */
function comparableWith(nodes: readonly Node[], study: LiveStudy, newest: Trial): (trial: Trial) => boolean {
  const dropped = readFacts<DroppedFact>(nodes, DROPPED_LOG).flatMap(([, fact]) =>
    fact.id === study.id ? fact.study : [],
  );
  const causes = new Map(
    [...dropped, studyOf(readTuning(nodes), study.id)].map(({ epoch, cause }) => [epoch, cause]),
  );
  const load = loadIn(study, newest);
  // A load that is measured is compared directly, so that its trials count again when it returns.
  const continues = (cause: Cause | undefined): boolean =>
    load === null ? SAME_CONDITIONS.includes(cause) : cause !== "level";
  let firstEpoch = newest.epoch;
  while (firstEpoch > 0 && continues(causes.get(firstEpoch))) firstEpoch--;
  return (trial) => trial.epoch >= firstEpoch && isSameLoad(load ?? 0, loadIn(study, trial) ?? 0);
}

function isSameLoad(a: number, b: number): boolean {
  return Math.max(a, b) <= LOAD_RATIO_MAX * Math.min(a, b);
}

function changeSince(nodes: readonly Node[], study: LiveStudy, trial: Trial): TradeOff["outdatedBy"] {
  const { epoch, cause, load } = studyOf(readTuning(nodes), study.id);
  if (epoch <= trial.epoch) return null;
  const before = loadIn(study, trial);
  if (load !== null && before !== null && !isSameLoad(load, before))
    return load > before ? "higher_load" : "lower_load";
  return SAME_CONDITIONS.includes(cause) ? null : "conditions";
}

/**
 * The tried values of these variables, under the conditions of the newest of `trials` that has measured any.
 * A value's newest measurement counts, except that `voted` keeps the figures of its ballots.
 */
export function readTradeOff(
  nodes: readonly Node[],
  names: readonly string[],
  trials: readonly Trial[],
  voted?: Trial,
): TradeOff {
  const study = readLiveStudy(nodes, names[0]);
  const measured = trials.filter(
    ({ effects = {}, changes }) =>
      Object.keys(effects).length > 0 && changes.every(({ variable }) => names.includes(variable)),
  );
  const newest = measured.at(-1);
  if (newest === undefined) return { points: [], trials: [], outdatedBy: null };
  const others = Object.fromEntries(
    Object.entries(newest.from ?? {}).filter(([name]) => !names.includes(name)),
  );
  const comparable = (study ? measured.filter(comparableWith(nodes, study, newest)) : [newest])
    .filter(({ from = {} }) => includesValues(from, others))
    .sort((a, b) => Number(a.number === voted?.number) - Number(b.number === voted?.number));
  const points = new Map<string, TradeOff["points"][number]>();
  for (const { from, changes, effects } of comparable)
    for (const side of ["current", "candidate"] as const) {
      const values = { ...from, ...valuesOf(changes, side === "current" ? "baseValue" : "value") };
      const levels = (loopOn(nodes)?.interests ?? []).flatMap(({ id, goal }) => {
        const level = goalText(goal).scale * (effects?.[id]?.[side] ?? Number.NaN);
        return Number.isFinite(level) ? [[id, level] as const] : [];
      });
      points.set(JSON.stringify(names.map((name) => values[name])), {
        values,
        levels: Object.fromEntries(levels),
      });
    }
  return {
    points: [...points.values()],
    trials: comparable.map(({ number }) => number),
    outdatedBy: study ? changeSince(nodes, study, newest) : null,
  };
}

/** What the nodes with the values in force have measured in the last three seconds. */
export function readRecentLevels(nodes: readonly Node[], nowUs: number): Levels {
  const inForce = readValuesInForce(nodes);
  const windows = readFacts<Window>(nodes, WINDOW_LOG).filter(
    ([atUs, { point }]) => nowUs - atUs < RECENT_US && includesValues({ ...point, ...inForce }, point),
  );
  const levels = (loopOn(nodes)?.interests ?? []).flatMap(({ id, goal }) => {
    const figure = figureIn(
      goal,
      windows.map(([, window]) => window),
    );
    return figure === undefined ? [] : [[id, figure]];
  });
  return Object.fromEntries(levels);
}
