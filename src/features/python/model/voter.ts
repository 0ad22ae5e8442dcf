/** The role by which an agent asks Python for its vote. The policy's state is in the agent, and a restart clears it. */

import { type AgentRole, changesForPolicy, roleState } from "../../../platform/cluster/index.ts";
import type { Decision } from "../../../platform/mabeam/variables/index.ts";
import { callPython } from "./call.ts";
import { NO_STATE } from "./contract.ts";

const POLICY_STATE = roleState<string>("python");

export const voterRole: AgentRole = {
  beforeVote(ctx, agent, { proposal, decision, evaluation }) {
    const ballot = {
      agent: agent.spec.id,
      proposer: proposal.proposer,
      changes: changesForPolicy(ctx, proposal),
      loss:
        evaluation === undefined
          ? null
          : { current: evaluation.currentLoss, proposed: evaluation.proposedLoss, margin: evaluation.margin },
      default_decision: decision,
    };
    const { result, state } = callPython(ctx, agent.spec.id, ballot, POLICY_STATE.live(agent) ?? NO_STATE);
    const vote = result as { readonly decision: Decision; readonly reason?: string };
    return { ...vote, agent: POLICY_STATE.withLive(agent, state) };
  },
};
