/** Where the open jobs are: at the load balancers, or in the queue of an agent. */

import type { Node } from "#beam/kernel/index.ts";
import type { AgentType } from "../model/agent-types.ts";
import type { JobKind } from "../model/jobs.ts";
import { isInService } from "../model/reconcile.ts";
import { type LocalCopy, recordOf } from "../model/workload-state.ts";
import { readBalancers } from "../readings.ts";

export interface AgentQueue {
  readonly agent: string;
  readonly node: number;
  readonly pool: AgentType;
  /** `serving`, the pool manager's reason for holding it, or its status in the roster. */
  readonly status: string;
  /** Oldest first. */
  readonly jobs: readonly JobKind[];
}

export interface Queues {
  /** No agent that can run them has room. */
  readonly waiting: readonly JobKind[];
  readonly agents: readonly AgentQueue[];
}

export function readQueues(nodes: readonly Node[], { state, members }: LocalCopy): Queues {
  const open = readBalancers(nodes)
    .flatMap(({ book }) => book.open)
    .sort((a, b) => a.arrivedUs - b.arrivedUs);
  const heldBy = (agent: string | undefined): readonly JobKind[] =>
    open.filter(({ attempt }) => attempt?.agent === agent).map(({ job }) => job.kind);
  return {
    waiting: heldBy(undefined),
    agents: members.map((member) => {
      const { agent, node, type: pool } = member;
      const planned = isInService(state, member)
        ? "serving"
        : (recordOf(state, agent).hold?.reason ?? member.status);
      const isLost = planned === "serving" && !nodes.some((one) => one.up && one.names.has(agent));
      return { agent, node, pool, status: isLost ? "down" : planned, jobs: heldBy(agent) };
    }),
  };
}
