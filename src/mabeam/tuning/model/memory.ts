/** What a live study keeps across changes of conditions, and what the coordinator tells it. */

import type { Range } from "./control.ts";
import type { Sample, Values } from "./state.ts";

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
  /** The keys of the constraints that the values break. */
  readonly breached?: readonly string[];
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
  /** The objective has moved, and no change explains it. */
  | "level"
  /** The values have begun or ceased to break a constraint, and no change explains it. */
  | "breached"
  | "aged";

/** Values that were in force while the SLOs were met, and that the guard can go back to. */
export type EarlierValues = {
  readonly values: Values;
  /** Their level and its load. The level is null if it is unknown, or if the team has accepted a worse one since. */
  readonly loss: Sample | null;
  readonly load: number | null;
  readonly leftUs: number;
  /** A user or an interest's limit asked for the next values, so those stay if a rise of the load explains a warning. */
  readonly isFirm: boolean;
};

/** A move that did harm. Its values and those beyond them are not tried again under such a load. */
export type Failure = {
  readonly values: Values;
  readonly from: Values;
  readonly load: number | null;
  /**
   * `slow` has only been bad for the objective, and holds under no other load.
   * `rollback` has done harm on all nodes, and outlasts a new level of the objective. `overload` holds for every higher load too.
   * `elsewhere` showed only on other nodes, so it may be a coincidence. `late` was undone by the guard. No short trial would
   * find it, so it rules out every step from `from` towards the values.
   */
  readonly kind: "direct" | "slow" | "rollback" | "overload" | "elsewhere" | "late";
  readonly atUs: number;
};

/** What the coordinator has concluded from the pulses, and a new leader needs to carry on. Rates are per second and node. */
export type Ledger = {
  /** The requests that tuning has saved, less those that its search has cost, with an allowance to begin with. */
  readonly balance: number;
  /** No trial starts until then, because an outage may pass by itself. */
  readonly waitUntilUs: number;
  /** The values under which the last overload began, and the rate at which they answered requests. */
  readonly overload: { readonly values: Values; readonly capacity: number } | null;
  /** The range that ends at the last cure which has added capacity, and the load that it cured. */
  readonly cure: (Range & { readonly load: number }) | null;
};

export type Memory = Ledger & {
  /** The values in force, and since when. */
  readonly values: Values;
  readonly changedUs: number;
  /** They came back by an undo or a rollback. */
  readonly isRestored?: boolean;
  /** Their first level in this epoch. */
  readonly baseline: Sample | null;
  /** The newest estimate of the load. `Study.load` waits for whole windows. */
  readonly load: number | null;
  /** The node-seconds behind `Study.load`. */
  readonly loadSeconds: number;
  /** Each node's part of `Study.load`, and the load before its latest rise. */
  readonly nodeLoads?: NodeLoads;
  readonly rise?: { readonly from: number; readonly atUs: number };
  /** Earlier windows show other conditions, or the effect of a trial on all nodes. */
  readonly quietUs: number;
  /** `followsLoad`: they began with a rise of the load. */
  readonly misses: Misses & { readonly followsLoad: boolean };
  /** The values with which the present miss began, and when. */
  readonly missedWith: Values | null;
  readonly missedUs: number;
  readonly breached: readonly string[];
  /** The values since the last repair, oldest first. */
  readonly earlier: readonly EarlierValues[];
  /** The values that the guard has last undone as a precaution. */
  readonly withdrawn?: Values;
  readonly failures: readonly Failure[];
  /** The last winner of a trial on all nodes. Trials on some nodes had misled the search under that load. */
  readonly clusterWin?: { readonly values: Values; readonly load: number | null; readonly atUs: number };
  /** How long a change was seen to take to show; 0 if that is no longer than `settleMs`. */
  readonly settleUs: number;
  /** The search for a gain pauses until then, because the guard has undone a change. */
  readonly holdUntilUs: number;
};
