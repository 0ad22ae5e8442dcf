/** Where the agents run: every instance, including stale copies, and the agents that have none. */

import type { Node } from "../../../engine/kernel/index.ts";
import type { AgentState } from "../model/agent-state.ts";
import { readAgents } from "./agents.ts";
import { readServerState } from "./team.ts";

export interface AgentInstance {
  readonly agent: string;
  readonly node: number;
  readonly pid: string;
  /**
   * `stale`: the log has placed the agent elsewhere, and this node does not know yet. The copy still trains, but it is
   * fenced: it cannot vote or overwrite a checkpoint.
   */
  readonly state: "running" | "suspended" | "stale";
  /** The node that it prefers, and returns to after a failover. */
  readonly home: number;
  readonly accuracy: number | null;
}

export interface PlacementReading {
  /** By agent, its current instance first. */
  readonly instances: readonly AgentInstance[];
  /** Agents that should run and have no current instance, with the node that the log still has them on. */
  readonly waiting: readonly { readonly agent: string; readonly node: number }[];
  /** Instances that are `running`. */
  readonly running: number;
  /** Instances that are `stale`. */
  readonly stale: number;
  /** All agents that have not retired. */
  readonly agents: number;
}

export function readPlacement(nodes: readonly Node[]): PlacementReading {
  const agents = readAgents(nodes);
  const instances = agents.flatMap(({ agent, node: placed, home, staleCopies, status }) =>
    [placed, ...staleCopies].flatMap((node): AgentInstance[] => {
      const state = readServerState<AgentState>(nodes[node], agent);
      if (state === undefined) return [];
      const isStale = node !== placed || status === "stopped";
      const pid = String(nodes[node]?.names.get(agent));
      const kind = isStale ? "stale" : state.isSuspended ? "suspended" : "running";
      return [{ agent, node, pid, state: kind, home, accuracy: state.learnt.lastAccuracy }];
    }),
  );
  const current = new Set(instances.filter(({ state }) => state !== "stale").map(({ agent }) => agent));
  const count = (wanted: AgentInstance["state"]): number =>
    instances.filter(({ state }) => state === wanted).length;
  return {
    instances,
    waiting: agents
      .filter(
        ({ agent, status }) => !current.has(agent) && !["stopped", "stopping", "retiring"].includes(status),
      )
      .map(({ agent, node }) => ({ agent, node })),
    running: count("running"),
    stale: count("stale"),
    agents: agents.filter(({ status }) => status !== "retiring").length,
  };
}
