/** The measurements that travel to the coordinator as messages, and the commands in which it writes them to the log. */

import type { Override } from "#foundation/config/index.ts";
import type { Doubt, Move, Warning } from "./control.ts";
import type { Assessment, Development, Ledger } from "./memory.ts";
import type { Finding, Reading } from "./readings.ts";
import type { Audit, Observation, TrialChange, Values, Versions } from "./state.ts";

/** All that another process needs to repeat a call of `measure`. */
export type Sampling = {
  readonly agent: string;
  readonly agentIndex: number;
  readonly seed: number;
  readonly nowUs: number;
};

/** One comparison of the current and the candidate values. A positive gain is better. */
export type Measurement = {
  readonly baseLoss: number;
  readonly gain: number;
  /** Of `gain`; null for a single noisy sample. */
  readonly variance: number | null;
  readonly samples: number;
  /** No random number went into it. */
  readonly isExact: boolean;
  readonly basis: Versions;
};

export type Report = Measurement & {
  readonly trial: number;
  readonly round: number;
  readonly agent: string;
  readonly sampling?: Sampling;
  readonly audit?: Audit;
  readonly isForged?: true;
};

/** What a node has measured in half a second. Times are by its own clock. */
export type Window = {
  readonly startUs: number;
  readonly endUs: number;
  /** The values that the node ran on at its end, and when each last changed. */
  readonly point: Values;
  readonly changedUs: { readonly [variable: string]: number };
  /** By goal. One without events is absent. */
  readonly values: { readonly [goal: string]: number };
} & Partial<Pick<Reading, "outcomes" | "tails" | "histograms">>;

/** What an agent has seen of a measured variable in one round of its search. */
export type Exploration = {
  readonly study: string;
  readonly epoch: number;
  readonly agent: string;
  readonly reads: readonly string[];
  readonly observations: readonly Observation[];
  /** The current value measures differently than at the agent's last round. */
  readonly isChanged: boolean;
};

export type TrialRequest = {
  readonly by: string;
  readonly changes: readonly TrialChange[];
  /** Null for a candidate of the agent's own search. */
  readonly proposal: string | null;
  /** Candidates to run beside the first, if an SLO is missed. */
  readonly further?: readonly (readonly TrialChange[])[];
  /** The epoch in which the agent chose them. */
  readonly epoch?: number;
  /** The interest that they are tried for. */
  readonly interest?: string;
};

export type TuningCommand =
  | { readonly kind: "lead"; readonly node: number }
  | ({ readonly kind: "request" } & TrialRequest)
  | {
      readonly kind: "reports";
      readonly trial: number;
      readonly round: number;
      readonly reports: readonly Report[];
    }
  | { readonly kind: "explorations"; readonly explorations: readonly Exploration[] }
  | {
      readonly kind: "launch";
      readonly trials: readonly { readonly trial: number; readonly leased: readonly number[] }[];
      readonly before: readonly Reading[];
      /** The end of each node's newest window. */
      readonly nodes: readonly { readonly node: number; readonly lastUs: number }[];
    }
  /** For all live trials that have started. It renews their leases. */
  | { readonly kind: "round"; readonly readings: readonly Reading[] }
  | {
      readonly kind: "assessment";
      readonly study: string;
      readonly epoch: number;
      readonly values: Values;
      readonly development: Development;
      readonly assessment: Assessment;
    }
  /** The controller's next value, in place of this version of its variable. */
  | { readonly kind: "move"; readonly study: string; readonly version: number; readonly move: Move }
  /** The guard rolls the variables back to values that they had before. `from` is what it saw in force. */
  | {
      readonly kind: "undo";
      readonly from: Values;
      readonly values: Values;
      readonly warning: Warning;
      readonly doubt?: Doubt;
      /** The pulses show a rise of the load, which the slower windows may not have noted yet. */
      readonly hasLoadRisen?: boolean;
    }
  /** The guard ends the lease of a trial whose nodes miss an SLO. */
  | { readonly kind: "stop"; readonly trial: number; readonly finding: Finding }
  | { readonly kind: "note"; readonly study: string; readonly fields: Partial<Ledger> }
  /** More agents than can be liars have found their models ruined since this proposal. */
  | { readonly kind: "ruined"; readonly proposal: string }
  /** The interests that are past their limits now. */
  | { readonly kind: "limits"; readonly pastLimit: readonly string[] }
  /** A majority vote between interests has waited for some of its electors. */
  | { readonly kind: "count"; readonly proposal: string }
  | { readonly kind: "give_up"; readonly trial: number }
  | { readonly kind: "configured"; readonly path: string; readonly override: Override };
