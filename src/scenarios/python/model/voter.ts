/** The role by which an agent asks the user's function for its vote. The policy's state is in the agent, and a restart clears it. */

import { type AgentRole, changesForPolicy, roleState } from "#mabeam/platform/index.ts";
import type { Decision } from "#mabeam/variables/index.ts";
import { callFunction } from "./call.ts";
import type { Language, State } from "./contract.ts";

/** The input of `vote`. */
export type Ballot = {
  readonly agent: string;
  readonly proposer: string;
  readonly changes: ReturnType<typeof changesForPolicy>;
  readonly loss: { readonly current: number; readonly proposed: number; readonly margin: number } | null;
  readonly default_decision: Decision;
};

export function voterRole({ id, noState }: Language): AgentRole {
  const kept = roleState<State>(id);
  return {
    beforeVote(ctx, agent, { proposal, decision, evaluation }) {
      const ballot: Ballot = {
        agent: agent.spec.id,
        proposer: proposal.proposer,
        changes: changesForPolicy(ctx, proposal),
        loss:
          evaluation === undefined
            ? null
            : {
                current: evaluation.currentLoss,
                proposed: evaluation.proposedLoss,
                margin: evaluation.margin,
              },
        default_decision: decision,
      };
      const { result, state } = callFunction(ctx, agent.spec.id, ballot, kept.live(agent) ?? noState);
      const vote = result as { readonly decision: Decision; readonly reason?: string };
      return { ...vote, agent: kept.withLive(agent, state) };
    },
  };
}
