/** The commands of the replicated state machine, as stored in the log. `parse-command.ts` parses them from any term. */

import type { Term } from "#beam/kernel/index.ts";
import type { Decision, RuleName } from "./voting-rule.ts";

/** Makes a variable known; version 1 is its initial value. Declaring it again the same way changes nothing. */
export type DeclareCommand = { readonly kind: "declare"; readonly spec: Term };

/** A requested change of one variable: the version that it is based on, and the new value. */
export type WantedChange = {
  readonly variable: string;
  readonly baseVersion: number;
  readonly value: Term;
};
export type OpenCommand = {
  readonly kind: "open";
  /** The session and sequence number, joined into one string. */
  readonly id: string;
  readonly changes: readonly WantedChange[];
  readonly rule: RuleName;
  /** The protocol that decides it in place of `rule`; see `ConcludeCommand`. */
  readonly protocol?: string;
  readonly deadlineTicks: number;
  readonly proposer: string;
  readonly session: string;
  /** A user's change that takes effect without a vote. */
  readonly isForced?: boolean;
  /** The change settles only when `endProbation` has passed it. */
  readonly hasProbation?: boolean;
  /** Its electors speak for different interests. */
  readonly hasInterests?: boolean;
  /** A controller has its value in force already. */
  readonly isInForce?: boolean;
};
export type VoteCommand = {
  readonly kind: "vote";
  readonly proposal: string;
  readonly agent: string;
  readonly incarnation: number;
  readonly decision: Decision;
  readonly score: number;
  readonly reason: string;
};
/** The outcome of a protocol session: all its votes at once, and the values that they were cast on. */
export type ConcludeCommand = {
  readonly kind: "conclude";
  readonly proposal: string;
  readonly verdict: "accepted" | "rejected";
  /** One for each change of the proposal. */
  readonly values: readonly Term[];
  readonly votes: readonly Omit<VoteCommand, "kind" | "proposal">[];
  /** How the protocol came to its verdict. The machine only keeps it. */
  readonly result: Term;
};
/** Proposed by the leader of `term` when the deadline has passed. */
export type ExpireCommand = { readonly kind: "expire"; readonly proposal: string; readonly term: number };
export type WithdrawCommand = {
  readonly kind: "withdraw";
  readonly proposal: string;
  readonly session: string;
};
/** Makes an accepted proposal the next version of its variables; agents switch at `tick`, or at once when it is 0. */
export type ActivateCommand = { readonly kind: "activate"; readonly proposal: string; readonly tick: number };
/** The agent uses these versions now. */
export type AckCommand = {
  readonly kind: "ack";
  readonly agent: string;
  readonly incarnation: number;
  readonly versions: { readonly [variable: string]: number };
};
/** Reverts a proposal: the earlier values become the next versions. */
export type RollbackCommand = {
  readonly kind: "rollback";
  readonly proposal: string;
  /** `guard`: its probation has failed. */
  readonly reason: "guard" | "operator";
  readonly tick: number;
};
/** An operator blocks or unblocks new proposals on a variable. */
export type FreezeCommand = {
  readonly kind: "freeze";
  readonly variable: string;
  readonly isFrozen: boolean;
};
export type AgentUpCommand = {
  readonly kind: "agent_up";
  readonly agent: string;
  readonly incarnation: number;
  readonly weight: number;
  readonly node: number;
};
export type AgentDownCommand = {
  readonly kind: "agent_down";
  readonly agent: string;
  readonly incarnation: number;
};

/** Several commands in one log entry, applied in order. Each is validated by itself, and a refusal affects no other. */
export type BatchCommand = { readonly kind: "batch"; readonly commands: readonly Term[] };

export type VariablesCommand =
  | BatchCommand
  | DeclareCommand
  | OpenCommand
  | VoteCommand
  | ConcludeCommand
  | ExpireCommand
  | WithdrawCommand
  | ActivateCommand
  | AckCommand
  | RollbackCommand
  | FreezeCommand
  | AgentUpCommand
  | AgentDownCommand;
