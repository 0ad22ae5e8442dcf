/** The code and the supervision tree of the platform's nodes. src/mabeam/platform/README.md has the diagram. */

import type { Context, Mfa, Module, Term } from "#beam/kernel/index.ts";
import { type ChildSpec, defineSupervisor, namedServer, PLATFORM_MODULES } from "#beam/otp/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { Parameters, Resources } from "#beam/world/scenario.ts";
import type { ConfigSchema } from "#foundation/config/index.ts";
import { installPins } from "#foundation/config/index.ts";
import { CONSENSUS } from "#foundation/consensus/index.ts";
import {
  type ClusterChild,
  DISTRIBUTED_SUPERVISION_MODULES,
  DISTRIBUTED_SUPERVISOR,
  distributedSupervisionChild,
  EPOCH_PLACEHOLDER,
  type SupervisionConfig,
} from "#foundation/distributed-supervision/index.ts";
import { flagServerChild, flagServerModule, installFlags } from "#foundation/feature-flags/index.ts";
import { defineHook, hookModules } from "#foundation/hooks/index.ts";
import type { ServiceSpec } from "#foundation/service/index.ts";
import { HELPER_MODULES, helperSupervisorChild } from "#foundation/spawn-sites/index.ts";
import { type MetricDefinition, PLATFORM_METRICS, STANDARD_METRICS } from "#foundation/telemetry/index.ts";
import { DIGITS_SHAPE, flopsOfForward } from "#ml/learning/index.ts";
import { agentModule } from "../../agents/agent.ts";
import type { PlatformAgentSpec } from "../../agents/agent-state.ts";
import {
  AGENT_DIRECTORY,
  AGENT_MODULES,
  AGENT_STATES,
  agentNodeChildren,
  childSpecOf,
  createDatasetModule,
  createShardModules,
  LEARNER,
} from "../../agents/core/index.ts";
import { modelSelectionModule } from "../../agents/model-selection.ts";
import { withTrainingOff } from "../../agents/own/no-training.ts";
import { kindAt, type OwnTeam, ownTeamOf, sizeOf } from "../../agents/own/team.ts";
import { AGENT_REPLICAS, replicaBarrierModule, replicasModule } from "../../agents/replicas.ts";
import { AGENT_MANAGER } from "../../agents/requests.ts";
import { roleModule } from "../../agents/role.ts";
import type { Member } from "../../agents/roster.ts";
import { agentManagerModule } from "../../agents/roster-server.ts";
import { initialSettings, settingsSchema, trialPauseTasks } from "../../agents/settings.ts";
import {
  COORDINATION_HELPERS,
  COORDINATION_MONITOR,
  installSessionTrace,
  sessionTraceModule,
  TICK_US,
  VARIABLES,
  type VariablesArgs,
} from "../../coordination/index.ts";
import { FEATURE_VARIABLES } from "../../tuning/model/index.ts";
import { RangesError, withLoop } from "../../tuning/processes/wiring.ts";
import { withGossipBarrier } from "../calls/gossip-barrier.ts";
import { withHotCalls } from "../calls/hot-call.ts";
import { coordinationMonitorModule } from "../calls/protocol-calls.ts";
import { CALL_CHILDREN, CALL_METRICS, CALL_MODULES, CALL_SERVICES, OPERATIONS } from "../calls/wiring.ts";
import { extendCluster } from "../features/extend-cluster.ts";
import type { ClusterExtension, PlatformFeature } from "../features/feature.ts";
import { WITH_PARAMETER } from "../features/summary.ts";
import {
  PLATFORM_FOUNDATION_MODULES,
  platformFoundationChildren,
  withServiceBehaviour,
} from "../foundation/index.ts";
import { installSearchWatch } from "../foundation/search-watch.ts";
import { foundationSettings } from "../foundation/supervisor.ts";
import { DURABLE_HISTORY_MODULES } from "../model/durable-history.ts";
import { variableSpecs } from "../model/hyperparameters.ts";
import { createTeamMachines } from "../model/team-machine.ts";
import { reviewFor, withProtocolEngine } from "../protocols/wiring.ts";
import { REGISTRY_BENCH } from "../registry/fixture.ts";
import { BENCH_MODULES } from "../registry/modules.ts";
import { installOutcomeWatches } from "../slo/wiring.ts";
import { flagsAtBoot } from "../stages/parameters.ts";
import { PLACEHOLDER_MODULES, withPlaceholders } from "../stages/placeholders.ts";
import { BENCHMARK_SAMPLES } from "../test-suites/operations.ts";
import { TEST_RUNNER } from "../test-suites/result.ts";
import { TEST_MODULES } from "../test-suites/runner.ts";
import { CLUSTER_EVENTS } from "./events.ts";
import { MAX_VOTERS, SUPERVISION_SETTINGS, VARIABLES_SETTINGS } from "./hooks.ts";
import { type BootParameters, initialValuesOf, typed } from "./parameters.ts";
import { type LearningTask, shapeFor, taskModule, withoutData } from "./task.ts";
import { networkOf, trainingOf } from "./training-parameters.ts";

