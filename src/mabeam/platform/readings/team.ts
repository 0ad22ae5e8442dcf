/** What all readers start from: the replicated state, and the states of named servers. Reading never changes a run. */

import type { Node } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import { NO_PLACEMENTS } from "#foundation/distributed-supervision/index.ts";
import type { AgentState } from "../../agents/agent-state.ts";
import type { TeamState } from "../../agents/roster.ts";
import { readVariables } from "../../variables/index.ts";

/** As the most advanced Raft server has it; empty while none is running. */
export function readTeam(nodes: readonly Node[]): TeamState {
  return { roster: [], refused: [], placement: NO_PLACEMENTS, ...readVariables(nodes) };
}

/** Undefined while the node is down, or the server is not running or still starting. */
export function readServerState<S>(node: Node | undefined, name: string): S | undefined {
  const pid = node?.up === true ? node.names.get(name) : undefined;
  const process = pid && node?.find(pid);
  return process && (serverStateOf(process)?.state as S | undefined);
}

/** The states of the agents that are running where the log has placed them, by name. Stale copies are left out. */
export function readAgentStates(
  nodes: readonly Node[],
  team = readTeam(nodes),
): ReadonlyMap<string, AgentState> {
  const states = new Map<string, AgentState>();
  for (const { id, node } of team.placement.children) {
    const state = node === null ? undefined : readServerState<AgentState>(nodes[node], id);
    if (state !== undefined) states.set(id, state);
  }
  return states;
}
