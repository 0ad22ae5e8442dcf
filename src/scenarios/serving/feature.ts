/** Model serving as a feature of the platform: a registry of versions, and a gateway and replicas on every node. */

import type { Blocking, Context, Module } from "#beam/kernel/index.ts";
import { type ChildSpec, defineSupervisor, namedServer, namedSupervisor, tryCall } from "#beam/otp/index.ts";
import type { ParameterSpec, ParametersOf, ScenarioVariable } from "#beam/world/scenario.ts";
import { CONSENSUS } from "#foundation/consensus/index.ts";
import type { HookValue } from "#foundation/hooks/index.ts";
import {
  CLIENT_FIGURES,
  type ClusterExtension,
  type ClusterSetup,
  featureSample,
  MODEL_SOURCES,
  OUTCOME_SAMPLERS,
  OUTSIDE_CLIENTS,
  outsideNode,
  type PlatformFeature,
  type PlatformParameters,
  type PlatformSetup,
  PRE_STOP,
  READINESS_CHECKS,
  SERVICE_LEVEL_OBJECTIVES,
  shapeFor,
} from "#mabeam/platform/index.ts";
import type { Interest, VariableDefinition } from "#mabeam/variable-definition/index.ts";
import { ACTIONS } from "./actions.ts";
import { startAimd } from "./aimd.ts";
import { SERVING_CHECKERS } from "./checkers.ts";
import { manifest } from "./manifest.ts";
import { balancerModule } from "./model/balancer.ts";
import { createClient } from "./model/client.ts";
import { METRIC_EVENTS } from "./model/events.ts";
import { createGateway, GATEWAY_CHILD } from "./model/gateway.ts";
import { METRICS } from "./model/metrics.ts";
import {
  BALANCER,
  CANARY_PERCENT,
  CANARY_TESTS,
  type CanaryTest,
  CLIENT,
  GATEWAY,
  MODEL_REGISTRY,
  REPLICAS,
  REQUESTS_PER_SECOND_MAX,
} from "./model/names.ts";
import { LATE_AFTER_US } from "./model/node-outcomes.ts";
import { sampleServedAccuracy, servingObjectives } from "./model/objectives.ts";
import { createPublisher } from "./model/publisher.ts";
import { createRegistryMachine } from "./model/registry.ts";
import { createRegistryServer, localRegistry } from "./model/registry-server.ts";
import { createReplica } from "./model/replica.ts";
import { INITIAL_LIMITS, SETTINGS, settingsSchema } from "./model/settings.ts";
import { createSourcePublisher } from "./model/source-publisher.ts";
import { failedValidOf } from "./model/traffic.ts";
import { varyingRate } from "./model/traffic-pattern.ts";
import { clientNode, loadOn, readClients } from "./read-clients.ts";
import { summarizeServing, takeServingSample } from "./readings.ts";
import { readRequestFigures } from "./request-figures.ts";
import { en } from "./text/en.ts";
import { outcome } from "./text/outcome.ts";
import { PURPOSES } from "./text/purposes.ts";
import { readStableModel } from "./trained-model.ts";

const PARAMETERS = [
  {
    name: "requestsPerSecond",
    title: "Requests per second",
    initial: 60,
    min: 0,
    max: REQUESTS_PER_SECOND_MAX,
  },
  {
    name: "canaryPercent",
    title: "Canary's share of requests (%)",
    initial: 25,
    ...CANARY_PERCENT,
  },
  {
    name: "canaryRequests",
    title: "Canary requests before promotion",
    initial: 60,
    min: 10,
    max: 10_000,
    isWhole: true,
  },
  { name: "canaryTest", title: "Test of a canary's error", initial: "sequential", choices: CANARY_TESTS },
  { name: "latencyObjectiveMs", title: "Latency objective (ms)", initial: 150, min: 10, max: 2_000 },
  { name: "maxBatchSize", title: "Inference batch size", initial: 8, min: 1, max: 32, isWhole: true },
  {
    name: "approvedRange",
    title: "Pre-approved range of the batch size",
    initial: "learnt",
    choices: ["learnt", "declared"],
  },
  { name: "batchWaitMs", title: "Longest wait for a batch (ms)", initial: 0, min: 0, max: 200 },
  {
    name: "warmUpTasks",
    title: "Tasks before an agent publishes",
    initial: 10,
    min: 1,
    max: 10_000,
    isWhole: true,
  },
  {
    name: "trafficPattern",
    title: "Traffic",
    initial: "steady",
    choices: ["steady", "varying"],
  },
] as const satisfies readonly ParameterSpec[];