/** The name under which readers find the validation rows, whatever the task. */
export const VALIDATION_SET = "validation";
/** Seeds the initial weights. */
export const MODEL_NAME = "digits";

/** Further nodes get the log as Raft learners, so that a commit costs no more round trips in a large cluster. */
const VOTERS_MAX = 5;
const SHARD_ROWS_MIN = 24;
/** Beyond this, a log entry for each vote would be most of what the cluster does. */
const UNBATCHED_AGENTS_MAX = 20;
/** Shared by a node's agents, so that a crowded node is no busier than the default one. */
const NODE_FLOPS_PER_SECOND = 25_000_000;

export const FAILOVER_US = 2_000_000;

const SUPERVISION: Partial<SupervisionConfig> = {
  statePath: ["placement"],
  leaseUs: 16_000_000,
  renewUs: 1_000_000,
  failoverUs: FAILOVER_US,
  bootstrapUs: 100_000,
};

const RAFT_TIMES = { heartbeatUs: 200_000, electionTimeoutMinUs: 500_000, electionTimeoutMaxUs: 800_000 };

/** The services above the Foundation, which its registry lists and its health monitor probes. */
const SERVICES: readonly ServiceSpec[] = [
  { name: CONSENSUS, dependsOn: [] },
  ...CALL_SERVICES,
  { name: AGENT_REPLICAS, dependsOn: [] },
  { name: AGENT_MANAGER, dependsOn: [CONSENSUS] },
  { name: AGENT_DIRECTORY, dependsOn: [] },
  { name: AGENT_STATES, dependsOn: [] },
  { name: VARIABLES, dependsOn: [CONSENSUS] },
  { name: DISTRIBUTED_SUPERVISOR, dependsOn: [CONSENSUS] },
  { name: COORDINATION_MONITOR, dependsOn: [VARIABLES] },
];

/** The module of the root supervisor, which only the platform's code has. */
export const PLATFORM_ROOT = "platform_root";

function rootSupervisor(added: ClusterExtension): Module {
  return defineSupervisor(PLATFORM_ROOT, (ctx, parameters: Parameters) => {
    installFlags(ctx, flagsAtBoot(parameters));
    installSessionTrace(ctx);
    installSearchWatch(ctx);
    installOutcomeWatches(ctx);
    installPins(ctx);
    const all = [...rootChildren(ctx, typed(parameters), added), ...(added.children?.(ctx.node) ?? [])];
    return ["ok", [{ strategy: "one_for_one", intensity: 12, period: 30 }, all]];
  });
}

/** All metrics of the run. Unlike a node's table of metrics, this list is there while the telemetry server is down. */
export const RUN_METRICS = defineHook<MetricDefinition>("run_metrics");

/** Beside the Foundation's own. */
function metricsOf({ metrics = [] }: ClusterExtension): readonly MetricDefinition[] {
  return [...PLATFORM_METRICS, ...CALL_METRICS, BENCHMARK_SAMPLES, ...metrics];
}

/** Beside the Foundation's own. */
function settingsOf(
  { taskEveryMs, trialEveryTasks }: BootParameters,
  { settings = [], agentSettings }: ClusterExtension,
  team: OwnTeam | undefined,
): ConfigSchema {
  if (team !== undefined) return settings;
  return [...settingsSchema(initialSettings(taskEveryMs, trialEveryTasks, agentSettings)), ...settings];
}

