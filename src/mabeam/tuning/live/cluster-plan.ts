/**
 * When values are tried on all nodes, and which. Nodes that share a backend cannot be each other's controls: one that holds
 * back only loses its share, and one that takes more looks best. Agents and the log both decide by these functions.
 */

import { areSameValues, EVIDENCE_US, followsRise, isAllowed, isFree, isSameLoad } from "../memory/index.ts";
import {
  areCurrent,
  isRunning,
  type LiveStudy,
  type LoopView,
  type Memory,
  studyOf,
  type Trial,
  TUNING,
  type Values,
  valuesOf,
} from "../model/index.ts";
import { type ClusterProbe, nextClusterPoint } from "../search/index.ts";

/** An outage that no load explains gets so long to pass by itself. */
export const DRAIN_US = 12_000_000;
/** An overload's queues fill for about so long. Every value would look worse than an earlier moment of it. */
const FILL_US = 5_000_000;
/** The most trials from the same agreed values in one outage, for each variable. */
const TRIALS_PER_VARIABLE = 8;
/** The gain in the objective on some nodes that suggests a direction. */
const HINT_GAIN = 0.25;

/** After so long without a trial, at this excess over the error budgets, the search on some nodes has run out of candidates. */
const IDLE = { us: 3_000_000, excess: 0.6 } as const;

export interface Outage {
  readonly view: LoopView;
  readonly study: LiveStudy;
  readonly memory: Memory;
  readonly nowUs: number;
}

function endedTrials({ view, study, nowUs }: Outage, sinceUs = 0): readonly Trial[] {
  const fromUs = Math.max(sinceUs, nowUs - EVIDENCE_US);
  return view[TUNING].trials.filter(
    (one) => one.study === study.id && !isRunning(one) && one.rounds > 0 && (one.endedUs ?? 0) > fromUs,
  );
}

function pointOf({ memory }: Outage, { changes }: Trial): Values {
  return { ...memory.values, ...valuesOf(changes) };
}

function clusterTrials(outage: Outage): readonly Trial[] {
  return endedTrials(outage, outage.memory.missedUs).filter(
    ({ isClusterWide, basis }) => isClusterWide && areCurrent(outage.view, basis),
  );
}

export function clusterProbes(outage: Outage): readonly ClusterProbe[] {
  return clusterTrials(outage).flatMap((one) =>
    one.clusterEffect === undefined ? [] : { values: pointOf(outage, one), effect: one.clusterEffect },
  );
}

/** The values under which an outage has eased, if no trial on all nodes has followed. */
export function unconfirmedCure(outage: Outage): Values | undefined {
  const last = endedTrials(outage).findLast(({ isClusterWide }) => isClusterWide);
  return last?.finding?.kind === "unconfirmed" ? pointOf(outage, last) : undefined;
}

/** Whether the agreed values have won on all nodes under this load. Trials on some nodes would only undo that. */
function hasClusterWin({ memory: { clusterWin, values, load }, nowUs }: Outage): boolean {
  return (
    clusterWin !== undefined &&
    areSameValues(clusterWin.values, values) &&
    isSameLoad(clusterWin.load, load) &&
    nowUs - clusterWin.atUs < EVIDENCE_US
  );
}

/** Whether more than the end of the outage speaks for these values: the load has caused it, or they have eased one before. */
export function isCorroborated(outage: Outage, values: Values): boolean {
  return followsRise(outage.memory) || areSameValues(unconfirmedCure(outage) ?? {}, values);
}

/** Undefined when the search on all nodes is over for this outage. */
export function nextClusterValues(outage: Outage): Values | undefined {
  const { view, study, memory } = outage;
  // A feature's own list of candidates may leave out values that are unsafe.
  const specs = study.variables
    .filter((one) => isFree(view, one) && one.candidates === undefined)
    .map(({ spec }) => spec);
  if (clusterTrials(outage).length >= TRIALS_PER_VARIABLE * specs.length) return undefined;
  const probes = clusterProbes(outage);
  // A node that held back alone has lost its share, which says nothing against all nodes doing so.
  const failures = memory.failures.filter(
    ({ kind }) => !(kind === "slow" || (kind === "direct" && followsRise(memory))),
  );
  const mayTry = (values: Values): boolean => isAllowed(view, study, { ...memory, failures }, values);
  const [hinted] = endedTrials(outage, memory.missedUs)
    .filter(
      ({ purpose, isClusterWide, basis }) =>
        purpose === "search" && !isClusterWide && areCurrent(view, basis),
    )
    .filter(({ pooled, finding }) => finding === undefined && (pooled?.gain ?? 0) > HINT_GAIN)
    .toSorted((a, b) => (b.pooled?.gain ?? 0) - (a.pooled?.gain ?? 0));
  return (
    [unconfirmedCure(outage) ?? []].flat().find(mayTry) ??
    nextClusterPoint({
      specs,
      agreed: memory.values,
      probes,
      hint: valuesOf(hinted?.changes ?? []),
      isAllowed: mayTry,
    })
  );
}

/** Whether trials on some nodes have left the outage as it was, and have had every variable or enough time. */
function haveTrialsFailed(outage: Outage): boolean {
  const { view, study, memory, nowUs } = outage;
  const trials = endedTrials(outage, memory.missedUs);
  const wasTried = (name: string): boolean => trials.some(({ changes }) => name in valuesOf(changes));
  const last = trials.toSorted((a, b) => (a.endedUs ?? 0) - (b.endedUs ?? 0)).at(-1);
  if (last === undefined) return false;
  // Values that have just been agreed or restored may yet end the outage.
  const isOfAgreed = last.purpose === "search" && areCurrent(view, last.basis);
  const { excess = 0 } =
    studyOf(view[TUNING], study.id).observations.find(({ values }) => areSameValues(values, memory.values)) ??
    {};
  const hasRunOut =
    nowUs - (last.endedUs ?? 0) >= IDLE.us && memory.baseline !== null && excess >= IDLE.excess;
  return (
    ((isOfAgreed && last.endedInOutage === true) || hasRunOut) &&
    (nowUs - memory.missedUs >= DRAIN_US ||
      study.variables.every((one) => !isFree(view, one) || wasTried(one.spec.name)))
  );
}

/** The values to try on all nodes now. With `rest` nothing is tried, and undefined leaves the turn to trials on some nodes. */
export function clusterPlan(outage: Outage): Values | "rest" | undefined {
  const { memory, nowUs } = outage;
  const { misses, missedUs, changedUs } = memory;
  if (hasClusterWin(outage)) {
    const isLasting = misses.isSevere && nowUs - Math.max(missedUs, changedUs) >= DRAIN_US;
    return (isLasting ? nextClusterValues(outage) : undefined) ?? "rest";
  }
  if (!misses.isSevere) return undefined;
  if (unconfirmedCure(outage) !== undefined) return nextClusterValues(outage);
  if (!haveTrialsFailed(outage)) return undefined;
  const values = nextClusterValues(outage);
  const isFilling = nowUs - Math.max(missedUs, changedUs) < FILL_US;
  const mayPass = !followsRise(memory) && nowUs - missedUs < DRAIN_US;
  return values !== undefined && (isFilling || mayPass) ? "rest" : values;
}
