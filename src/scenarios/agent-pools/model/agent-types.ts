/** The types of agent. The agents of one type form a pool. */

const CAPABILITIES = ["training", "evaluation"] as const;
export type Capability = (typeof CAPABILITIES)[number];

/** The generalist comes first, so that a team of one can run every job. */
export const AGENT_TYPES = ["generalist", "trainer", "evaluator"] as const;
export type AgentType = (typeof AGENT_TYPES)[number];

interface Profile {
  readonly capabilities: readonly Capability[];
  /** How many times its nominal duration a job takes. */
  readonly costFactor: number;
}

export const PROFILES: Readonly<Record<AgentType, Profile>> = {
  generalist: { capabilities: CAPABILITIES, costFactor: 2 },
  trainer: { capabilities: ["training"], costFactor: 1 },
  evaluator: { capabilities: ["evaluation"], costFactor: 1 },
};

/** By the agent's position in the roster. */
export function typeOfAgent(index: number): AgentType {
  return AGENT_TYPES[index % AGENT_TYPES.length] as AgentType;
}

export function hasAll(type: AgentType, needs: readonly Capability[]): boolean {
  return needs.every((need) => PROFILES[type].capabilities.includes(need));
}

export function byPool<T>(valueFor: (pool: AgentType) => T): Readonly<Record<AgentType, T>> {
  return {
    generalist: valueFor("generalist"),
    trainer: valueFor("trainer"),
    evaluator: valueFor("evaluator"),
  };
}
