/** Who deviates when a user names no agent. */

import type { MechanismId } from "../names.ts";

/** By position among the agents. Deviations that affect each other, such as overbidding and hoarding, go to different ones. */
const SUGGESTED: Readonly<Record<MechanismId, number>> = {
  vcg: 0,
  staking: 1,
  effort_revelation: 2,
  multi_objective_allocation: 2,
  collusion_resistance: 3,
  dynamic_allocation: 3,
  insurance: 4,
  dynamic_pricing: 4,
  systemic_protection: 5,
};

export function suggestedDeviator(mechanism: MechanismId, agents: readonly string[]): string | undefined {
  return agents[SUGGESTED[mechanism] % agents.length];
}