export type ServingParameters = PlatformParameters & ParametersOf<typeof PARAMETERS>;

const SUPERVISOR = "serving_sup";
const REPLICA_NAMES = Object.values(REPLICAS);

const supervisorModule: Module = defineSupervisor(SUPERVISOR, () => [
  "ok",
  [
    { strategy: "one_for_one", intensity: 30, period: 10 },
    [...[MODEL_REGISTRY, ...REPLICA_NAMES].map((name) => namedServer(name)), GATEWAY_CHILD],
  ],
]);

function cluster({ parameters, task, valuesOf }: ClusterSetup<ServingParameters>): ClusterExtension {
  const given = (name: keyof ServingParameters): number => Number(parameters[name]);
  const shape = shapeFor(task.heldOut);
  const latencyObjectiveUs = 1_000 * given("latencyObjectiveMs");
  const settings = { ...INITIAL_LIMITS, batchSize: given("maxBatchSize"), batchWaitMs: given("batchWaitMs") };
  const sources = valuesOf(MODEL_SOURCES);
  const publishers = sources.length === 0 ? [] : [createSourcePublisher(sources)];
  return {
    catalogue: METRIC_EVENTS,
    metrics: Object.values(METRICS),
    settings: settingsSchema(settings),
    modules: [
      supervisorModule,
      ...publishers,
      balancerModule,
      createClient({
        requestsPerSecond: given("requestsPerSecond"),
        isVarying: parameters.trafficPattern === "varying",
        validationRows: task.heldOut.rows,
        latencyObjectiveUs,
      }),
      createRegistryServer(shape),
      ...REPLICA_NAMES.map(createReplica),
      createGateway({ task, latencyObjectiveUs }, settings),
    ],
    children: () => [namedSupervisor(SUPERVISOR), ...publishers.map(({ name }) => namedServer(name))],
    services: [
      ...[MODEL_REGISTRY, ...publishers.map(({ name }) => name)].map((name) => ({
        name,
        dependsOn: [CONSENSUS],
      })),
      ...[...REPLICA_NAMES, GATEWAY].map((name) => ({ name, dependsOn: [MODEL_REGISTRY] })),
    ],
    machines: [
      createRegistryMachine({
        shape,
        canaryPercent: given("canaryPercent"),
        canaryRequests: given("canaryRequests"),
        canaryTest: parameters.canaryTest as CanaryTest,
      }),
    ],
    // The agents' own networks are served only if no feature offers a model.
    ...(sources.length === 0 && { role: createPublisher(task.heldOut, given("warmUpTasks")) }),
  };
}

/** In the order in which agents try them. */
const TUNED = [
  {
    name: "inference_batch_size",
    setting: "batchSize",
    example: 8,
    title: "batch size",
    fullTitle: "serving batch size",
  },
  { name: "inference_timeout_ms", setting: "timeoutMs", example: 250, title: "timeout", unit: "ms" },
  { name: "inference_pool_size", setting: "poolSize", example: 96, title: "pool size" },
] as const;

const FAILED_SHARE_MAX = 0.01;

/** The gateway's settings that agents tune, by the response times that the nodes measure. */
function liveVariables(parameters: ServingParameters): readonly VariableDefinition[] {
  const { maxBatchSize, latencyObjectiveMs, approvedRange } = parameters;
  const ended = [METRICS.failed.id, METRICS.responseMs.id];
  const initial = { ...INITIAL_LIMITS, batchSize: Number(maxBatchSize) };
  return TUNED.map(({ name, setting }) => ({
    name,
    type: "integer",
    min: SETTINGS[setting].min,
    max: SETTINGS[setting].max,
    scale: "log",
    initial: initial[setting],
    setting: SETTINGS[setting].path,
    metric: "p95 inference response time (ms)",
    objective: { metric: METRICS.responseMs.id, statistic: "p95", target: Number(latencyObjectiveMs) },
    constraints:
      setting === "batchSize" ? [{ metric: METRICS.failed.id, per: ended, atMost: FAILED_SHARE_MAX }] : [],
    load: METRICS.requests.id,
    ...(setting === "batchSize" && approvedRange === "declared" && { addsCapacity: "higher" }),
  }));
}

const VARIABLE_TARGETS: readonly ScenarioVariable[] = TUNED.map(({ setting: _, ...target }) => target);

