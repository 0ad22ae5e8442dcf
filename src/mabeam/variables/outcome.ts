/** The result of applying a command: the next state, the answer to its client, and notices for the local subscribers. */

import type { Result } from "#beam/base/index.ts";
import type { MachineBug } from "./bugs.ts";
import type { ConcludeCommand } from "./command.ts";
import type { Proposal, Vote } from "./proposal.ts";
import type { AgentRecord, Evidence, Variable, VariablesState } from "./replicated-state.ts";
import type { VariableFunctions } from "./variable-spec.ts";

/** `ok` with the proposal's id, if any, or `refused` with a code and a readable message. A refusal changes nothing but the evidence. */
export type Answer =
  readonly ["ok", proposal?: string] | readonly ["refused", code: RefusalCode, message: string];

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
 * A change notification that carries the whole changed record, so a subscriber that applies every notice to its copy has
 * the same state as its local server.
 */
export type Notice = {
  readonly event: NoticeEvent;
  readonly proposal?: Proposal;
  readonly variable?: Variable;
  /** For an activation or rollback: all variables of the proposal. */
  readonly variables?: readonly Variable[];
  readonly agent?: AgentRecord;
  readonly vote?: Vote;
  readonly evidence?: Evidence;
  /** For a `batch`: the notices that it contains, in order, and all agents after the last of them. */
  readonly notices?: readonly Notice[];
  readonly agents?: VariablesState["agents"];
};

export type NoticeEvent =
  | "batch"
  | "declared"
  | "opened"
  | "assessed"
  | "voted"
  | "decided"
  | "activated"
  | "acked"
  | "probation_ended"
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

/** A hook called with each valid conclusion of an open proposal. Returns the conclusion to apply, or a refusal. */
export type ConclusionReview = (
  proposal: Proposal,
  command: ConcludeCommand,
  hasDefect: (id: string) => boolean,
) => Result<ConcludeCommand>;

/** The context in which a command is applied: its log index, the seeded bug, and features' hooks. */
export type Place = {
  readonly index: number;
  readonly seededBug: MachineBug | undefined;
  /** By variable. */
  readonly functions?: ReadonlyMap<string, VariableFunctions> | undefined;
  readonly review?: ConclusionReview | undefined;
  readonly hasDefect?: ((id: string) => boolean) | undefined;
};

export function done(state: VariablesState, notices: readonly Notice[], answer: Answer = ["ok"]): Outcome {
  return { state, answer, notices };
}

/** The outcome of an accepted command that changes nothing, such as a duplicate. */
export function unchanged(state: VariablesState, answer: Answer = ["ok"]): Outcome {
  return { state, answer, notices: [] };
}

export function refuse(state: VariablesState, code: RefusalCode, message: string): Outcome {
  return { state, answer: ["refused", code, message], notices: [] };
}
