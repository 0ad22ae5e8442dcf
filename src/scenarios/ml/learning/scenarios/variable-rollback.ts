/**
 * variable-rollback: a learning rate that every agent has measured to be better turns out to do harm. The votes rest on
 * sixteen steps of training, in which large steps look brilliant; the guard watches the tasks after the switch and takes
 * the change back by itself. Then two variables are changed in one proposal, and an operator takes both back.
 */

import { summaryIn } from "../../../../analysis/catalog.ts";
import type { ChildSpec } from "../../../../engine/otp/index.ts";
import { scriptOf } from "../../../../engine/world/fault-script.ts";
import type { ParameterSpec, Parameters, ParametersOf, Scenario } from "../../../../engine/world/scenario.ts";
import { readsAreCurrent } from "../../../../platform/mabeam/checkers/index.ts";
import {
  TICK_US,
  VARIABLE_CLIENT_MODULE,
  type VariablesArgs,
  variableClientChild,
} from "../../../../platform/mabeam/coordination/index.ts";
import type { Guard, VariableSpec } from "../../../../platform/mabeam/variables/index.ts";
import { manifest } from "../manifest.ts";
import { CLUSTER_NODES, type ClusterParameters, clusterBoot, clusterCode, variableSpecs } from "./cluster.ts";
import { learningCluster } from "./learning-cluster.ts";

/** Rolls back if 30% of the agents each report a loss more than 0.25 nats above their best in one of twelve tasks. */
export function guardFor(parameters: ClusterParameters): Guard {
  const agents = CLUSTER_NODES * Number(parameters.agentsPerNode);
  return { limit: 250_000, complaints: Math.ceil(0.3 * agents), reports: 12 };
}

export const MOMENTUM: VariableSpec = {
  name: "momentum",
  type: "float",
  min: 0,
  max: 0.999,
  initial: 0.9,
  skippable: true,
};

function variablesFor(parameters: VariableRollbackParameters): Partial<VariablesArgs> {
  const alignTicks = Math.ceil((Number(parameters.alignMs) * 1_000) / TICK_US);
  const specs = [...variableSpecs(parameters), MOMENTUM];
  return { specs, guard: guardFor(parameters), alignTicks, leaseTicks: alignTicks };
}

function clientOf(node: number): ChildSpec {
  const thinkUs = 600_000;
  return variableClientChild({ name: `c${node + 1}`, variable: MOMENTUM.name, values: [0.5, 0.99], thinkUs });
}

/** Tasks are frequent, so that harm shows soon. Experiments are off, so that they do not disturb the guarded variable. */
const INITIAL: Parameters = { taskEveryMs: 250, trialEveryTasks: 0 } satisfies ClusterParameters;

const PARAMETERS = [
  ...learningCluster.parameters.map((spec) => ({ ...spec, initial: INITIAL[spec.name] ?? spec.initial })),
  {
    name: "alignMs",
    title: "Delay before a synchronised switch (ms; 0: switch immediately)",
    initial: 0,
    min: 0,
    max: 5_000,
  },
  { name: "clients", title: "Run a client on each node that reads and proposes momentum", initial: false },
  { name: "scripted", title: "Make the proposals at 2 s and 7 s, and roll back at 10 s", initial: true },
] as const satisfies readonly ParameterSpec[];

type VariableRollbackParameters = ClusterParameters & ParametersOf<typeof PARAMETERS>;

export const variableRollback: Scenario<VariableRollbackParameters> = {
  ...learningCluster,
  ...summaryIn(manifest, "variable-rollback"),
  parameters: PARAMETERS,
  checkers: [...learningCluster.checkers, readsAreCurrent],
  variables: [...(learningCluster.variables ?? []), { name: MOMENTUM.name, example: 0.95 }],
  code: (parameters, resources) => [...clusterCode(parameters, resources), VARIABLE_CLIENT_MODULE],
  campaignParameters: {
    taskEveryMs: 500,
    trialEveryTasks: 0,
    agentsPerNode: 1,
    deadlineMs: 1_000,
    clients: true,
  },
  boot: (node, parameters) =>
    clusterBoot(node, parameters, {
      variables: variablesFor(parameters),
      ...(parameters.clients === true && { children: [clientOf(node)] }),
    }),
  script: scriptOf(
    `
    at 2 s: propose learning_rate = 0.55
    at 7 s: propose learning_rate = 0.018 together with momentum = 0.95
    at 10 s: roll back learning_rate
  `,
    learningCluster.actions,
  ),
  withParameters: ({ scripted }) => (scripted === false ? { script: [] } : {}),
};
