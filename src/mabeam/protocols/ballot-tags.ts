/**
 * Authenticators on ballots. As in `../pbft`, a tag stands for a signature: no code makes one in a name whose key it would
 * not have. It covers the proposal, its values and its electorate, so a ballot is of no use in another vote.
 */

import { digestOf } from "../pbft/index.ts";
import type { Proposal } from "../variables/index.ts";
import { type Ballot, type Values, valuesOf } from "./messages.ts";

type Judged = Pick<Ballot, "agent" | "decision" | "score" | "reason">;

/** A ballot as the replicas get it. `detail` is a digest of its score and reason. */
export type Entry = Pick<Ballot, "agent" | "decision"> & { readonly detail: string };
export type TaggedEntry = Entry & { readonly tag: string };

export function entryOf({ agent, decision, score, reason }: Judged): Entry {
  return { agent, decision, detail: digestOf([score, reason]) };
}

/** A digest of what is being decided, and by whom. */
export function subjectOf(proposal: Proposal, values: Values = valuesOf(proposal)): string {
  return digestOf([proposal.id, values, proposal.electorate]);
}

/** `signer` differs from the ballot's agent only in a forgery. */
export function tagOf(subject: string, { agent, decision, detail }: Entry, signer: string = agent): string {
  return digestOf([signer, subject, agent, decision, detail]);
}
