/**
 * A copy of the replicated state kept up to date from notices, as every subscriber of a consensus server has one.
 *
 * Invariant: after the notices of an entry were folded in, the copy equals the server's state in everything but evidence
 * older than the copy.
 */

import type { Notice } from "./outcome.ts";
import {
  findProposal,
  type VariablesState,
  withAgent,
  withEvidence,
  withProposal,
  withVariable,
} from "./replicated-state.ts";

/** Every node folds the same notice into what is usually the same copy, so they share the result. */
const folded = new WeakMap<Notice, readonly [before: VariablesState, after: VariablesState]>();

export function foldNotice(state: VariablesState, notice: Notice): VariablesState {
  const known = folded.get(notice);
  if (known?.[0] === state) return known[1];
  const next = fold(state, notice);
  folded.set(notice, [state, next]);
  return next;
}

function fold(state: VariablesState, notice: Notice): VariablesState {
  const { proposal, variable, variables = [], agent, evidence } = notice;
  let next = notice.agents === undefined ? state : { ...state, agents: notice.agents };
  for (const { agent: _, ...rest } of notice.notices ?? []) next = fold(next, rest);
  if (variable !== undefined) next = withVariable(next, variable);
  for (const changed of variables) next = withVariable(next, changed);
  if (proposal !== undefined) {
    const isNew = findProposal(next, proposal.id) === undefined;
    next = withProposal(next, proposal);
    if (isNew) next = { ...next, opened: proposal.number };
  }
  if (agent !== undefined) next = withAgent(next, agent);
  return evidence === undefined ? next : withEvidence(next, evidence);
}