function rootChildren(
  ctx: Context,
  parameters: BootParameters,
  added: ClusterExtension,
): readonly ChildSpec[] {
  const { services = [], catalogue } = added;
  const nodes = Array.from({ length: parameters.nodes }, (_, node) => node);
  const voters = Math.min(VOTERS_MAX, ...MAX_VOTERS.valuesIn(ctx));
  const team = ownTeamOf(ctx);
  const variables: VariablesArgs = {
    specs: [
      ...(team ? [] : variableSpecs(initialValuesOf(parameters))),
      ...FEATURE_VARIABLES.valuesIn(ctx).map(({ spec }) => spec),
    ],
    ...(parameters.protocol !== "majority" && { protocol: parameters.protocol }),
    deadlineTicks: Math.ceil((parameters.deadlineMs * 1_000) / TICK_US),
    isBatching: teamSizeOf(parameters, team) > UNBATCHED_AGENTS_MAX,
  };
  const [consensus, agentLayer] = agentNodeChildren({
    consensus: { members: nodes.slice(0, voters), learners: nodes.slice(voters), ...RAFT_TIMES },
    variables: VARIABLES_SETTINGS.valuesIn(ctx).reduce((args, rewrite) => rewrite(args), variables),
    supervisor: distributedSupervisionChild(
      Object.assign({}, SUPERVISION, ...SUPERVISION_SETTINGS.valuesIn(ctx)),
    ),
  });
  return [
    flagServerChild(),
    helperSupervisorChild(),
    ...platformFoundationChildren({
      nodes: nodes.length,
      catalogue: { ...CLUSTER_EVENTS, ...catalogue },
      metrics: metricsOf(added),
      settings: settingsOf(parameters, added, team),
      services: [...SERVICES, ...services],
    }),
    ...CALL_CHILDREN,
    consensus,
    namedServer(AGENT_REPLICAS),
    namedServer(AGENT_MANAGER),
    agentLayer,
    namedServer(COORDINATION_MONITOR),
    namedServer(TEST_RUNNER),
    namedServer(REGISTRY_BENCH),
  ];
}

function teamSizeOf({ nodes, agentsPerNode }: BootParameters, team: OwnTeam | undefined): number {
  return team === undefined ? nodes * agentsPerNode : sizeOf(team);
}

function agentChild(
  parameters: BootParameters,
  { task, team }: Pick<ReturnType<typeof extendCluster>, "task" | "team">,
  { agent, index, home }: Member,
  { agentSettings }: ClusterExtension,
): ClusterChild {
  const { agentsPerNode, momentum, batchSize } = parameters;
  const network = networkOf(parameters);
  const teamSize = teamSizeOf(parameters, team);
  const settings = initialSettings(parameters.taskEveryMs, parameters.trialEveryTasks, agentSettings);
  const shape = shapeFor(task.train);
  // A larger network gets a faster node, so that tasks and votes take no longer than with the digits.
  const speedUp = Math.max(1, flopsOfForward(shape, 1) / flopsOfForward(DIGITS_SHAPE, 1));
  const kind = team && kindAt(team, index).name;
  const spec: Omit<PlatformAgentSpec, "epoch"> = {
    id: agent,
    module: LEARNER,
    capabilities: kind === undefined ? ["model_training", "hyperparameter_optimization"] : ["coordination"],
    weight: 1,
    restart: "permanent",
    index,
    teamSize,
    examplesPerTask: trainingOf(parameters).examplesPerTask,
    initial: initialValuesOf(parameters),
    settings,
    ...(kind !== undefined && { kind }),
    config: {
      dataset: `${task.name}/${index % shardCount(parameters, task)}`,
      heldOut: `${task.name}_held_out`,
      shape,
      modelName: MODEL_NAME,
      momentum,
      batchSize,
      ...(network && { network }),
      // The agent derives the steps of each task from its budget.
      stepsPerTask: 0,
      taskEveryUs: settings.taskEveryMs * 1_000,
      trialEveryTasks: trialPauseTasks(settings, teamSize),
      flopsPerSecond: Math.round(NODE_FLOPS_PER_SECOND * Math.max(2, agentsPerNode) * speedUp),
    },
  };
  // The distributed supervisor replaces the placeholder with the epoch of each copy.
  const { start, shutdown = 0 } = childSpecOf({ ...spec, epoch: EPOCH_PLACEHOLDER as unknown as number });
  return { id: agent, start, shutdown, home, intensity: 6, period: 10 };
}

