/** Settles a change once all agents use it and its probation has passed. */

import { done, type Notice, type Outcome, type Place, unchanged } from "./outcome.ts";
import { moved, type Proposal } from "./proposal.ts";
import {
  type AgentRecord,
  agentsUp,
  findProposal,
  type VariablesState,
  variableOf,
  withProposal,
} from "./replicated-state.ts";

/** Settles every active proposal that is complete. Called after any command that may complete one. */
export function settle(outcome: Outcome, place: Place): Outcome {
  let { state } = outcome;
  const active = state.proposals.filter((proposal) => proposal.state === "active");
  if (active.length === 0) return outcome;
  const up = agentsUp(state);
  if (up.length === 0) return outcome;
  const settled = active
    .filter((proposal) => up.every((agent) => hasReached(agent, proposal)))
    .filter((proposal) => place.seededBug === "guard_ignored" || isWatchOver(state, proposal))
    .map((proposal) => moved(proposal, "settled", place.index));
  if (settled.length === 0) return outcome;
  for (const proposal of settled) state = withProposal(state, proposal);
  const notices = settled.map((proposal): Notice => ({ event: "settled", proposal }));
  return { ...outcome, state, notices: [...outcome.notices, ...notices] };
}

/** A change that has passed settles. One that has failed is rolled back by the leader. */
export function endProbation(
  state: VariablesState,
  id: string,
  result: "passed" | "failed",
  index: number,
): Outcome {
  const watched = findProposal(state, id);
  if (watched?.state !== "active" || watched.probation !== "watching") return unchanged(state);
  const proposal = { ...watched, probation: result };
  const ended = done(withProposal(state, proposal), [{ event: "probation_ended", proposal }]);
  return settle(ended, { index, seededBug: undefined });
}

/** True when the agent has acknowledged all versions of the proposal, or newer ones. */
export function hasReached({ applied }: AgentRecord, { changes }: Proposal): boolean {
  return changes.every(({ variable, version }) => (applied[variable] ?? 0) >= version);
}

/** True without a probation, after one that has passed, and when a newer version has superseded one of the changes. */
function isWatchOver(state: VariablesState, proposal: Proposal): boolean {
  const isPassed = proposal.changes.some(
    ({ variable, version }) => (variableOf(state, variable)?.version ?? 0) > version,
  );
  return isPassed || (proposal.probation ?? "passed") === "passed";
}
