/** Where the agents run: every instance, including stale copies, and the agents that have none. */

import type { Node } from "#beam/kernel/index.ts";
import { type AgentReading, readAgents } from "./agents.ts";

export interface AgentInstance {
  readonly agent: string;
  readonly node: number;
  /**
   * The agent's status, or `stale`: the log has placed the agent elsewhere, and this node does not know yet. The copy still trains, but it is
   * fenced: it cannot vote or overwrite a checkpoint.
   */
  readonly state: AgentReading["status"] | "stale";
  /** The node that it prefers, and returns to after a failover. */
  readonly home: number;
}

export interface PlacementReading {
  /** By agent, its current instance first. */
  readonly instances: readonly AgentInstance[];
  /** Agents that should run and do not, with the node that the log still has them on. */
  readonly waiting: readonly { readonly agent: string; readonly node: number }[];
  /** Instances that are `running`. */
  readonly running: number;
  /** Instances that are `stale`. */
  readonly stale: number;
  /** All agents that have not retired. */
  readonly agents: number;
}

const NOT_WAITING: readonly AgentReading["status"][] = [
  "running",
  "suspended",
  "stopped",
  "stopping",
  "retiring",
];

/** It only regroups `readAgents`, so that the two cannot disagree. */
export function readPlacement(nodes: readonly Node[], agents = readAgents(nodes)): PlacementReading {
  const instances = agents.flatMap(({ agent, node: placed, pid, home, staleCopies, status }) => {
    const instanceOn = (node: number, state: AgentInstance["state"]): AgentInstance => ({
      agent,
      node,
      state,
      home,
    });
    return [
      ...(pid === null ? [] : [instanceOn(placed, status)]),
      ...staleCopies.map((node) => instanceOn(node, "stale")),
    ];
  });
  const count = (wanted: AgentInstance["state"]): number =>
    instances.filter(({ state }) => state === wanted).length;
  return {
    instances,
    waiting: agents
      .filter(({ status }) => !NOT_WAITING.includes(status))
      .map(({ agent, node }) => ({ agent, node })),
    running: count("running"),
    stale: count("stale"),
    agents: agents.length,
  };
}
