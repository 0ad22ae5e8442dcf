/** Assigns of the variables and telemetry pages. Conventions: host/assigns/views.ts. */

import type { AlertsAssigns } from "./alerts.ts";
import type { Board } from "./board.ts";

/** Variables: universal variables, their proposals, and how well the agents do. */
export interface VariablesAssigns {
  readonly order: readonly string[];
  /** False if the scenario has no replicated log, and so can never have variables. */
  readonly hasConsensus: boolean;
  readonly variables: Readonly<Record<string, VariableRow>>;
  /** Newest first, at most 30. */
  readonly proposals: readonly ProposalRow[];
  readonly agents: readonly string[];
  /** One point per sample: held-out accuracy (mean, lowest, highest over the agents), 0..1. */
  readonly accuracy: readonly {
    readonly atUs: number;
    readonly mean: number;
    readonly low: number;
    readonly high: number;
  }[];
  /** Where the time axis of the charts ends: the present, rounded up so that it moves ten times a second. */
  readonly endUs: number;
  /** Versions of all variables, each variable's oldest first. */
  readonly history: readonly VersionRow[];
}

export interface VersionRow {
  readonly atUs: number;
  readonly variable: string;
  readonly version: number;
  readonly value: number | string | boolean;
  /** The id of the proposal that created this version, or that it rolls back; null for the start value. */
  readonly proposal: string | null;
  /** Set when it brings an earlier version back. */
  readonly rollback: { readonly to: number; readonly reason: "guard" | "operator" } | null;
  /** The time between the first and the last agent's switch; null before any has switched. */
  readonly skewUs: number | null;
}

export interface VariableRow {
  readonly name: string;
  /** Its name in plain words, if its feature declares one. */
  readonly title?: string | undefined;
  readonly unit?: string | undefined;
  readonly type: "float" | "integer" | "categorical" | "boolean" | "string" | "structured";
  readonly value: number | string | boolean;
  readonly initialValue: number | string | boolean;
  readonly bounds: string;
  readonly hasLogScale?: boolean;
  /** True for a feature's variable, which agents judge by a measure of its own and not by the model's loss. */
  readonly hasOwnMetric?: boolean;
  readonly min: number | null;
  readonly max: number | null;
  readonly choices: readonly string[] | null;
  readonly version: number;
  /** Agents that have applied the newest version, of all agents that are up. */
  readonly applied: number;
  readonly agents: number;
  /** True when an operator allows no new proposals. */
  readonly isFrozen: boolean;
  /** Version that a rollback would bring back; null when there is nothing to take back. */
  readonly rollbackTo: number | null;
}

/** One variable of a proposal. */
export interface ChangeRow {
  readonly title?: string;
  readonly variable: string;
  readonly baseVersion: number;
  readonly from: number | string | boolean;
  readonly to: number | string | boolean;
}

/** The observation window after a guarded change became active. */
export interface WatchRow {
  /** A report counts as a complaint if its loss exceeds the loss before the switch by more than this, in nats. */
  readonly limit: number;
  /** The number of complaining agents that triggers a rollback. */
  readonly complaints: number;
  /** Reports wanted of each agent. */
  readonly reports: number;
  /** Per agent what it has reported so far, in nats: positive is worse. */
  readonly agents: Readonly<Record<string, readonly number[]>>;
}

export interface ProposalRow {
  readonly id: string;
  /** At least one; all of them take effect together. */
  readonly changes: readonly ChangeRow[];
  readonly proposer: string;
  readonly status:
    | "open"
    | "accepted"
    | "active"
    | "settled"
    | "rolled_back"
    | "rejected"
    | "expired"
    | "withdrawn"
    | "stale";
  readonly openedAtUs: number;
  readonly decidedAtUs: number | null;
  readonly accept: number;
  readonly reject: number;
  readonly abstain: number;
  /** Why the change needed no vote, as a sentence; null if it was put to one. */
  readonly withoutVote?: string | null;
  readonly electorate: number;
  /** What decides a vote between interests, once its trial has ended. */
  readonly decidedBy?: "slo" | "harm" | "veto" | "limit" | "protocol";
  /** Per agent: what stage this proposal reached with it. */
  readonly stages: Readonly<Record<string, AgentStage>>;
  readonly event: string | null;
  /** Null if the change has no guard, and before it has become active. */
  readonly watch: WatchRow | null;
  /** The time between the first and the last agent's switch; null before any has switched. */
  readonly skewUs: number | null;
}

export interface AgentStage {
  /** `absent`: it went down before it voted. `unvoted`: the vote closed before its vote was counted. */
  readonly stage: "asked" | "accept" | "reject" | "abstain" | "applied" | "absent" | "unvoted";
  /** Measured change of held-out loss that led to the vote, in loss units; null when it did not measure. */
  readonly score: number | null;
  /** Set for a feature's variable. The score is then a fraction of the current measurement, and still negative if better. */
  readonly metric?: { readonly name: string; readonly isMaximized: boolean };
}

/** Telemetry: metric cards and series, sampled once per virtual second (bounded window). */
export interface TelemetryAssigns {
  /** On the platform, and in a program that has executed a `:telemetry` event. */
  readonly board?: Board;
  /** In display order. Each card is in one of them, and so is each series that the page draws. */
  readonly subsystems: readonly Subsystem[];
  readonly cards: readonly MetricCard[];
  /** Shared time axis of all series, in virtual seconds. */
  readonly timeS: readonly number[];
  readonly series: Readonly<Record<string, MetricSeries>>;
  /** Null if no node has alert rules. */
  readonly alerts: AlertsAssigns | null;
}

export interface Subsystem {
  readonly title: string;
  readonly seriesIds: readonly string[];
  readonly cardIds: readonly string[];
}

export interface MetricCard {
  readonly id: string;
  readonly title: string;
  readonly kind: "counter" | "gauge" | "histogram";
  readonly value: number | null;
  readonly unit: string;
  readonly hint: string;
  readonly quantiles: { readonly p50: number; readonly p90: number; readonly p99: number } | null;
  /** The newest samples, oldest first: the growth per second of a counter, the value of other kinds. */
  readonly trend: readonly (number | null)[];
}

export interface MetricSeries {
  readonly id: string;
  readonly title: string;
  readonly unit: string;
  /** One list per line (label → values aligned with `timeS`; null where there was no sample). */
  readonly lines: Readonly<Record<string, readonly (number | null)[]>>;
  /** Thresholds over time, in the same way. */
  readonly limits?: MetricSeries["lines"];
}
