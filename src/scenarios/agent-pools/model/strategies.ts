/** The four load-balancing strategies, as pure functions of what is known of the agents. */

import { mean } from "#beam/numeric/index.ts";
import { type AgentType, PROFILES } from "./agent-types.ts";
import { JOBS_MAX } from "./directory.ts";
import type { Strategy } from "./names.ts";

/** An agent that can run the job and is not overloaded. */
export interface Candidate {
  readonly agent: string;
  readonly type: AgentType;
  /** Jobs that it holds, including those on their way to it. */
  readonly load: number;
  /** From 0 to 1. */
  readonly cpu: number;
  /** As a share of the quota. */
  readonly memory: number;
  readonly slowdown: number | null;
}

/** `turn` counts the earlier jobs of the same kind: one counter for all kinds would skip agents. */
export function chooseAgent<C extends Candidate>(
  strategy: Strategy,
  candidates: readonly C[],
  turn: number,
): C | undefined {
  // Starting at the turn also spreads the ties of the other strategies.
  const first = turn % Math.max(1, candidates.length);
  const rotated = [...candidates.slice(first), ...candidates.slice(0, first)];
  const costs = rotated.map(costFunction(strategy, candidates));
  return rotated[costs.indexOf(Math.min(...costs))];
}

function costFunction(strategy: Strategy, candidates: readonly Candidate[]): (one: Candidate) => number {
  switch (strategy) {
    case "round_robin":
      return () => 0;
    case "resource_aware":
      return ({ cpu, memory, load }) => 0.4 * cpu + 0.3 * memory + (0.3 * load) / JOBS_MAX;
    case "capability_based":
      // The closest match, which keeps generalists free for the jobs that only they can run.
      return ({ type, load }) => PROFILES[type].capabilities.length + load / JOBS_MAX;
    case "performance_weighted": {
      const typical = meanSlowdown(candidates);
      return ({ slowdown, load }) => (slowdown ?? typical) * (load + 1);
    }
  }
}

/** What an agent without a finished job is assumed to have. With 0 it would win every job. */
export function meanSlowdown(agents: readonly Pick<Candidate, "slowdown">[]): number {
  const known = agents.flatMap(({ slowdown }) => slowdown ?? []);
  return known.length === 0 ? 1 : mean(known);
}
