/** Federated learning as a feature of the platform: the agents train one global model by FedAvg, each on its own skewed shard. */

import type { ParameterSpec, ParametersOf } from "#beam/world/scenario.ts";
import { CONSENSUS } from "#foundation/consensus/index.ts";
import { createDatasetModule, TRAINING_COMPARISON } from "#mabeam/agents/core/index.ts";
import {
  type ClusterExtension,
  MODEL_SOURCES,
  nameScores,
  type PlatformFeature,
  type PlatformParameters,
  type PlatformSetup,
} from "#mabeam/platform/index.ts";
import { coordinatorChild, coordinatorModule, roundMachine } from "#mabeam/rounds/index.ts";
import { ACTIONS } from "./actions.ts";
import { CHECKERS } from "./checkers.ts";
import { manifest } from "./manifest.ts";
import { clientRole, shardName } from "./model/client.ts";
import type { RoundParameters } from "./model/federation.ts";
import { AGENTS_MAX, AGGREGATORS, FEDERATION } from "./model/names.ts";
import { dirichletShards } from "./model/partition.ts";
import { federatedProtocol } from "./model/server.ts";
import { whyTooMany } from "./model/team-size.ts";
import { compareByTrial } from "./model/trial-client.ts";
import { federationResults, summarizeFederation } from "./readings.ts";
import { en } from "./text/en.ts";
import { globalModelSource, readGlobalModel } from "./trained-model.ts";
import { krumWarnings } from "./warnings.ts";

const AGENT_COUNT = { min: 0, max: AGENTS_MAX, isWhole: true } as const;
const DURATION_MS = { min: 100, max: 60_000, group: "Rounds" } as const;

const PARAMETERS = [
  { name: "aggregator", title: "Aggregation rule", initial: "mean", choices: AGGREGATORS },
  { name: "meanBaseline", title: "Also train by the plain mean, for comparison", initial: false },
  { name: "poisoned", title: "Poisoned agents", initial: 0, ...AGENT_COUNT },
  { name: "poisonFactor", title: "Scale of a poisoned update", initial: 10, min: 0, max: 1_000 },
  {
    name: "assumedAttackers",
    title: "Attackers that trimmed mean and Krum assume",
    initial: 2,
    ...AGENT_COUNT,
  },
  { name: "stragglers", title: "Stragglers", initial: 1, ...AGENT_COUNT },
  { name: "dropoutPercent", title: "Dropout per round (%)", initial: 5, min: 0, max: 100 },
  { name: "alpha", title: "Dirichlet α (lower: more label skew)", initial: 0.5, min: 0.01, max: 1_000 },
  { name: "partitionSeed", title: "Seed of the shards", initial: 1, min: 0, max: 1_000_000, isWhole: true },
  {
    name: "localSteps",
    title: "Local steps per round",
    initial: 10,
    min: 1,
    max: 200,
    isWhole: true,
    group: "Rounds",
  },
  {
    name: "localTrials",
    title: "Agents search for hyperparameters",
    initial: true,
    group: "Rounds",
  },
  { name: "roundMs", title: "Shortest round (ms)", initial: 500, ...DURATION_MS },
  { name: "roundDeadlineMs", title: "Deadline for updates (ms)", initial: 800, ...DURATION_MS },
] as const satisfies readonly ParameterSpec[];

export type FederatedParameters = PlatformParameters & ParametersOf<typeof PARAMETERS>;

function cluster({ parameters: given, task }: PlatformSetup<FederatedParameters>): ClusterExtension {
  const parameters = given as RoundParameters;
  const { nodes, agentsPerNode, alpha, partitionSeed } = parameters;
  const shards = dirichletShards(task.train, nodes * agentsPerNode, alpha, partitionSeed);
  const protocol = federatedProtocol(parameters, task.heldOut);
  return {
    modules: [
      coordinatorModule(protocol),
      ...shards.map((shard, i) => createDatasetModule(shardName(i), shard)),
    ],
    children: () => [coordinatorChild(FEDERATION)],
    services: [{ name: FEDERATION, dependsOn: [CONSENSUS] }],
    machines: [roundMachine(protocol)],
    role: clientRole(parameters, shards.length),
  };
}

export const FEATURE: PlatformFeature<FederatedParameters> = {
  ...manifest.platformFeature,
  parameters: PARAMETERS,
  // The platform's rate is too low on purpose, for the search to find. A federation's search is slower.
  defaults: { learningRate: 0.1 },
  campaignParameters: { localSteps: 2, roundMs: 300, roundDeadlineMs: 500 },
  check: (parameters) =>
    whyTooMany("poisoned", Number(parameters.poisoned), parameters) ??
    whyTooMany("stragglers", Number(parameters.stragglers), parameters),
  warnings: krumWarnings,
  hooks: ({ task }) => [MODEL_SOURCES.add(globalModelSource(task)), TRAINING_COMPARISON.add(compareByTrial)],
  cluster,
  checkers: CHECKERS,
  actions: ACTIONS,
  messages: en,
  trainedModel: readGlobalModel,
  sample: summarizeFederation,
  results: federationResults,
  summarize(nodes, { parameters }) {
    const summary = summarizeFederation(nodes);
    return {
      federated: summary && { ...nameScores(nodes, summary), warnings: krumWarnings(nodes, parameters) },
    };
  },
};
