/** What the cluster agrees on through Raft, and the copy of it that every process of a node can read. */

import { pluralize } from "#beam/base/index.ts";
import type { Context, Node } from "#beam/kernel/index.ts";
import type { AgentStatus } from "#mabeam/agents/core/index.ts";
import type { AgentType } from "./agent-types.ts";
import {
  inWords,
  type QuotaLevel,
  type RestartPolicy,
  type Strategy,
  type Topology,
  type VariableId,
  WORKLOAD,
} from "./names.ts";

export type PoolSizes = Readonly<Record<AgentType, number>>;
export type Values = {
  readonly pool_size: PoolSizes;
  readonly strategy: Strategy;
  readonly topology: Topology;
};
export type Value = Values[VariableId];

export type Variable<V> = {
  readonly value: V;
  readonly version: number;
  /** A user has set it, and the agents leave it alone. */
  readonly isPinned: boolean;
  /** When the agents last changed it. */
  readonly changedUs: number;
};

/** A change that the agents made. */
export type Change = {
  readonly variable: VariableId;
  readonly value: Value;
  /** The version that it replaced. */
  readonly version: number;
  readonly reason: string;
  readonly atUs: number;
};

export type Settings = {
  readonly jobsPerSecond: number;
  readonly swingPercent: number;
  readonly rebalancing: boolean;
  readonly cooldownMs: number;
  readonly cpuQuotaPercent: number;
  readonly memoryQuotaRows: number;
  readonly restartPolicy: RestartPolicy;
  readonly restartDelayMs: number;
  /** The chance that a job crashes its agent. */
  readonly crashPerMille: number;
};

/** Why the pool manager keeps an agent out of service. An agent that a user stopped has no hold, and is left alone. */
export type Hold = {
  readonly reason: "standby" | "crashed" | "suspended" | "terminated";
  readonly sinceUs: number;
  /** The roster shows it. If the agent runs after that, somebody has started it, and the hold is over. */
  readonly isApplied: boolean;
};

export type AgentRecord = {
  /** Null for the policy of the settings. */
  readonly policy: RestartPolicy | null;
  readonly quota: QuotaLevel;
  /** The level before the last step. */
  readonly quotaBefore: QuotaLevel;
  readonly quotaSinceUs: number;
  readonly hold: Hold | null;
};

/** What one strategy made of the batch of a comparison. */
export type BatchResult = {
  readonly strategy: Strategy;
  readonly completed: number;
  readonly meanUs: number;
  readonly makespanUs: number;
  readonly jobsByAgent: { readonly [agent: string]: number };
};

export type WorkloadState = {
  readonly variables: { readonly [Id in VariableId]: Variable<Values[Id]> };
  /** The newest ones, oldest first. */
  readonly changes: readonly Change[];
  readonly settings: Settings;
  readonly agents: { readonly [agent: string]: AgentRecord };
  /** The comparison of strategies that is under way, and the node whose balancer runs it. */
  readonly comparison: { readonly node: number; readonly sinceUs: number } | null;
  readonly compared: readonly BatchResult[];
  /** Agents that another feature starts and stops. They belong to no pool. */
  readonly reserved: readonly string[];
};

/** A member of the roster that has not retired. */
export type PoolMember = {
  readonly agent: string;
  readonly type: AgentType;
  readonly node: number;
  readonly status: AgentStatus;
  /** False once a stop has been requested. */
  readonly isWanted: boolean;
};

export type LocalCopy = { readonly state: WorkloadState; readonly members: readonly PoolMember[] };

export const COPY_ROW = "copy";

/** Undefined only while the feature's supervisor, which owns the table, is not running. */
export function localCopy(ctx: Context): LocalCopy | undefined {
  return ctx.tableExists(WORKLOAD) ? (ctx.tableGet(WORKLOAD, COPY_ROW) as LocalCopy) : undefined;
}

/** The same for observers. */
export function readLocalCopy(node: Node): LocalCopy | undefined {
  return node.tables.get(WORKLOAD)?.rows.get(COPY_ROW) as LocalCopy | undefined;
}

const NEW_RECORD: AgentRecord = { policy: null, quota: "ok", quotaBefore: "ok", quotaSinceUs: 0, hold: null };

export function recordOf({ agents }: WorkloadState, agent: string): AgentRecord {
  return Object.hasOwn(agents, agent) ? (agents[agent] as AgentRecord) : NEW_RECORD;
}

export function policyOf(state: WorkloadState, agent: string): RestartPolicy {
  if (state.reserved.includes(agent)) return "immediate";
  return recordOf(state, agent).policy ?? state.settings.restartPolicy;
}

export function describeValue(value: Value): string {
  if (typeof value === "string") return inWords(value);
  return Object.entries(value)
    .map(([pool, size]) => pluralize(size, pool))
    .join(", ");
}
