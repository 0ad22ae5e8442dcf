/** Each agent's status and metrics. */

import type { Node } from "#beam/kernel/index.ts";
import type { AgentState } from "../../agents/agent-state.ts";
import type { AgentStatus } from "../../agents/core/index.ts";
import { statusOf } from "../../agents/roster.ts";
import type { VariableValue } from "../../variables/index.ts";
import { readVotes, type VoteReading } from "./proposals.ts";
import { readAgentStates, readTeam } from "./team.ts";

export interface AgentReading {
  readonly agent: string;
  /** Every count of running agents is a count of this. `paused`: it would run, but its node is frozen. */
  readonly status: AgentStatus | "paused";
  /** Index of the node it is placed on; its home while it is stopped. */
  readonly node: number;
  readonly home: number;
  /** As a target for actions, such as `<n3.17>`; null without a process. */
  readonly pid: string | null;
  /** Nodes that still run a stale copy because they do not know yet that the agent was moved. */
  readonly staleCopies: readonly number[];
  readonly isTraining: boolean;
  /** On the validation set, from 0 to 1; null without a process. */
  readonly accuracy: number | null;
  readonly controlAccuracy: number | null;
  /** Cross-entropy in nats. */
  readonly validationLoss: number | null;
  readonly trainingLoss: number | null;
  readonly tasks: number;
  readonly examples: number;
  /** Starts from a checkpoint: after a crash, a stop or a move. */
  readonly restarts: number;
  readonly applied: {
    readonly [variable: string]: { readonly value: VariableValue; readonly version: number };
  };
  /** On the newest proposal that was put to the vote; null if the agent has no say in it. */
  readonly vote: VoteReading | null;
}

/** All agents in the order in which they were added, without those that have retired. */
export function readAgents(nodes: readonly Node[]): readonly AgentReading[] {
  const team = readTeam(nodes);
  const states = readAgentStates(nodes, team);
  const places = new Map(team.placement.children.map(({ id, node }) => [id, node]));
  const proposal = team.proposals.findLast(({ electorate }) => electorate.length > 0);
  const votes = proposal === undefined ? [] : readVotes(nodes, proposal, states);
  return team.roster.flatMap((member): AgentReading[] => {
    const { agent, home } = member;
    const agreed = statusOf(team, member);
    if (agreed === "retired") return [];
    const placed = places.get(agent) ?? null;
    const node = placed ?? home;
    const state = states.get(agent);
    const pid = placed !== null && nodes[node]?.up === true ? nodes[node].names.get(agent) : undefined;
    return [
      {
        agent,
        status: statusOn(nodes[node], agreed, state),
        node,
        home,
        pid: pid?.toString() ?? null,
        staleCopies: nodes
          .filter((one) => one.index !== placed && one.up && one.names.has(agent))
          .map(({ index }) => index),
        ...metricsOf(state),
        vote: votes.find((vote) => vote.agent === agent) ?? null,
      },
    ];
  });
}

/** The log's status, corrected by what only the node knows. */
function statusOn(
  node: Node | undefined,
  agreed: AgentStatus,
  state: AgentState | undefined,
): AgentReading["status"] {
  if (agreed !== "running" && agreed !== "suspended") return agreed;
  if (node?.up !== true) return "failed";
  if (node.paused && agreed === "running") return "paused";
  return state === undefined ? "starting" : agreed;
}

function metricsOf(state: AgentState | undefined) {
  const learnt = state?.learnt;
  const applied = Object.values(learnt?.applied ?? {});
  return {
    isTraining: state !== undefined && state.training !== null,
    accuracy: learnt?.lastAccuracy ?? null,
    controlAccuracy: learnt?.controlAccuracy ?? null,
    validationLoss: learnt?.validationLoss ?? null,
    trainingLoss: learnt?.lastLoss ?? null,
    tasks: learnt?.tasks ?? 0,
    examples: learnt?.examples ?? 0,
    restarts: learnt?.restarts ?? 0,
    applied: Object.fromEntries(
      applied.map(({ variable, value, version }) => [variable, { value, version }]),
    ),
  };
}