export const FEATURE: PlatformFeature<ServingParameters> = {
  ...manifest.platformFeature,
  parameters: PARAMETERS,
  campaignParameters: {
    requestsPerSecond: 40,
    canaryPercent: 50,
    canaryRequests: 10,
    warmUpTasks: 1,
  },
  variablesIn: ({ parameters }) => liveVariables(parameters),
  variableTargets: VARIABLE_TARGETS,
  interests: ({ parameters }) => servingInterests(parameters),
  hooks: deploymentHooks,
  cluster,
  needsOutsideNode: () => true,
  extraNodeTitle: "clients",
  readsExtraNodes: true,
  checkers: SERVING_CHECKERS,
  actions: ACTIONS,
  messages: en,
  purposes: PURPOSES,
  outcome,
  sample: takeServingSample,
  sampleTelemetry: readRequestFigures,
  keyResults: [
    ["succeeded", "answered"],
    "late",
    "failed",
    ["latencyMs", "latency (ms)"],
    "headroom",
    ["stable", "model version"],
    ["rollbacks", "model rollbacks"],
  ],
  summarize: (nodes) => ({ serving: summarizeServing(nodes) }),
  trainedModel: readStableModel,
};

// What the agents want of serving. Small batches answer sooner, and large ones leave room for a surge.

function servingInterests(parameters: ServingParameters): Readonly<Record<string, Interest>> {
  const limit = Number(parameters.latencyObjectiveMs);
  return {
    speed: { title: "Fast answers", metric: METRICS.responseMs.id, statistic: "p95", limit, agents: 6 },
    headroom: {
      title: "Headroom for a surge",
      metric: METRICS.headroom.id,
      direction: "maximize",
      limit: 3,
      agents: 4,
    },
  };
}

// How serving is reached from outside the cluster: its clients and their objectives, a readiness check, and draining.

const TRADE_OFF = { variable: "inference_batch_size", ends: ["faster answers", "more capacity"] } as const;

/** The gateway is the last of a node's servers to start. */
function hasLoadedModel(ctx: Context): boolean {
  return ctx.whereis(GATEWAY) !== undefined && localRegistry(ctx)?.stable != null;
}

/** The node stops all the same if the load balancer cannot be reached. */
function* drain(ctx: Context, timeoutUs: number): Blocking<void> {
  yield* tryCall(ctx, { name: BALANCER, node: outsideNode(ctx) ?? ctx.node }, ctx.node, timeoutUs);
}

/** Their machines are no part of the experiment, and a handler that takes time would cost the simulator a second event. */
function withoutCost(name: string): ChildSpec {
  return { id: name, start: ["gen_server", "start_link", [name, null, { name, costUs: 0 }]] };
}

function deploymentHooks({ parameters }: PlatformSetup<ServingParameters>): readonly HookValue[] {
  const objectiveMs = Number(parameters.latencyObjectiveMs);
  return [
    OUTCOME_SAMPLERS.add(sampleServedAccuracy),
    ...servingObjectives(objectiveMs).map(SERVICE_LEVEL_OBJECTIVES.add),
    LATE_AFTER_US.add(1_000 * objectiveMs),
    CLIENT_FIGURES.add({
      metric: METRICS.responseMs.id,
      failures: METRICS.failed.id,
      secondIn: (telemetry) => featureSample(telemetry, "serving"),
      objectiveMs,
      readNow: readRequestFigures,
      readLateOrFailed(nodes) {
        const { late, failed } = readClients(nodes);
        return late + failed;
      },
      tradeOff: TRADE_OFF,
      handWrittenRule: {
        variable: TRADE_OFF.variable,
        everyUs: 250_000,
        start: (world) => startAimd(world, "backlog"),
      },
      setLoad: (requests) => ({ kind: "set_inference_load", target: "network", requests }),
      ...(parameters.trafficPattern === "varying" && {
        restorePattern: { kind: "restore_inference_load", target: "network" },
        patternRate: (nowUs: number) => varyingRate(Number(parameters.requestsPerSecond), nowUs),
      }),
      readLoad: (nodes) => loadOn(clientNode(nodes), Number(parameters.requestsPerSecond)),
    }),
    OUTSIDE_CLIENTS.add({
      children: [BALANCER, CLIENT].map(withoutCost),
      balancer: BALANCER,
      readFailed: (nodes) => failedValidOf(readClients(nodes)),
    }),
    READINESS_CHECKS.add(hasLoadedModel),
    PRE_STOP.add(drain),
  ];
}
