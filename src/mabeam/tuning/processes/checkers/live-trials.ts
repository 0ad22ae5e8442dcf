/** What a trial may do to the running system, judged by the settings that config servers publish and by what nodes and agents do. */

import type { Node } from "#beam/kernel/index.ts";
import { momentsOf } from "#beam/numeric/index.ts";
import { readAgentStates, readTeam } from "../../../platform/readings/team.ts";
import { readTuning } from "../../../platform/readings/trials.ts";
import { variableOf } from "../../../variables/index.ts";
import {
  criteriaOf,
  type Goal,
  holdsLease,
  isRunning,
  LEASE_US,
  type Loop,
  type LoopView,
  loopOf,
  pathOf,
  type Samples,
  SEARCH_OFF,
  type Trial,
  TUNER,
  TUNING,
} from "../../model/index.ts";
import { changeText } from "../node/narrate.ts";
import { VIEW_ROW } from "../node/view.ts";
import { isInApprovedRange } from "./control.ts";
import { changedTrials, idleConfigOn, type LoopState, lastingChecker, stepChecker } from "./observers.ts";

/** The trials that hold a lease as far as this node has heard. */
function leasesHeardOn({ tables }: Node): readonly Trial[] {
  const view = tables.get(TUNER)?.rows.get(VIEW_ROW) as LoopView | undefined;
  return view?.[TUNING].trials.filter((one) => isRunning(one) && one.leased.length > 0) ?? [];
}

interface Exposure {
  readonly node: Node;
  readonly setting: string;
}

/** The nodes that publish a value of a trial which was never agreed or written. Undefined before the first live trial. */
function exposures(nodes: readonly Node[]): readonly Exposure[] | undefined {
  const team = readTeam(nodes) as Partial<LoopState> as LoopState;
  const tried = (team[TUNING]?.trials ?? []).filter(({ leased }) => leased.length > 0);
  if (tried.length === 0) return undefined;
  const names = [...new Set(tried.flatMap(({ changes }) => changes.map(({ variable }) => variable)))];
  return nodes.flatMap((node) => {
    const config = idleConfigOn(node);
    if (config === undefined) return [];
    return names.flatMap((name) => {
      const path = pathOf(loopOf(node), name) ?? "";
      const value = config.settings[path];
      const isCandidate =
        value !== config.overrides[path]?.value &&
        variableOf(team, name)?.history.every((one) => one.value !== value) &&
        !isInApprovedRange(team, name, value) &&
        tried.some(({ changes }) => changes.some((one) => one.variable === name && one.value === value));
      return isCandidate ? [{ node, setting: `${path} = ${value}` }] : [];
    });
  });
}

export const leaseEnds = lastingChecker(
  {
    id: "tuning_lease_ends",
    title: "A node that hears nothing more of its trial returns to the agreed value by itself.",
  },
  {
    // A config server whose mailbox has dropped the lease's end notices it within 2 s.
    graceUs: LEASE_US + 2_500_000,
    find: (nodes) =>
      exposures(nodes)?.map(({ node, setting }) => ({
        key: [
          node.name,
          node.names.get(TUNER),
          setting,
          leasesHeardOn(node).map((one) => one.leaseUntilUs),
        ].join(),
        text: `${node.name} still runs on ${setting}, long after its lease was last renewed`,
      })),
  },
);

export const trialOnMinority = lastingChecker(
  {
    id: "tuning_trial_on_minority",
    title: "A candidate runs on a minority of the nodes, or on one of two.",
  },
  {
    graceUs: LEASE_US + 500_000,
    find(nodes) {
      const all = exposures(nodes);
      const trial = all?.[0] && readTuning(nodes).trials.findLast(({ leased }) => leased.length > 0);
      // Several candidates at once have an invariant of their own.
      if (all === undefined || trial === undefined || trial.isWide) return all && [];
      // A node that lags may still be in an earlier trial of the same value.
      const current = all.filter(({ node }) =>
        leasesHeardOn(node).some((one) => one.number === trial.number),
      );
      const names = [...new Set(current.map(({ node }) => node.name))];
      const total = loopOf(nodes[0] as Node).nodes;
      if (names.length < 2 || 2 * names.length < total) return [];
      return [
        { key: `${trial.number}`, text: `${changeText(trial)} runs on ${names.length} of ${total} nodes` },
      ];
    },
  },
);

/** Harm is plain if, after so many windows, the nodes were alike before and each trial node is now worse by this share. */
const PLAIN = { windows: 6, share: 0.8, spread: 0.2, z: 8 } as const;

/** A candidate that may be warming up is given longer. */
const WARM_UP_WINDOWS = 12;

