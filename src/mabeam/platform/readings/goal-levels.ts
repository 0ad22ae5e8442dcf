/**
 * Reads the goals of live tuning, which are the tuned metrics and their constraints: the measured value ("level") of each, and the
 * periods in which a constraint was violated ("breaches"). It needs only the nodes, so it also works in a lean (unrecorded) run and
 * without tuning. The history reaches ten minutes back.
 */

import { type Node, readObservations } from "#beam/kernel/index.ts";
import { ROUND_US } from "../../tuning/log/index.ts";
import {
  type BreachRounds,
  findBreaches,
  levelOfTallies,
  type TalliedRound,
  type Tally,
} from "../../tuning/measure/index.ts";
import { type Goal, goalText, type Loop } from "../../tuning/model/index.ts";
import { readFacts } from "../../tuning/processes/evidence-log.ts";
import {
  GOAL_LOG,
  GOAL_TOTALS,
  type GoalFact,
  goalId,
  watchedGoals,
} from "../../tuning/processes/goal-log.ts";
import { isBeyondLimit } from "./goal-wording.ts";
import { loopOn } from "./proposals.ts";
import { quantityOf } from "./quantity.ts";

/** A tuned metric or a constraint. Its limit and its levels are in `unit`, so a fraction is given in per cent. */
export interface NamedGoal {
  readonly id: string;
  /** The id of the metric that the goal reads. `statistic` says how that is aggregated, such as "p95". */
  readonly metric: string;
  readonly statistic: Goal["statistic"];
  /** The goal's name for use within a sentence: "share of good answers". */
  readonly name: string;
  readonly unit: string;
  readonly isMaximized: boolean;
  /** The constraint's bound; null for a tuned metric. */
  readonly limit: number | null;
  /** The names of the variables whose values are judged by this goal. */
  readonly variables: readonly string[];
}

/** A period in which a constraint was violated with statistical significance, on the nodes that ran the agreed values and not a trial's. */
interface Breach {
  readonly fromUs: number;
  /** The time at which the violation became significant. */
  readonly provedUs: number;
  /** The end of the period; null while it lasts. */
  readonly toUs: number | null;
  /** The measured value over the period. */
  readonly level: number;
}

export interface GoalLevel extends NamedGoal {
  /**
   * The measured value; null without events. Noise can put it beyond the limit, so only `breaches` says whether a constraint was
   * violated.
   */
  readonly level: number | null;
  /** The breaches that overlap the requested span, oldest first. */
  readonly breaches: readonly Breach[];
}

export interface GoalSpan {
  readonly fromUs: number;
  readonly toUs: number;
  /** Whether the level includes the nodes that ran a trial's values. A comparison of whole runs must include them. */
  readonly hasTrials?: boolean;
}

interface Round {
  readonly endUs: number;
  readonly facts: readonly GoalFact[];
  readonly hasNewValues: boolean;
}

interface Series {
  readonly named: NamedGoal;
  readonly breaches: readonly Breach[];
  readonly levelOf: (tallies: readonly Tally[]) => number | null;
  readonly levelIn: (span: GoalSpan) => number | null;
}

interface Reading {
  readonly logs: readonly unknown[];
  readonly rounds: readonly Round[];
  readonly series: readonly Series[];
  current?: readonly GoalLevel[];
}

/** The window over which the current level of a tuned metric is measured. */
const RECENT_US = 5_000_000;

/**
 * A cache, because pages read in every frame and the nodes' logs change only twice a second. Logs are copy-on-write, so identity
 * shows a change.
 */
const newestReading = new WeakMap<Loop, Reading>();

function roundsOf(nodes: readonly Node[]): readonly Round[] {
  const byEnd = new Map<number, GoalFact[]>();
  for (const [atUs, fact] of readFacts<GoalFact>(nodes, GOAL_LOG)) {
    const endUs = Math.round(atUs / ROUND_US) * ROUND_US;
    byEnd.set(endUs, [...(byEnd.get(endUs) ?? []), fact]);
  }
  let inForce: string | undefined;
  return Array.from(byEnd, ([endUs, facts]) => {
    const agreed = facts.flatMap(({ values }) => values ?? []);
    const hasNewValues = agreed.length > 0 && !agreed.includes(inForce ?? "");
    if (hasNewValues) inForce = agreed[0];
    return { endUs, facts, hasNewValues };
  });
}

function talliesOf({ facts }: Round, index: number, hasTrials = false): readonly Tally[] {
  return facts.flatMap(({ tallies, values }) => (hasTrials || values !== null ? (tallies[index] ?? []) : []));
}

