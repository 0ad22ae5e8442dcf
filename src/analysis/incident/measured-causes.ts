/** Finds the cause of harm that no action began: a rise of the traffic, or the agents' own trials and changes. */

import { SECOND_US } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { readOwnService } from "#mabeam/platform/index.ts";
import type { TrafficSecond } from "../cluster/traffic.ts";
import type { Run } from "../run/run.ts";
import { changesOf, readLiveTrials, type TimedProposal } from "./decisions.ts";
import { endUsOf, type Harm } from "./harm.ts";
import type { Cause } from "./incident.ts";

/** A change of the rate by this factor is a change of the load. */
const LOAD_FACTOR = 1.5;
/** Queues build up from this share of the capacity on. */
const SATURATION = 0.8;
/** The seconds over which a rate is averaged. */
const RATE_SECONDS = 3;
/** A user's service may have long queues, which hide an overload for a while. */
const BACKLOG_SECONDS = 12;

/** The newest change of the clients' request rate between two times; undefined if all are small, or within the noise of random arrivals. */
export function findLoadChange(
  seconds: readonly TrafficSecond[],
  fromUs: number,
  toUs: number,
  lastSeconds = RATE_SECONDS,
): (Cause & { readonly kind: "load" }) | undefined {
  const rates = seconds.filter((one) => one.sent > 0 && endUsOf(one) > fromUs && endUsOf(one) <= toUs);
  if (rates.length < RATE_SECONDS + lastSeconds) return undefined;
  const meanOf = (some: readonly TrafficSecond[]): number => sumBy(some, ({ sent }) => sent) / some.length;
  const differ = (a: number, b: number): boolean => {
    const [low, high] = [Math.min(a, b), Math.max(a, b)];
    return high >= LOAD_FACTOR * low && high - low > 3 * Math.sqrt(high);
  };
  // A step within the last seconds would make their mean a rate that the clients never sent.
  const isSteady = !rates.slice(-lastSeconds).some(({ sent }) => differ(sent, rates.at(-1)?.sent ?? 0));
  const last = rates.slice(isSteady ? -lastSeconds : -1);
  const to = meanOf(last);
  const earlier = rates.slice(0, -last.length);
  const steps = earlier.flatMap(({ sent }, at) =>
    differ(sent, to) ? { sent, mean: meanOf(earlier.slice(Math.max(0, at + 1 - RATE_SECONDS), at + 1)) } : [],
  );
  const from = steps.findLast(({ mean }) => differ(mean, to))?.mean;
  // A dip or a burst that is too short to move a mean may have come last.
  if (from === undefined || (steps.at(-1)?.sent ?? to) > to !== from > to) return undefined;
  return { kind: "load", fromPerSecond: from, toPerSecond: to };
}

/** Finds a rise of the traffic to near the capacity, if the harm began with one. */
function findOverload(
  { world }: Run,
  harm: Harm,
  seconds: readonly TrafficSecond[],
  proposals: readonly TimedProposal[],
): Cause | undefined {
  const { fromUs } = harm;
  const changeSince = (sinceUs: number) => findLoadChange(seconds, sinceUs, fromUs + SECOND_US, 1);
  // A rise that the agents have answered since is no hidden overload.
  const answeredUs = proposals.findLast(
    ({ source, activeUs = Infinity }) => source === "live" && activeUs < fromUs,
  )?.activeUs;
  const load =
    changeSince(fromUs - 2 * RATE_SECONDS * SECOND_US) ??
    (readOwnService(world.nodes) &&
      changeSince(Math.max(fromUs - BACKLOG_SECONDS * SECOND_US, answeredUs ?? 0)));
  const capacity = seconds.findLast((one) => endUsOf(one) <= fromUs)?.capacity ?? 0;
  const isSaturated = (harm.seconds[0]?.sent ?? 0) >= SATURATION * capacity;
  return load && load.toPerSecond > load.fromPerSecond && isSaturated ? load : undefined;
}

/** The measured cause of a period's beginning, or `unknown`. */
export function explainHarm(
  run: Run,
  harm: Harm,
  seconds: readonly TrafficSecond[],
  proposals: readonly TimedProposal[] = [],
): Cause {
  const spansOnset = (startUs = Infinity, endUs: number | null = null): boolean =>
    startUs < harm.fromUs + SECOND_US && (endUs ?? Infinity) > harm.fromUs;
  const change = proposals.findLast(
    ({ proposal, source, isUsers, activeUs, rolledBackUs }) =>
      source === "live" && !isUsers && proposal.probation === "failed" && spansOnset(activeUs, rolledBackUs),
  );
  // Wide trials, which run several at once, respond to harm and are not its cause.
  const trial = readLiveTrials(run).findLast(
    ({ verdict, isWide, startedUs, endedUs }) =>
      verdict === "harmful" && !isWide && spansOnset(startedUs, endedUs),
  );
  const step = proposals.findLast(
    ({ isTeams, activeUs = Infinity }) =>
      isTeams && activeUs < harm.fromUs && activeUs >= harm.fromUs - RATE_SECONDS * SECOND_US,
  );
  const unknown: Cause = { kind: "unknown", ...(step && { after: changesOf(run, step.proposal) }) };
  return (
    findOverload(run, harm, seconds, proposals) ??
    (change && { kind: "change", changes: changesOf(run, change.proposal) }) ??
    (trial ? { kind: "trial", changes: changesOf(run, trial) } : unknown)
  );
}
