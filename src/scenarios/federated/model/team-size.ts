/** The bound on the numbers of poisoned agents and stragglers. */

import type { PlatformParameters } from "#mabeam/platform/index.ts";

/** The agents that a run starts with, one for each shard. */
export function teamSizeOf(parameters: PlatformParameters): number {
  return Number(parameters.nodes) * Number(parameters.agentsPerNode);
}

export function whyTooMany(name: string, count: number, parameters: PlatformParameters): string | undefined {
  const size = teamSizeOf(parameters);
  return count > size ? `${name} must be at most ${size}, the number of agents; got ${count}` : undefined;
}
