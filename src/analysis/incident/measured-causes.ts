/** Finds the causes of harm other than actions: a rise of the traffic, and the agents' own trials and changes. */

import { SECOND_US } from "../../engine/base/index.ts";
import { sumBy } from "../../engine/numeric/index.ts";
import { readOwnService } from "../../platform/cluster/index.ts";
import type { TrafficSecond } from "../cluster/traffic.ts";
import type { Run } from "../run/run.ts";
import { changesOf, readLiveTrials, type TimedProposal } from "./decisions.ts";
import { endUsOf, type Harm } from "./harm.ts";
import type { Cause, Suspect } from "./incident.ts";
import { settingsText } from "./words.ts";

export interface MeasuredCauses {
  /** The cause that explains the harm's beginning, or `unknown`. */
  readonly cause: Cause;
  readonly suspects: readonly Suspect[];
}

/** A change of the rate by this factor is a change of the load. */
const LOAD_FACTOR = 1.5;
/** Queues build up from this share of the capacity on. */
const SATURATION = 0.8;
/** The seconds over which a rate is averaged. */
const RATE_SECONDS = 3;
/** A user's service may have long queues, which hide an overload for a while. */
const BACKLOG_SECONDS = 12;

/** The change of the clients' request rate between two times; undefined if it is small, or within the noise of random arrivals. */
export function findLoadChange(
  seconds: readonly TrafficSecond[],
  fromUs: number,
  toUs: number,
  lastSeconds = RATE_SECONDS,
): (Cause & { readonly kind: "load" }) | undefined {
  const rates = seconds.filter((one) => one.sent > 0 && endUsOf(one) > fromUs && endUsOf(one) <= toUs);
  if (rates.length < RATE_SECONDS + lastSeconds) return undefined;
  const meanOf = (some: readonly TrafficSecond[]): number => sumBy(some, ({ sent }) => sent) / some.length;
  const [from, to] = [meanOf(rates.slice(0, RATE_SECONDS)), meanOf(rates.slice(-lastSeconds))];
  const [low, high] = [Math.min(from, to), Math.max(from, to)];
  const isClear = high >= LOAD_FACTOR * low && high - low > 3 * Math.sqrt(high);
  return isClear ? { kind: "load", fromPerSecond: from, toPerSecond: to } : undefined;
}

/** Finds a rise of the traffic to near the capacity, if the harm began with one. */
function findOverload({ world }: Run, harm: Harm, seconds: readonly TrafficSecond[]): Cause | undefined {
  const { fromUs } = harm;
  const changeWithin = (spanS: number) =>
    findLoadChange(seconds, fromUs - spanS * SECOND_US, fromUs + SECOND_US, 1);
  const load =
    changeWithin(2 * RATE_SECONDS) ?? (readOwnService(world.nodes) && changeWithin(BACKLOG_SECONDS));
  const capacity = seconds.findLast((one) => endUsOf(one) <= fromUs)?.capacity ?? 0;
  const isSaturated = (harm.seconds[0]?.sent ?? 0) >= SATURATION * capacity;
  return load && load.toPerSecond > load.fromPerSecond && isSaturated ? load : undefined;
}

interface Known {
  readonly proposals?: readonly TimedProposal[];
  /** Whether an action had just set the traffic or a value. A routine trial at that time is then not a suspect. */
  readonly isJustSet?: boolean;
  /** Whether an action has set the traffic. Its rise is then not a separate cause. */
  readonly isSteady?: boolean;
}

export function explainHarm(
  run: Run,
  harm: Harm,
  seconds: readonly TrafficSecond[],
  { proposals = [], isJustSet = false, isSteady = false }: Known = {},
): MeasuredCauses {
  const load = isSteady ? undefined : findOverload(run, harm, seconds);
  const overlaps = (toUs: number, startUs = Infinity, endUs: number | null = null): boolean =>
    startUs < toUs && (endUs ?? Infinity) > harm.fromUs;
  const onsetUs = harm.fromUs + SECOND_US;
  const undone = proposals.filter(
    ({ proposal, source, isUsers, activeUs, rolledBackUs }) =>
      source === "live" &&
      !isUsers &&
      proposal.probation === "failed" &&
      overlaps(harm.toUs, activeUs, rolledBackUs),
  );
  // A trial can delay answers on its nodes without being judged "harmful". Wide trials (several at once) respond to harm, and are
  // not suspects.
  const mayBeAnyTrial = !isJustSet && load === undefined && harm.seconds[0]?.failed === 0;
  const trials = readLiveTrials(run).filter(
    ({ verdict, isWide, startedUs, endedUs }) =>
      !isWide &&
      (verdict === "harmful" || mayBeAnyTrial) &&
      overlaps(verdict === "harmful" ? harm.toUs : onsetUs, startedUs, endedUs),
  );
  const change = undone.findLast(({ activeUs = Infinity }) => activeUs < onsetUs);
  const trial = trials.findLast(({ verdict, startedUs }) => verdict === "harmful" && startedUs < onsetUs);
  const nouns = [
    ...(load ? ["the rise in traffic"] : []),
    ...undone.map(({ proposal }) => `the change to ${settingsText(changesOf(run, proposal))}`),
    ...(trials.length > 1
      ? [`${trials.length} of the agents' trials`]
      : trials.map((one) => `a trial of ${settingsText(changesOf(run, one))}`)),
  ];
  return {
    cause:
      load ??
      (change && { kind: "change", changes: changesOf(run, change.proposal) }) ??
      (trial ? { kind: "trial", changes: changesOf(run, trial) } : { kind: "unknown" }),
    suspects: nouns.map((noun) => ({ noun })),
  };
}
