/**
 * A proposal to change one variable or several at once, from Open to its end.
 *
 *   open ──accepted──▶ active ──▶ settled
 *    ├──▶ rejected        └─────▶ rolled_back   (by a newer version with the earlier value)
 *    ├──▶ expired
 *    ├──▶ withdrawn      accepted ──▶ stale     (a base version has passed)
 *    └──▶ stale
 *
 * Invariants
 * - All of its changes become versions at one log index, or none does.
 * - Terminal states never change; every change of state names the log index that caused it.
 * - The electorate is frozen at Open and never changes; an agent votes as the incarnation that was frozen.
 */

import type { Term } from "#beam/kernel/index.ts";
import type { Stakes } from "./stakes.ts";
import type { VariableValue } from "./variable-spec.ts";
import type { Decision, Elector, RuleName } from "./voting-rule.ts";

export type ProposalState =
  "open" | "accepted" | "active" | "settled" | "rolled_back" | "rejected" | "expired" | "withdrawn" | "stale";

/** A counted vote. `score` is a fixed-point number: the loss saved in millionths of a nat, positive is better. */
export type Vote = {
  readonly agent: string;
  readonly incarnation: number;
  readonly decision: Decision;
  readonly score: number;
  readonly reason: string;
  /** Log index of the vote. */
  readonly index: number;
};

/** An agent has switched to the version. */
export type Ack = { readonly agent: string; readonly incarnation: number; readonly index: number };

/** A proposal's change to one variable. */
export type Change = {
  readonly variable: string;
  readonly baseVersion: number;
  readonly baseValue: VariableValue;
  readonly value: VariableValue;
  /** What the proposer asked for, where a protocol has amended it. */
  readonly proposedValue?: VariableValue;
  /** Version it became; 0 while the proposal is not active. */
  readonly version: number;
};

export type Proposal = {
  /** Session and sequence of the command that opened it. */
  readonly id: string;
  /** A display number, from 1 in log order. */
  readonly number: number;
  /** At least one, each for a different variable. */
  readonly changes: readonly Change[];
  readonly rule: RuleName;
  /** The protocol that decides it in place of `rule`, and how it came to its verdict. */
  readonly protocol?: string;
  readonly result?: Term;
  /** Present if the change settles only after it has been watched. One that fails is rolled back. */
  readonly probation?: Probation;
  /** Present if a user has made the change without a vote. */
  readonly isForced?: true;
  /** Present if its electors speak for different interests. Every ballot is then collected, and the values are not amended. */
  readonly hasInterests?: true;
  /** Present if a controller had its value in force when it was opened, so that it needs neither a trial nor a probation. */
  readonly isInForce?: true;
  /** With interests, once its trial has ended, or from the start if it needs none. */
  readonly stakes?: Stakes;
  /** How many ticks of a leader it may stay open. */
  readonly deadlineTicks: number;
  readonly proposer: string;
  readonly session: string;
  readonly electorate: readonly Elector[];
  readonly votes: readonly Vote[];
  readonly acks: readonly Ack[];
  readonly state: ProposalState;
  /** Every state it has been in, with the index that led there; the first is Open. */
  readonly transitions: readonly { readonly state: ProposalState; readonly index: number }[];
};

export type Probation = "watching" | "passed" | "failed";

const TERMINAL: readonly ProposalState[] = [
  "settled",
  "rolled_back",
  "rejected",
  "expired",
  "withdrawn",
  "stale",
];

/** True when nothing can change the proposal any more. */
export function isTerminal(state: ProposalState): boolean {
  return TERMINAL.includes(state);
}

/** True while the proposal can still become a version, which blocks other proposals on its variables. */
export function isUndecidedOrPending(state: ProposalState): boolean {
  return state === "open" || state === "accepted";
}

/** The proposal in its next state. */
export function moved(proposal: Proposal, state: ProposalState, index: number): Proposal {
  return { ...proposal, state, transitions: [...proposal.transitions, { state, index }] };
}

/** The proposal's change to this variable, if any. */
export function changeOf(proposal: Pick<Proposal, "changes">, variable: string): Change | undefined {
  return proposal.changes.find((change) => change.variable === variable);
}
