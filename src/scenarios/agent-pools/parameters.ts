/** The parameters of `agent-pools`, and the state that they start the log with. */

import type { ParameterSpec, ParametersOf } from "#beam/world/scenario.ts";
import { agentName, type PlatformParameters } from "#mabeam/platform/index.ts";
import { byPool, typeOfAgent } from "./model/agent-types.ts";
import { AUTO, RANGES, RESTART_POLICIES, STRATEGIES, TOPOLOGIES } from "./model/names.ts";
import type { Variable, WorkloadState } from "./model/workload-state.ts";

function ranged<Name extends keyof typeof RANGES>(name: Name, title: string) {
  const [min, initial, max] = RANGES[name];
  return { name, title, initial, min, max };
}

const SETTINGS = [
  ranged("jobsPerSecond", "Mean jobs per second"),
  { name: "swingPercent", title: "Swing of the arrival rate (%)", initial: 75, min: 0, max: 100 },
  { name: "rebalancing", title: "Rebalance queued jobs", initial: true },
  { name: "cooldownMs", title: "Cooldown between changes (ms)", initial: 3_000, min: 0, max: 600_000 },
  ranged("cpuQuotaPercent", "CPU quota per agent (%)"),
  { ...ranged("memoryQuotaRows", "Memory quota per agent (rows)"), isWhole: true },
  { name: "restartPolicy", title: "Restart policy", initial: "immediate", choices: RESTART_POLICIES },
  { name: "restartDelayMs", title: "Delay of a delayed restart (ms)", initial: 3_000, min: 0, max: 600_000 },
  { name: "crashPerMille", title: "Jobs that crash their agent (per mille)", initial: 0, min: 0, max: 1_000 },
] as const satisfies readonly ParameterSpec[];

export const PARAMETERS = [
  { name: "strategy", title: "Load-balancing strategy", initial: AUTO, choices: [AUTO, ...STRATEGIES] },
  { name: "topology", title: "Topology", initial: AUTO, choices: [AUTO, ...TOPOLOGIES] },
  { ...ranged("poolSize", "Agents per pool (0: auto-scaling)"), initial: 0, min: 0, isWhole: true },
  {
    ...ranged("poolSize", "Agents per pool at the start (0: all)"),
    name: "firstPoolSize",
    initial: 0,
    min: 0,
    isWhole: true,
  },
  ...SETTINGS,
] as const satisfies readonly ParameterSpec[];

export type AgentPoolsParameters = PlatformParameters & ParametersOf<typeof PARAMETERS>;

function variable<V>(pinned: V | undefined, automatic: V): Variable<V> {
  return { value: pinned ?? automatic, version: 1, isPinned: pinned !== undefined, changedUs: 0 };
}

export function initialState(parameters: AgentPoolsParameters, reserved: readonly string[]): WorkloadState {
  const { nodes, agentsPerNode, poolSize, firstPoolSize, strategy, topology } = parameters;
  const types = Array.from({ length: Number(nodes) * Number(agentsPerNode) }, (_, index) => index)
    .filter((index) => !reserved.includes(agentName(index)))
    .map(typeOfAgent);
  const atStart = byPool((pool) => {
    const members = Math.max(1, types.filter((type) => type === pool).length);
    return Math.min(members, Number(firstPoolSize) || members);
  });
  return {
    variables: {
      pool_size: variable(poolSize === 0 ? undefined : byPool(() => Number(poolSize)), atStart),
      strategy: variable(
        STRATEGIES.find((one) => one === strategy),
        "round_robin",
      ),
      topology: variable(
        TOPOLOGIES.find((one) => one === topology),
        "mesh",
      ),
    },
    changes: [],
    settings: Object.fromEntries(SETTINGS.map(({ name }) => [name, parameters[name]])) as Required<
      ParametersOf<typeof SETTINGS>
    >,
    agents: {},
    comparison: null,
    compared: [],
    reserved,
  };
}
