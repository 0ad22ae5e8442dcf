/** Measures an incident's impact: what the clients got during it, and the cluster's capacity before it and after the response. */

import { SECOND_US } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import {
  addReasons,
  hasClientsOnNodes,
  measurePeriods,
  readClusterDowntime,
} from "#mabeam/platform/index.ts";
import { readLosses } from "../cluster/losses.ts";
import { failedShareOf } from "../cluster/picture-data.ts";
import type { TrafficSecond } from "../cluster/traffic.ts";
import type { Run } from "../run/run.ts";
import { changesValue } from "./decisions.ts";
import {
  type Clients,
  endUsOf,
  isHarmed,
  isMissed,
  isOver,
  isOverloaded,
  listSeconds,
  MEASURED_AFTER_US,
} from "./harm.ts";
import type { History } from "./history.ts";
import type { Impact } from "./incident.ts";

export interface ImpactSpan {
  readonly atUs: number;
  /** Where its cost is counted from, if that is before `atUs`. */
  readonly costFromUs?: number;
  /** When its result was final; infinite until then. */
  readonly settledUs: number;
  /** Until then its fault stood, so harm after the result still belongs to it. */
  readonly overUs?: number;
  /** Whether the harm of its time is not its own, because it cannot affect clients. */
  readonly isBystander?: boolean;
  /** When a value was changed in response. */
  readonly changedUs?: number | undefined;
  /** Whether the controller has responded. It often prevents harm, and the late answers until then are still the cost. */
  readonly isControlled?: boolean;
}

type Source = Pick<History, "clients" | "proposals"> & Partial<Pick<History, "run" | "moves">>;

export function readImpact(history: Source, span: ImpactSpan): Impact | null {
  const { clients } = history;
  if (clients === undefined) return null;
  const { atUs, costFromUs = atUs, settledUs, overUs = settledUs, isBystander, changedUs = Infinity } = span;
  const during = listSeconds(clients, costFromUs, settledUs);
  const all = listSeconds(clients, costFromUs, Math.max(settledUs, overUs));
  const harmedIn = (seconds: Seconds): Seconds => seconds.filter((one) => isHarmed(clients, one));
  const [harmed, later] = isBystander ? [[], []] : [harmedIn(during), harmedIn(all.slice(during.length))];
  const [last, lastHarmed, lastLater] = [during, harmed, later].map((some) => some.at(-1));
  const newest = lastLater ?? lastHarmed;
  const costedLater = trimToMisses(clients, all).filter((one) => endUsOf(one) > settledUs);
  const lastCosted = costedLater.findLast((one) => one.failed > 0 || isMissed(clients, one));
  // A second's figures outlast a cure that came within it, and a rewind should show this incident uncured.
  const shown =
    [harmed.filter((one) => endUsOf(one) <= changedUs), harmed].find(({ length }) => length > 0) ?? later;
  const [worst] = shown.toSorted((a, b) => b.failed - a.failed || (b.p95Ms ?? 0) - (a.p95Ms ?? 0));
  const latenciesMs = harmed.flatMap(({ p95Ms }) => p95Ms ?? []);
  const { errorBudget = 0 } = clients;
  const isFailing = newest !== undefined && failedShareOf(newest) > errorBudget;
  const isHarmedNow = newest !== undefined && newest === clients.seconds.at(-1);
  const unserved =
    history.run && !isBystander && measureUnserved(history.run, atUs, Math.max(settledUs, overUs));
  const [commonest] = (isBystander ? [] : [...during, ...later])
    .map(({ reasons = [] }) => reasons)
    .reduce(addReasons, []);
  return {
    ...(commonest && { failureReason: commonest[0] }),
    isMeasured: last !== undefined,
    // Failures count also within the error budget, but a few late answers are normal.
    failed: isBystander ? 0 : countCost(during).failed,
    late: lastHarmed || span.isControlled ? countCost(trimToMisses(clients, during)).late : 0,
    harmedSeconds: harmed.length,
    ...(lastLater && {
      later: { ...countCost(costedLater), lastUs: endUsOf(lastCosted ?? lastLater) },
    }),
    harmEndUs: lastHarmed && isOver(clients, { toUs: endUsOf(lastHarmed) }) ? endUsOf(lastHarmed) : null,
    harmNow: isHarmedNow ? (isFailing ? "failures" : "lateness") : null,
    ...(isHarmedNow && history.run && isCalmAfter(history.run, newest) && { calmSinceS: newest.atS }),
    isOverloaded: !isBystander && settledUs === Infinity && last !== undefined && isOverloaded(last),
    worstP95Ms: latenciesMs.length === 0 ? null : Math.max(...latenciesMs),
    ...readCapacities(clients, history, span),
    ...(errorBudget > 0 && all.some(({ failed }) => failed > 0) && { usesErrorBudget: true }),
    isSilent: last?.sent === 0,
    ...(unserved && { unserved }),
    worstUs: worst ? endUsOf(worst) : null,
  };
}