function seriesOf(nodes: readonly Node[], loop: Loop, rounds: readonly Round[]): readonly Series[] {
  return watchedGoals(nodes[0] as Node, loop).map(({ study, goal }, index): Series => {
    const { scale } = goalText(goal);
    const label = goal.limit === null ? study.variables[0]?.spec.metric?.name : undefined;
    const { name, unit, isMaximized } = quantityOf(nodes, goal, label);
    const variables = study.variables.map(({ spec }) => spec.name);
    const limit = goal.limit && Number((goal.limit * scale).toPrecision(12));
    const levelOf = (tallies: readonly Tally[]): number | null => {
      const level = levelOfTallies(goal, tallies);
      return level && level * scale;
    };
    const levelIn = ({ fromUs, toUs, hasTrials }: GoalSpan): number | null =>
      levelOf(
        rounds.flatMap((one) =>
          one.endUs > fromUs && one.endUs <= toUs ? talliesOf(one, index, hasTrials) : [],
        ),
      );
    const endUsOf = (at: number): number => (rounds[at] as Round).endUs;
    const timed = ({ first, proved, last, isOver }: BreachRounds): Breach => {
      const [fromUs, toUs] = [endUsOf(first) - ROUND_US, endUsOf(last)];
      const level = levelIn({ fromUs, toUs }) as number;
      return { fromUs, provedUs: endUsOf(proved), toUs: isOver ? toUs : null, level };
    };
    const tallied = (limit === null ? [] : rounds).map(
      (one): TalliedRound => ({ tallies: talliesOf(one, index), hasNewValues: one.hasNewValues }),
    );
    const { metric, statistic } = goal;
    const named = {
      id: goalId(goal),
      metric: metric.id,
      statistic,
      name,
      unit,
      isMaximized,
      limit,
      variables,
    };
    return { named, breaches: findBreaches(goal, tallied).map(timed), levelOf, levelIn };
  });
}

function read(nodes: readonly Node[]): Reading {
  const loop = loopOn(nodes);
  if (loop === undefined) return { logs: [], rounds: [], series: [] };
  const logs = nodes.map(({ observations }) => observations.read()[GOAL_LOG.name]);
  const known = newestReading.get(loop);
  if (known?.logs.length === logs.length && logs.every((log, at) => log === known.logs[at])) return known;
  const rounds = roundsOf(nodes);
  const reading = { logs, rounds, series: seriesOf(nodes, loop, rounds) };
  newestReading.set(loop, reading);
  return reading;
}

/**
 * Reads each tuned metric, followed by its constraints. With `span`, the levels are those of that time, by default on the nodes
 * that ran the agreed values. Without it, they are those of all nodes in the whole run.
 */
export function readGoalLevels(nodes: readonly Node[], span?: GoalSpan): readonly GoalLevel[] {
  const totals = readObservations<readonly Tally[]>(nodes, GOAL_TOTALS, 0);
  const overlaps = ({ fromUs, toUs }: Breach): boolean =>
    span === undefined || (fromUs < span.toUs && (toUs ?? Infinity) > span.fromUs);
  return read(nodes).series.map(({ named, breaches, levelOf, levelIn }, index) => ({
    ...named,
    level: span ? levelIn(span) : levelOf(totals.flatMap((tallies) => tallies[index] ?? [])),
    breaches: breaches.filter(overlaps),
  }));
}

/** The goals of all nodes as they were known just before `untilUs`, however far the run has gone since. */
export function readGoalsUntil(nodes: readonly Node[], untilUs: number): readonly GoalLevel[] {
  return readGoalLevels(nodes, { fromUs: 0, toUs: untilUs - 1, hasTrials: true }).map((goal) => ({
    ...goal,
    breaches: goal.breaches.filter(({ provedUs }) => provedUs < untilUs),
  }));
}

/**
 * Reads the current levels. That of a tuned metric covers the last seconds. That of a constraint covers the time since the
 * variables last changed, or since a breach began or ended. `breaches` has only an ongoing breach, and the level is then beyond the
 * limit.
 */
export function readCurrentGoals(nodes: readonly Node[]): readonly GoalLevel[] {
  const reading = read(nodes);
  const { rounds, series } = reading;
  const changedUs = rounds.findLast(({ hasNewValues }) => hasNewValues)?.endUs ?? 0;
  const nowUs = rounds.at(-1)?.endUs ?? 0;
  reading.current ??= series.map(({ named, breaches, levelIn }) => {
    const last = breaches.at(-1);
    const lasting = last?.toUs === null ? last : undefined;
    // New values need some seconds of events before their level means anything.
    const settledUs = Math.min(nowUs - RECENT_US, named.limit === null ? Infinity : changedUs);
    const level = levelIn({ fromUs: Math.max(settledUs, last?.toUs ?? last?.fromUs ?? 0), toUs: nowUs });
    if (lasting === undefined) return { ...named, level, breaches: [] };
    const breach = level !== null && isBeyondLimit(named, level) ? { ...lasting, level } : lasting;
    return { ...named, level: breach.level, breaches: [breach] };
  });
  return reading.current;
}
