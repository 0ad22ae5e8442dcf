/** The evidence of a live trial: each node's windows in order, before, during and after the trial. */

import type { Values, Verdict } from "./state.ts";

/** Events that count towards a service-level objective (SLO). */
export type Outcomes = { readonly good: number; readonly bad: number };

/** A service-level objective as the loop knows it. */
export interface Slo {
  readonly id: string;
  readonly title: string;
  /** The share of bad events that it allows. */
  readonly budget: number;
  /** It judges a model. It guards every change, but a miss is no reason to change a live variable. */
  readonly judgesModel: boolean;
}

/** The slow end of the durations in one window. */
export type Tail = {
  readonly count: number;
  /** Those that took several times as long as the median. */
  readonly slow: number;
  readonly longestUs: number;
};

/** A sparse histogram on a logarithmic scale: the buckets in use, ascending, and the number of events in each. */
export type LogHistogram = { readonly buckets: readonly number[]; readonly counts: readonly number[] };

/** What one node has measured in one window. */
export type Reading = {
  readonly node: number;
  /** By the node's own clock. */
  readonly endUs: number;
  /** The values that the node ran on at the window's end. */
  readonly point: Values;
  /** How long it had run on them at the window's start; negative if they changed within the window. */
  readonly ageUs: number;
  /** By goal. One without events is absent. */
  readonly values: { readonly [goal: string]: number };
  /** By SLO. */
  readonly outcomes: { readonly [slo: string]: Outcomes };
  /** By goal, for objectives that are durations. */
  readonly tails: { readonly [goal: string]: Tail };
  /** By goal, for quantiles. */
  readonly histograms?: { readonly [goal: string]: LogHistogram };
};

/** What the tests of SLOs need of a reading or a pulse. */
export type Counted = Pick<Reading, "node" | "outcomes">;

/** Half a second of a trial. A probation has all nodes on the `trial` side. */
export type Round = { readonly trial: readonly Reading[]; readonly control: readonly Reading[] };

/** What has decided a trial, if that was not the direct effect on its objective or on a constraint. */
export type Finding =
  /** The shares of bad events with the old and with the new values. `isElsewhere`: on the nodes outside the trial. */
  | {
      readonly kind: "slo";
      readonly slo: string;
      readonly old: number;
      readonly next: number;
      readonly isElsewhere: boolean;
    }
  /** The effect on the other nodes, without which the verdict would have been another. */
  | { readonly kind: "spillover" }
  /** The share by which fewer requests ended than with the old values. */
  | { readonly kind: "unfinished"; readonly share: number }
  /** The nodes were as slow after their return to the old values, so the trial had only measured a warm-up. */
  | { readonly kind: "warm_up" }
  /** Its nodes did better than the others, but stayed in the outage. They may only have taken more of a shared resource. */
  | { readonly kind: "local_gain" }
  /** The outage eased while all nodes ran these values, which may have been a coincidence. */
  | { readonly kind: "unconfirmed" }
  /** Its nodes recovered, and stayed well after their return to the old values. */
  | { readonly kind: "recovered_anyway" };

/**
 * What values have done for the whole cluster in an outage. `relief` is the share of the excess over the error budgets that
 * they have removed, and `gain` the logarithm of the ratio in the objective.
 */
export type ClusterEffect = { readonly relief: number; readonly gain: number };

/** Why a lease has ended before the trial's verdict. */
export type Stop = {
  /** The verdict, if the windows after the lease bear it out. */
  readonly verdict: Verdict;
  readonly decidedBy?: string;
  readonly finding?: Finding;
  /** How long the candidate was seen to take to show. */
  readonly settleUs?: number;
};

/** The measurements from before, during and after a trial's lease. Only a running trial has them. */
export type TrialReadings = {
  readonly before: readonly Reading[];
  readonly during: readonly Round[];
  /** Null while the lease lasts. */
  readonly stop: Stop | null;
  readonly after: readonly Round[];
  /** When the last round with requests came. */
  readonly measuredUs: number;
};