function shardCount(parameters: BootParameters, { train }: LearningTask): number {
  const agents = parameters.nodes * parameters.agentsPerNode;
  return Math.min(trainingOf(parameters).trainingShards, agents, Math.ceil(train.rows / SHARD_ROWS_MIN));
}

function withTuning(
  given: Parameters,
  { extension, variables, objectives, interests, team }: ReturnType<typeof extendCluster>,
): ReturnType<typeof withLoop> {
  const parameters = typed(given);
  const settings = [...settingsOf(parameters, extension, team), ...foundationSettings(parameters.nodes)];
  const metrics = [...STANDARD_METRICS, ...metricsOf(extension)];
  return withLoop({ parameters: given, variables, settings, metrics, objectives, interests }, extension);
}

/** Why a live variable does not fit the settings and metrics of this run. */
export function whyVariablesMisfit(
  given: Parameters,
  resources: Resources,
  features: readonly PlatformFeature[],
): string | undefined {
  let extended: ReturnType<typeof extendCluster> | undefined;
  try {
    extended = extendCluster(features, given, resources);
    withTuning(given, extended);
    return undefined;
  } catch (error) {
    // Any other mistake in building a feature keeps its stack, from which the editor reads the line.
    if (extended === undefined && !(error instanceof RangesError)) throw error;
    return (error as Error).message;
  }
}

export function clusterCode(
  given: Parameters,
  resources: Resources,
  features: readonly PlatformFeature[] = [],
): readonly Module[] {
  const parts = extendCluster(features, given, resources);
  const { task, team, guards, variables } = parts;
  const parameters = typed(team ? withTrainingOff(given) : given);
  const tuned = withTuning(given, parts);
  const added = withProtocolEngine(given, withGossipBarrier(given, tuned.added));
  const extended = [
    withPlaceholders(agentModule),
    ...createTeamMachines({
      nodes: parameters.nodes,
      teamSize: teamSizeOf(parameters, team),
      childFor: (member) => agentChild(parameters, parts, member, added),
      machines: added.machines ?? [],
      functions: new Map(variables.map((one) => [one.spec.name, one])),
      review: reviewFor(given),
      guards: [...guards, ...tuned.guards],
    }),
  ];
  const modules = [
    ...PLATFORM_MODULES,
    ROOT,
    rootSupervisor(added),
    flagServerModule,
    ...HELPER_MODULES,
    ...COORDINATION_HELPERS,
    ...PLACEHOLDER_MODULES,
    coordinationMonitorModule,
    sessionTraceModule,
    modelSelectionModule,
    replicaBarrierModule,
    ...PLATFORM_FOUNDATION_MODULES,
    ...DURABLE_HISTORY_MODULES,
    ...BENCH_MODULES,
    ...DISTRIBUTED_SUPERVISION_MODULES,
    ...AGENT_MODULES,
    ...extended,
    ...CALL_MODULES,
    replicasModule,
    agentManagerModule,
    ...TEST_MODULES,
    ...createShardModules(task.name, task.train, shardCount(parameters, task)),
    createDatasetModule(`${task.name}_held_out`, task.heldOut),
    createDatasetModule(VALIDATION_SET, task.heldOut),
    taskModule(task),
    ...hookModules([...STANDARD_METRICS, ...metricsOf(added)].map(RUN_METRICS.add)),
    ...(added.modules ?? []),
    ...(added.role === undefined ? [] : [roleModule(added.role)]),
  ];
  return withServiceBehaviour(
    withHotCalls([...new Set(modules)], [...OPERATIONS, ...(added.operations ?? [])]),
    [...SERVICES, ...(added.services ?? [])].map(({ name }) => name),
  );
}

export function clusterBoot(_node: number, given: Parameters): Mfa {
  // Boot arguments are hashed, and a run must not depend on how its features are listed.
  const { [WITH_PARAMETER]: _features, ...parameters } = given;
  return ["root", "start", [PLATFORM_ROOT, withoutData(parameters) as Term]];
}
