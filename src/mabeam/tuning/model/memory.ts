/** What a live study keeps across changes of conditions, and what the coordinator tells it. */

import type { Observation, Sample, Values } from "./state.ts";

/** The SLOs that the agreed values miss. */
export type Misses = {
  readonly slos: readonly string[];
  /** Most nodes miss one of them beyond doubt. */
  readonly isSevere: boolean;
};

/** Events per second, by node. */
export type NodeLoads = { readonly [node: string]: number };

/** How the agreed values do now, on the nodes that run on them. */
export type Assessment = {
  /** Of the objective, with the mean of a typical node. Null without enough windows. */
  readonly loss: Sample | null;
  /** How far the values are beyond the constraints and the error budgets. */
  readonly excess: number;
  /** Events per second and node. Null if the study has no measure of its load. */
  readonly load: number | null;
  /** The node-seconds that it was counted over; 0 if it is not to replace the known load. */
  readonly loadSeconds: number;
  readonly nodeLoads?: NodeLoads;
  /** Null if the windows show neither a miss nor that all SLOs are met. */
  readonly misses: Misses | null;
  /** For a regression: the good values that did better. */
  readonly better?: readonly Values[];
};

/** What is new in an assessment. */
export type Development =
  /** Another load, and then its rate once whole windows have measured it. */
  | "load"
  | "load_measured"
  /** Other values have been agreed, or the clock has gone back. */
  | "changed"
  /** The first level of the objective under these values and conditions. */
  | "baseline"
  | "missed"
  /** A miss is no longer severe, though not over. */
  | "eased"
  | "met"
  /** The objective has got worse, and an earlier change may be the cause. */
  | "regressed"
  /** The objective has moved, and no change explains it. */
  | "level"
  /** The wait after a return to good values has ended, with or without a recovery. */
  | "recovered"
  | "not_recovered"
  /** The values have done well for long enough to return to them later. */
  | "proven"
  | "aged";

/** Values that did well for some time. The first are the initial ones, or those that have replaced them in an outage. */
export type GoodValues = {
  readonly values: Values;
  /** Their level and its load; null if it is unknown, or no longer comparable. */
  readonly loss: Sample | null;
  readonly load: number | null;
  /** The SLOs that even they missed. */
  readonly missed: readonly string[];
  /** When other values last replaced them. */
  readonly leftUs: number | null;
};

/** Harm that an earlier change may have caused. */
export type Regression = {
  /** The good values that are yet to be tried, the newest first. */
  readonly targets: readonly Values[];
  /** From the first change after the first target to the harm: the longest that the effect can have taken to show. */
  readonly delayUs: number;
  /** The last change is recent enough to be the likely cause. */
  readonly isRecent: boolean;
  /** How long a trial of a target waits for its effect. */
  readonly patienceUs: number;
  /** The first target is being returned to, and its effect will take time to show. */
  readonly isReturning: boolean;
  /** The objective's level when the harm was noticed. */
  readonly loss: Sample | null;
};

/** A move that did harm. Its values and those beyond them are not tried again under such a load. */
export type Failure = {
  readonly values: Values;
  readonly from: Values;
  readonly load: number | null;
  /**
   * `slow` has only been bad for the objective, and holds under no other load.
   * `rollback` has done harm on all nodes, and outlasts a new level of the objective. `overload` holds for every higher load too.
   * `elsewhere` showed only on other nodes, so it may be a coincidence. `late` took time to show, and no short trial would
   * find it, so it rules out every step from `from` towards the values.
   */
  readonly kind: "direct" | "slow" | "rollback" | "overload" | "elsewhere" | "late";
  /** The SLOs that the values have missed. */
  readonly slos?: readonly string[];
  /** The one of the trial's nodes that had nearly all the bad events. */
  readonly node?: number;
  readonly atUs: number;
};

/** Values that have ended a missed SLO under this load. */
export type Cure = { readonly load: number; readonly values: Values };

/** The values and the evidence with which an earlier load ended. */
export type Visit = {
  readonly load: number;
  readonly values: Values;
  readonly observations: readonly Observation[];
  readonly atUs: number;
};

export type Memory = {
  /** The agreed values, and since when. */
  readonly values: Values;
  readonly changedUs: number;
  /** Their first level in this epoch. */
  readonly baseline: Sample | null;
  /** Their first level of all, with its load. It is kept if the load changes while their harm may still arrive. */
  readonly firstLevel?: { readonly loss: Sample; readonly load: number };
  /** The newest estimate of the load. `Study.load` waits for whole windows. */
  readonly load: number | null;
  /** The node-seconds behind `Study.load`. */
  readonly loadSeconds: number;
  /** Each node's part of `Study.load`, and the load before its latest rise. */
  readonly nodeLoads?: NodeLoads;
  readonly rise?: { readonly from: number; readonly atUs: number };
  /** Earlier windows show other conditions, or the effect of a trial on all nodes. */
  readonly quietUs: number;
  /** `followsLoad`: they began with a rise of the load. `followsChange`: with changed values that had done well at first. */
  readonly misses: Misses & { readonly followsLoad: boolean; readonly followsChange: boolean };
  /** The values with which the present miss began, and when. */
  readonly missedWith: Values | null;
  readonly missedUs: number;
  readonly goods: readonly GoodValues[];
  /** The values before the last change, if they did well for as long as they ran. */
  readonly previous: GoodValues | null;
  readonly regression: Regression | null;
  /** Good values that were tried against the present values under this load, and did not help. */
  readonly unhelpful: readonly Values[];

  readonly failures: readonly Failure[];
  readonly cures: readonly Cure[];
  readonly visits: readonly Visit[];
  /** The last winner of a trial on all nodes. Trials on some nodes had misled the search under that load. */
  readonly clusterWin?: { readonly values: Values; readonly load: number | null; readonly atUs: number };
  /** How long a change was seen to take to show; 0 if that is no longer than `settleMs`. */
  readonly settleUs: number;
  /** The search pauses until then: after a fall of the load, which may return, and after a miss that tuning has caused. */
  readonly holdUntilUs: number;
  readonly holdUs: number;
};
