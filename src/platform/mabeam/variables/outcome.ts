/** What applying a command gives: the next state, the answer to its client, and notices for the local subscribers. */

import type { Result } from "../../../engine/base/index.ts";
import type { ConcludeCommand } from "./command.ts";
import type { MachineDefect } from "./defects.ts";
import type { Proposal, Vote } from "./proposal.ts";
import type { AgentRecord, Evidence, Variable, VariablesState } from "./replicated-state.ts";
import type { VariableFunctions } from "./variable-spec.ts";

/**
 * `ok` with what came of it, or `refused` with a code for programs and a sentence for people. A refusal changes
 * nothing but the evidence.
 */
export type Answer =
  | readonly ["ok", proposal?: string]
  | readonly ["refused", code: RefusalCode, message: string];

export type RefusalCode =
  | "malformed"
  | "unknown_variable"
  | "unknown_proposal"
  | "invalid_value"
  | "stale_version"
  | "proposal_open"
  | "frozen"
  | "no_electorate"
  | "conflict"
  | "late"
  | "not_elector"
  | "not_permitted"
  | "uncertified";

/**
 * What has changed, with the whole changed record: a subscriber that folds these into a copy has the same state as
 * the server next to it.
 */
export type Notice = {
  readonly event: NoticeEvent;
  readonly proposal?: Proposal;
  readonly variable?: Variable;
  /** Of a proposal that has become, or was taken back by, new versions: all of its variables. */
  readonly variables?: readonly Variable[];
  readonly agent?: AgentRecord;
  readonly vote?: Vote;
  readonly evidence?: Evidence;
  /** Of a `batch`: the notices that it stands for, in order, and all agents after the last of them. */
  readonly notices?: readonly Notice[];
  readonly agents?: VariablesState["agents"];
};

export type NoticeEvent =
  | "batch"
  | "declared"
  | "opened"
  | "voted"
  | "decided"
  | "activated"
  | "acked"
  | "reported"
  | "rolled_back"
  | "frozen"
  | "settled"
  | "closed"
  | "agent_up"
  | "agent_down"
  | "evidence"
  | "electorate_changed";

export type Outcome = {
  readonly state: VariablesState;
  readonly answer: Answer;
  readonly notices: readonly Notice[];
};

/** Sees a valid conclusion of an open proposal. It gives the state and the conclusion to apply, or the reason to refuse it. */
export type ConclusionReview = (
  state: VariablesState,
  proposal: Proposal,
  command: ConcludeCommand,
  hasDefect: (id: string) => boolean,
) => Result<{ readonly state: VariablesState; readonly command: ConcludeCommand }>;

/** Where and under which seeded bug a command is applied. */
export type Place = {
  readonly index: number;
  readonly defect: MachineDefect | undefined;
  /** By variable. */
  readonly functions?: ReadonlyMap<string, VariableFunctions> | undefined;
  readonly review?: ConclusionReview | undefined;
  readonly hasDefect?: ((id: string) => boolean) | undefined;
};

export function done(state: VariablesState, notices: readonly Notice[], answer: Answer = ["ok"]): Outcome {
  return { state, answer, notices };
}

/** An accepted command that changes nothing: a repetition. */
export function unchanged(state: VariablesState, answer: Answer = ["ok"]): Outcome {
  return { state, answer, notices: [] };
}

export function refuse(state: VariablesState, code: RefusalCode, message: string): Outcome {
  return { state, answer: ["refused", code, message], notices: [] };
}
