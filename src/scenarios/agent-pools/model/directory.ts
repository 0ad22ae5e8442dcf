/** What a load balancer knows of the agents from their reports, and the queries on it. */

import type { Pid } from "#beam/kernel/index.ts";
import { type AgentType, type Capability, hasAll } from "./agent-types.ts";

export const REPORT_EVERY_US = 250_000;
const SILENCE_US = 3 * REPORT_EVERY_US;

/** An agent holds at most this many jobs. With that many it counts as overloaded. */
export const JOBS_MAX = 6;

export type Health = "healthy" | "degraded" | "unhealthy";

export type Report = {
  readonly agent: string;
  readonly pid: Pid;
  readonly type: AgentType;
  /** For each job that it holds, the node that sent it. */
  readonly jobsFrom: readonly number[];
  /** False while it is suspended, about to be stopped, or cannot afford a job. */
  readonly isAccepting: boolean;
  readonly isThrottled: boolean;
  /** The share of the last two seconds in which it had a job running. */
  readonly cpu: number;
  /** Memory is modelled as the rows of the jobs that the agent holds, plus those that it has leaked. */
  readonly memoryRows: number;
  /** Mean time that a job of the last two seconds waited in its queue. */
  readonly waitUs: number;
  /** Moving average of a job's measured duration over its nominal one; null before the first job. */
  readonly slowdown: number | null;
  readonly completed: number;
};

export type DirectoryEntry = Report & { readonly heardUs: number };

export function isSilent({ heardUs }: DirectoryEntry, nowUs: number): boolean {
  return nowUs - heardUs > SILENCE_US;
}

export function healthOf(entry: DirectoryEntry, nowUs: number): Health {
  if (isSilent(entry, nowUs) || !entry.isAccepting) return "unhealthy";
  return entry.isThrottled ? "degraded" : "healthy";
}

export interface AgentQuery {
  /** An agent must have all of them. */
  readonly capabilities?: readonly Capability[];
  readonly type?: AgentType | undefined;
  /** Any of these. */
  readonly health?: readonly Health[] | undefined;
}

export function matches(type: AgentType, health: Health, query: AgentQuery): boolean {
  return (
    hasAll(type, query.capabilities ?? []) &&
    (query.type ?? type) === type &&
    (query.health?.includes(health) ?? true)
  );
}

export function findAgents(
  directory: readonly DirectoryEntry[],
  query: AgentQuery,
  nowUs: number,
): readonly DirectoryEntry[] {
  return directory.filter((entry) => matches(entry.type, healthOf(entry, nowUs), query));
}

/** Entries stay in the order of their names, which round robin relies on. */
export function withEntry(
  directory: readonly DirectoryEntry[],
  entry: DirectoryEntry,
): readonly DirectoryEntry[] {
  const others = directory.filter(({ agent }) => agent !== entry.agent);
  return [...others, entry].sort((a, b) => (a.agent < b.agent ? -1 : 1));
}
