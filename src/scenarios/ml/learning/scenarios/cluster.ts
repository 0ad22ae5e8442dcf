/**
 * The cluster the learning scenarios share: on every node, under one root supervisor, the Foundation services, a
 * consensus server, and the agent layer with its learners. Each learner trains on its own shard of the digits.
 */

import type { Module, Term } from "../../../../engine/kernel/index.ts";
import { type ChildSpec, CORE_MODULES, defineSupervisor } from "../../../../engine/otp/index.ts";
import type { LinkModel } from "../../../../engine/world/network.ts";
import { ROOT } from "../../../../engine/world/root.ts";
import type { ParameterSpec, ParametersOf, Resources } from "../../../../engine/world/scenario.ts";
import {
  FOUNDATION_MODULES,
  type FoundationConfig,
  foundationChildren,
} from "../../../../platform/foundation/children.ts";
import { PLATFORM_METRICS } from "../../../../platform/foundation/telemetry/index.ts";
import {
  AGENT_EVENTS,
  AGENT_MODULES,
  type AgentNodeConfig,
  type AgentSpec,
  agentNodeChildren,
  createDatasetModule,
  createShardModules,
  LEARNER,
  LEARNER_PACE,
} from "../../../../platform/mabeam/agents/index.ts";
import { TICK_US, type VariablesArgs } from "../../../../platform/mabeam/coordination/index.ts";
import { DIGITS_SHAPE, digitsOf } from "../../../../platform/mabeam/learning/index.ts";
import { VARIABLE_EVENTS, type VariableSpec } from "../../../../platform/mabeam/variables/index.ts";

export const CLUSTER_NODES = 5;

/** A metropolitan network: slow enough for messages in flight to be visible. */
export const CLUSTER_LINK: LinkModel = {
  latencyUs: { kind: "shifted_exponential", shift: 8_000, mean: 5_000 },
  minUs: 8_000,
  lossPpm: 0,
};

export const CLUSTER_PARAMETERS = [
  { name: "learningRate", title: "Initial learning rate", initial: 0.002, min: 0.000_01, max: 1 },
  { name: "agentsPerNode", title: "Agents per node", initial: 2, min: 1, max: 4, isWhole: true },
  { name: "taskEveryMs", title: "Training task interval (ms)", initial: 500, min: 100, max: 60_000 },
  {
    name: "trialEveryTasks",
    title: "Tasks between experiments (0: no experiments)",
    initial: 8,
    min: 0,
    max: 1_000,
    isWhole: true,
  },
  { name: "deadlineMs", title: "Proposal timeout (ms)", initial: 15_000, min: 200, max: 60_000 },
] as const satisfies readonly ParameterSpec[];

export type ClusterParameters = ParametersOf<typeof CLUSTER_PARAMETERS>;

const FOUNDATION: FoundationConfig = {
  catalogue: { ...VARIABLE_EVENTS, ...AGENT_EVENTS },
  metrics: PLATFORM_METRICS,
};

/** `children`: what else runs on the node. */
type ClusterNodeConfig = AgentNodeConfig & { readonly children?: readonly ChildSpec[] };

const clusterRoot = defineSupervisor("cluster_root", (_ctx, config: ClusterNodeConfig) => [
  "ok",
  [
    { strategy: "one_for_one", intensity: 12, period: 30 },
    [...foundationChildren(FOUNDATION), ...agentNodeChildren(config), ...(config.children ?? [])],
  ],
]);

/** All modules that the nodes run, with the digits sharded among the agents. */
export function clusterCode(parameters: ClusterParameters, resources: Resources): readonly Module[] {
  const { train, heldOut } = digitsOf(resources);
  const agents = CLUSTER_NODES * Number(parameters.agentsPerNode);
  const data = [
    ...createShardModules("digits", train, agents),
    createDatasetModule("digits_held_out", heldOut),
  ];
  return [...CORE_MODULES, ROOT, clusterRoot, ...FOUNDATION_MODULES, ...AGENT_MODULES, ...data];
}

/** What a scenario adds to the default cluster, whose learners agree on one learning rate by majority. */
export interface ClusterExtras {
  readonly variables?: Partial<VariablesArgs>;
  readonly children?: readonly ChildSpec[];
}

export function clusterBoot(
  node: number,
  parameters: ClusterParameters,
  { variables = {}, children }: ClusterExtras = {},
): readonly ["root", "start", readonly Term[]] {
  const perNode = Number(parameters.agentsPerNode);
  const members = Array.from({ length: CLUSTER_NODES }, (_, i) => i);
  const config: ClusterNodeConfig = {
    consensus: { members },
    variables: {
      specs: variableSpecs(parameters),
      deadlineTicks: Math.ceil((Number(parameters.deadlineMs) * 1_000) / TICK_US),
      ...variables,
    },
    agents: Array.from({ length: perNode }, (_, i) => agentSpec(node * perNode + i, parameters)),
    ...(children && { children }),
  };
  return ["root", "start", ["cluster_root", config as unknown as Term]];
}

export function variableSpecs(parameters: ClusterParameters): readonly VariableSpec[] {
  const initial = Number(parameters.learningRate);
  return [
    { name: "learning_rate", type: "float", min: 0.000_01, max: 1, scale: "log", initial, skippable: true },
  ];
}

function agentSpec(index: number, parameters: ClusterParameters): AgentSpec {
  return {
    id: `agent_${String(index + 1).padStart(2, "0")}`,
    module: LEARNER,
    config: {
      ...LEARNER_PACE,
      dataset: `digits/${index}`,
      heldOut: "digits_held_out",
      shape: DIGITS_SHAPE,
      modelName: "digits",
      taskEveryUs: Math.round(Number(parameters.taskEveryMs) * 1_000),
      trialEveryTasks: Number(parameters.trialEveryTasks),
    },
    capabilities: ["model_training", "hyperparameter_optimization"],
    weight: 1,
    restart: "permanent",
  };
}
