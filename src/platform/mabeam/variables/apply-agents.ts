/**
 * Applying `agent_up` and `agent_down`: who may vote on the next proposal. Open proposals keep the electorate they
 * were opened with.
 */

import type { AgentDownCommand, AgentUpCommand } from "./command.ts";
import { done, type Outcome, type Place, refuse, unchanged } from "./outcome.ts";
import {
  type AgentRecord,
  agentOf,
  agentsUp,
  type VariablesState,
  withAgent,
  withProposal,
} from "./replicated-state.ts";
import { settle } from "./settle.ts";

/** The agent runs as this incarnation. An earlier incarnation cannot come back. */
export function applyAgentUp(state: VariablesState, command: AgentUpCommand, place: Place): Outcome {
  const { agent, incarnation, weight, node } = command;
  const known = agentOf(state, agent);
  if (known !== undefined && known.incarnation > incarnation) {
    return refuse(state, "stale_version", `${agent} runs as incarnation ${known.incarnation} already`);
  }
  const isSame =
    known?.isUp === true &&
    known.incarnation === incarnation &&
    known.weight === weight &&
    known.node === node;
  if (isSame) return unchanged(state);
  // Acknowledgements carry over only within the same incarnation.
  const applied = known?.incarnation === incarnation ? known.applied : {};
  const record: AgentRecord = { agent, incarnation, weight, node, isUp: true, index: place.index, applied };
  return entered(state, record, place);
}

/** Marks the agent as down. A report about an earlier incarnation is ignored. */
export function applyAgentDown(state: VariablesState, command: AgentDownCommand, place: Place): Outcome {
  const known = agentOf(state, command.agent);
  if (known === undefined || known.incarnation !== command.incarnation || !known.isUp)
    return unchanged(state);
  return entered(state, { ...known, isUp: false, index: place.index }, place);
}

function entered(state: VariablesState, agent: AgentRecord, place: Place): Outcome {
  const next = withAgent(state, agent);
  const event = agent.isUp ? "agent_up" : "agent_down";
  const outcome = settle(done(next, [{ event, agent }]), place);
  return place.seededBug === "electorate_not_frozen" ? thawed(outcome) : outcome;
}

/** A seeded bug: replaces the frozen electorate of open proposals with the agents that are up now. */
function thawed(outcome: Outcome): Outcome {
  let { state } = outcome;
  const electorate = agentsUp(state).map(({ agent, incarnation, weight, node }) => ({
    agent,
    incarnation,
    weight,
    node,
  }));
  const open = state.proposals.filter((proposal) => proposal.state === "open");
  const notices = open.map((proposal) => ({
    event: "electorate_changed" as const,
    proposal: { ...proposal, electorate },
  }));
  for (const { proposal } of notices) state = withProposal(state, proposal);
  return { ...outcome, state, notices: [...outcome.notices, ...notices] };
}
