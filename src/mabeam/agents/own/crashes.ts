/** Records the crashes that the callbacks of a user's own agents cause. It uses `ctx.observe`, so the run does not change. */

import { type Context, type Node, type ObservationLog, readObservations } from "#beam/kernel/index.ts";

const CRASHES_KEPT = 6;

export type AgentCrash = {
  readonly agent: string;
  readonly kind: string;
  readonly node: number;
  readonly reason: string;
  /** Whether it also fails `agents_run`, which reports it. An `exit` does not. */
  readonly isMistake: boolean;
  readonly atUs: number;
};

const CRASHES: ObservationLog = {
  name: "agent_crashes",
  keysKept: 1,
  reduce: (newest, crash) => [...((newest ?? []) as AgentCrash[]).slice(1 - CRASHES_KEPT), crash],
};

export function recordCrash(ctx: Context, crash: Omit<AgentCrash, "node" | "atUs">): void {
  ctx.observe(CRASHES, 0, { ...crash, node: ctx.node, atUs: ctx.now() });
}

/** The newest crashes, oldest first. */
export function readCrashes(nodes: readonly Node[]): readonly AgentCrash[] {
  return readObservations<readonly AgentCrash[]>(nodes, CRASHES, 0)
    .flat()
    .sort((a, b) => a.atUs - b.atUs)
    .slice(-CRASHES_KEPT);
}