type Seconds = readonly TrafficSecond[];

/** Timeouts come in bursts, so a shorter time proves nothing. Nor does one in which fewer late or failed requests were to be expected. */
const CALM = { us: 250_000, expected: 3 } as const;

/** Whether the clients have been served well for long enough since the end of the newest whole second. */
function isCalmAfter({ world, samples }: Run, second: TrafficSecond): boolean {
  const sinceUs = world.nowUs - endUsOf(second);
  if (sinceUs < CALM.us || ((second.failed + second.late) * sinceUs) / SECOND_US < CALM.expected)
    return false;
  const before = samples.at(-1)?.losses;
  const now = readLosses(world);
  // Without any new outcome, the requests may all be stuck.
  return before !== undefined && now?.lost === before.lost && now.events > before.events;
}

/** The seconds from the first miss to the last, and one on each side, because harm begins and ends within a second. */
function trimToMisses(clients: Clients, seconds: Seconds): Seconds {
  const misses = seconds.map((one) => isMissed(clients, one));
  const first = misses.indexOf(true);
  return first < 0 ? [] : seconds.slice(Math.max(0, first - 1), misses.lastIndexOf(true) + 2);
}

export function countCost(seconds: Seconds): Pick<Impact, "failed" | "late"> {
  return {
    failed: sumBy(seconds, ({ failed }) => failed),
    late: sumBy(seconds, ({ late }) => late),
  };
}

/** A user's gauge of the capacity can be wrong. It is not told if the clients got over this many times as many answers. */
const ANSWERS_PER_CAPACITY_MAX = 2;
/** One second proves nothing: a trial may have raised the capacity, and ended before the gauge was read. */
const DISPROVING_SECONDS = 3;

function readCapacities(
  { seconds }: Clients,
  { proposals, moves = [] }: Source,
  { atUs, changedUs = Infinity }: ImpactSpan,
): Pick<Impact, "capacityBefore" | "capacityAfter" | "isBeyondCapacity"> {
  // A training setting has no effect on the capacity.
  const changesUs = proposals
    .filter(({ source, isTeams }) => source === "live" || isTeams)
    .flatMap((one) => [
      ...(changesValue(one) && one.activeUs !== undefined ? [one.activeUs] : []),
      ...one.rollbacks.map((rollback) => rollback.atUs),
    ])
    .concat(moves.map((move) => move.atUs))
    .sort((a, b) => a - b);
  // A figure from before a change belongs to an earlier value.
  const measuredBetween = (fromUs: number, toUs: number): readonly number[] =>
    seconds.flatMap((one) =>
      endUsOf(one) >= fromUs + MEASURED_AFTER_US && endUsOf(one) <= toUs ? (one.agreedCapacity ?? []) : [],
    );
  const stated = measuredBetween(changesUs.findLast((us) => us < atUs) ?? -Infinity, atUs).at(-1);
  const next = seconds.filter((one) => endUsOf(one) >= atUs + SECOND_US).slice(0, DISPROVING_SECONDS);
  const beyond = next.filter(
    ({ succeeded, capacity }) =>
      succeeded > ANSWERS_PER_CAPACITY_MAX * Math.max(stated ?? 0, capacity ?? Infinity),
  );
  const before = beyond.length === DISPROVING_SECONDS ? undefined : stated;
  const [after] = measuredBetween(changedUs, changesUs.find((us) => us > changedUs) ?? Infinity);
  const first = seconds.find((one) => endUsOf(one) >= atUs + SECOND_US / 2);
  // A surge may begin too late in `first` to show there.
  const [whole] = next;
  return {
    capacityBefore: before ?? null,
    capacityAfter: changesUs.includes(changedUs) ? (after ?? null) : null,
    isBeyondCapacity: Math.max(first?.sent ?? 0, whole?.sent ?? 0) > (before ?? Infinity),
  };
}

// Measures how long a user's service was down together with its clients, which run on its nodes and so could count no failure.

/** The time between `fromUs` and `toUs` in which every node was down or paused. Undefined if there is none, or the clients run outside. */
function measureUnserved({ world }: Run, fromUs: number, toUs: number): Impact["unserved"] {
  if (!hasClientsOnNodes(world.nodes)) return undefined;
  const downtime = readClusterDowntime(world.nodes);
  const us = measurePeriods(downtime, { fromUs, toUs: Math.min(toUs, world.nowUs) });
  return us > 0 ? { us, isDown: toUs >= world.nowUs && downtime.at(-1)?.toUs === Infinity } : undefined;
}