/** Whether the trial's nodes were like the others before, and each of them is now far worse than all the others. */
function isPlainHarm({ nodes, leased, changes, readings }: Trial, loop: Loop): boolean {
  const windows = readings === undefined ? PLAIN.windows : WARM_UP_WINDOWS;
  const { study, constraints } = criteriaOf(loop, changes);
  const { key: name, isMaximized, statistic } = study?.objective ?? (constraints[0] as Goal);
  const samples = nodes.flatMap(({ before, during }) => [before[name], during[name]]);
  if (
    !nodes.every(
      ({ before, during }) => (before[name]?.count ?? 0) >= 2 && (during[name]?.count ?? 0) >= windows,
    )
  )
    return false;
  const lossIn = (one: Samples): number => (isMaximized ? -1 : 1) * (one[name]?.mean ?? 0);
  const on = (isLeased: boolean): readonly number[] =>
    nodes.filter(({ node }) => leased.includes(node) === isLeased).map(({ during }) => lossIn(during));
  const earlier = nodes.map(({ before }) => lossIn(before));
  const gap = Math.min(...on(true)) - Math.max(...on(false));
  // Quantiles are kept as logarithms.
  const size = statistic.startsWith("p") ? 1 : Math.max(...[...on(true), ...on(false)].map(Math.abs));
  const noise = Math.sqrt(Math.max(...samples.map((one) => (one ? one.squares / one.count / one.count : 0))));
  const spread = Math.max(...earlier) - Math.min(...earlier);
  return gap > PLAIN.share * size && spread < PLAIN.spread * gap && gap > PLAIN.z * noise;
}

/** Whether the interest that has asked for the trial does better on its nodes. Another interest's loss is then a matter for the vote. */
function servesItsInterest({ nodes, leased, interest }: Trial, loop: Loop): boolean {
  const goal = loop.interests.find(({ id }) => id === interest)?.goal;
  if (goal === undefined) return false;
  const meansOn = (isLeased: boolean): readonly number[] =>
    nodes.flatMap(({ node, during }) => {
      const sample = during[goal.key];
      return leased.includes(node) === isLeased && sample?.count ? sample.mean : [];
    });
  const [tested, others] = [momentsOf(meansOn(true)), momentsOf(meansOn(false))];
  if (tested.count === 0 || others.count === 0) return false;
  return goal.isMaximized ? tested.mean > others.mean : tested.mean < others.mean;
}

/** Whether the trial's evidence is reason enough to end its lease. */
export function shouldHaveStopped(trial: Trial, loop: Loop): boolean {
  return isPlainHarm(trial, loop) && !servesItsInterest(trial, loop);
}

export const stopsHarmEarly = stepChecker<Trial>(
  {
    id: "tuning_stops_harm_early",
    title:
      "A trial does not go on once its nodes have done far worse than all others for 3 s, unless the interest that asked for it gains.",
  },
  {
    subjects: (step) =>
      changedTrials(step).filter(
        ({ leased, rounds, purpose, isClusterWide }) =>
          // A trial on all nodes leaves no others to compare with.
          !isClusterWide && leased.length > 0 && rounds > 0 && purpose !== "holdback",
      ),
    problemWith: (trial, { loop }) =>
      holdsLease(trial) && shouldHaveStopped(trial, loop)
        ? `${changeText(trial)} still runs after ${trial.rounds} rounds of far worse ${trial.metric.name}`
        : undefined,
  },
);

export const offIsQuiet = lastingChecker(
  { id: "tuning_off_is_quiet", title: "With tuning=off, no agent tries a value of its own." },
  {
    graceUs: 0,
    find(nodes) {
      if (SEARCH_OFF.valuesIn(nodes[0] as Node).length === 0) return undefined;
      const training = [...readAgentStates(nodes).values()]
        .filter(
          ({ trials, jobs }) => trials.failures > 0 || jobs.some(({ result }) => result.kind === "trial"),
        )
        .map(({ spec }) => spec.id);
      const others = readTuning(nodes).trials.flatMap(({ purpose, by }) => (purpose === "search" ? by : []));
      return [...training, ...others].map((key) => ({ key, text: `${key} has tried a value of its own` }));
    },
  },
);

/** The name of each duration that the trial has estimated, with the smaller of its two levels. */
function durationsIn({ study, pooled, effects, metric }: Trial, loop: Loop): readonly [string, number][] {
  const { unitUs } = loop.studies.find(({ id }) => id === study) ?? {};
  const estimates = [
    { id: metric.name, unitUs, levels: pooled },
    ...loop.interests.map((one) => ({ ...one, levels: effects?.[one.id] })),
  ];
  return estimates.flatMap(({ id, unitUs, levels }) =>
    unitUs == null || levels == null ? [] : [[id, Math.min(levels.current, levels.candidate)]],
  );
}

export const durationsNotNegative = stepChecker<readonly [string, number]>(
  { id: "tuning_durations_not_negative", title: "No live trial estimates a negative duration." },
  {
    subjects: (step) => changedTrials(step).flatMap((one) => durationsIn(one, step.loop)),
    problemWith: ([name, level]) =>
      level < 0 ? `a trial estimates ${level.toPrecision(3)} for ${name}, which is a duration` : undefined,
  },
);
