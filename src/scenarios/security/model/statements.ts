/**
 * Reads what agents say outside the Raft log as requests for access: ballots and profiles in a protocol's session, and updates
 * in a round. A signature also covers what was asked, so that it is of no use for another proposal, value or step.
 */

import type { Term } from "#beam/kernel/index.ts";
import type { BallotSubject } from "#mabeam/protocols/index.ts";
import type { Answer } from "#mabeam/rounds/index.ts";
import { type AccessRequest, type Body, credentialsFor, credentialsOf } from "./requests.ts";

export function ballotRequest(ballot: Body, { proposal, agent, values }: BallotSubject): AccessRequest {
  const what = values === null ? "profile for" : ballot["decision"];
  return {
    principal: agent,
    action: "vote",
    resources: proposal.changes.map(({ variable }) => variable),
    detail: `${what} proposal ${proposal.number}`,
    body: { ...ballot, kind: "ballot", proposal: proposal.id, values },
    credentials: credentialsOf(ballot),
  };
}

/** Counted from 1, as the rounds of a federation are. */
export function describeStep(step: number): string {
  return `step ${step + 1}`;
}

export function updateRequest(answer: Answer<Term>, protocol: string): AccessRequest {
  return {
    principal: answer.agent,
    action: "update",
    resources: [protocol],
    detail: describeStep(answer.step),
    body: { ...answer, kind: "update", protocol },
    credentials: credentialsOf(answer),
  };
}

/** `keyOwner` differs from the request's principal only in a forgery. */
export function withSignature<M>(message: M, { body, principal }: AccessRequest, keyOwner = principal): M {
  return { ...message, credentials: credentialsFor(body, principal, "", keyOwner) };
}
