/** The interests that agents speak for, and what the log keeps of them. */

import type { Goal } from "./config.ts";

/** The tag of an operator's commands on interests. */
export const INTERESTS = "tuning_interests";

export interface Interest {
  readonly id: string;
  /** Such as "Fast answers". */
  readonly title: string;
  readonly goal: Goal;
  /** The worst value that it accepts, until an operator changes that. */
  readonly limit: number | null;
  /** Its share of the agents, relative to the other interests'. */
  readonly share: number;
  /** The studies in which its agents search. */
  readonly studies: readonly string[];
  /** It stands for an objective whose feature declares no interests. Without a limit, it accepts no loss. */
  readonly isImplicit: boolean;
  /** The metric's unit, if it is a histogram of durations. */
  readonly unitUs: number | null;
}

/** What a trial has measured of one interest. `gain` is the logarithm of a ratio, and positive is better. */
export type Effect = {
  readonly gain: number;
  readonly error: number | null;
  /** In the metric's unit. */
  readonly current: number;
  readonly candidate: number;
};

/** A change's effect on each interest. An interest without events is absent. */
export type Effects = { readonly [interest: string]: Effect };

/** The sum of the losses that were too small for an interest to vote against, since its reference. */
export type UnnoticedLoss = { readonly loss: number; readonly variance: number };

export type InterestState = {
  /** The agents and the limits that an operator has changed. */
  readonly moved: { readonly [agent: string]: string };
  readonly limits: { readonly [interest: string]: number | null };
  readonly unnoticed: { readonly [interest: string]: UnnoticedLoss };
  /** The interests that the agreed values keep past their limits. */
  readonly pastLimit: readonly string[];
};

export const NO_INTEREST_STATE: InterestState = { moved: {}, limits: {}, unnoticed: {}, pastLimit: [] };

/** What an operator asks of the log. */
export type InterestOrder =
  | { readonly kind: "move"; readonly agent: string; readonly interest: string }
  | { readonly kind: "limit"; readonly interest: string; readonly limit: number | null };

export const INTEREST_BUGS = {
  copiesVerdict: "interests_copy_verdict",
  ignoresLimits: "interests_ignore_limits",
  vetoesRepair: "interests_veto_repair",
  leavesLimitBroken: "interests_leave_limit_broken",
  forgetsReference: "interests_forget_reference",
  goesBack: "interests_go_back",
  ignoresMoves: "interests_ignore_moves",
  keepsOldLimit: "interests_keep_old_limit",
} as const;

export function isSameGoal(a: Goal, b: Goal): boolean {
  return a.key === b.key && a.isMaximized === b.isMaximized;
}
