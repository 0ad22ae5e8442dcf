/** Users' requests that the log defers, because they would fail or do harm now and will fit the state shortly. */

import { childOf } from "#foundation/distributed-supervision/index.ts";
import { nextStatus } from "../../agents/core/index.ts";
import type { LifecycleRequest } from "../../agents/requests.ts";
import { memberOf, statusOf, type TeamState } from "../../agents/roster.ts";
import { agentOf, agentsUp, type VariablesState } from "../../variables/index.ts";

/** The agent is still carrying out an earlier request, or the move would cost it its vote. */
export function isPremature(state: TeamState, request: LifecycleRequest): boolean {
  if (request.verb === "add") return false;
  const member = memberOf(state.roster, request.agent);
  if (member === undefined || member.desired === "retired") return false;
  const status = statusOf(state, member);
  if (status === "stopping" || status === "migrating") return nextStatus(member.desired, request.verb).ok;
  return status === "running" && request.verb === "migrate" && wouldForfeitVote(state, request);
}

/** Only the incarnation in the electorate may vote, and a move ends it. */
export function wouldForfeitVote(
  state: VariablesState,
  { agent, node }: { agent: string; node: number },
): boolean {
  const running = agentOf(state, agent);
  if (running?.isUp !== true || running.node === node) return false;
  return state.proposals.some(
    ({ state: stage, electorate, votes }) =>
      stage === "open" &&
      electorate.some((one) => one.agent === agent && one.incarnation === running.incarnation) &&
      !votes.some((vote) => vote.agent === agent),
  );
}

/** A proposal opened now would have an elector that a migration is about to end, or has ended already. */
export function isElectorMoving(state: TeamState): boolean {
  return agentsUp(state).some(({ agent, node }) => {
    const child = childOf(state.placement, agent);
    if (child === undefined || child.spec.home === node) return false;
    return child.status === "moving" || (child.status === "placed" && child.node === child.spec.home);
  });
}
