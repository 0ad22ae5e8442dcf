/** Gradient boosting as a feature of the platform: each agent holds a shard, and the trees are committed through Raft. */

import { mistake } from "#beam/base/index.ts";
import { namedServer } from "#beam/otp/index.ts";
import { isReference } from "#beam/world/attachments.ts";
import { CONSENSUS } from "#foundation/consensus/index.ts";
import {
  type ClusterExtension,
  MODEL_SOURCES,
  type PlatformFeature,
  type PlatformParameters,
  type PlatformSetup,
} from "#mabeam/platform/index.ts";
import { READER_VERSION, type ReaderVersion } from "#ml/learning/index.ts";
import { ACTIONS } from "./actions.ts";
import { liveness } from "./checkers/liveness.ts";
import { matchesOneLearner } from "./checkers/one-learner.ts";
import { manifest } from "./manifest.ts";
import { COORDINATOR } from "./model/coordinator.ts";
import { MACHINE } from "./model/machine.ts";
import { BOOSTING } from "./model/names.ts";
import { type BoostingParameters, INITIAL, initialValues, PARAMETERS, typed } from "./model/parameters.ts";
import { ROLE } from "./model/role.ts";
import { readTask } from "./model/task.ts";
import { dataModule, TrainingData } from "./model/training-data.ts";
import { votingLoss } from "./model/trials.ts";
import { variablesWith } from "./model/variables.ts";
import { trainingResult } from "./model-file/of-run.ts";
import { readLosses, summarizeTraining } from "./readings.ts";
import { en } from "./text/en.ts";
import { boostedTreesSource, readFinalModel } from "./trained-model.ts";

function dataFor({ parameters, resources }: PlatformSetup<PlatformParameters>): TrainingData {
  const task = readTask(parameters, resources);
  return new TrainingData(
    task.ok ? task.value : mistake(task.error),
    typed(parameters),
    // A shipped table was never taken in from a file, so it has no older reading to keep.
    isReference(String(parameters.data)) ? (parameters.tableReader as ReaderVersion) : READER_VERSION,
  );
}

function cluster(setup: PlatformSetup<PlatformParameters>): ClusterExtension {
  return {
    modules: [COORDINATOR, dataModule(dataFor(setup))],
    children: () => [namedServer(BOOSTING)],
    services: [{ name: BOOSTING, dependsOn: [CONSENSUS] }],
    machines: [MACHINE],
    role: ROLE,
  };
}

export const FEATURE: PlatformFeature<PlatformParameters & Partial<BoostingParameters>> = {
  ...manifest.platformFeature,
  parameters: PARAMETERS,
  // Many cheap rounds, so that faults meet a training that is under way.
  campaignParameters: {
    treeDepth: 2,
    tuningTrials: 1,
    tuningRows: 50,
    boostingRounds: 60,
    patience: 0,
    rowShare: 0.1,
    minLeafRows: 2,
    levelMs: 80,
  },
  check(parameters, resources) {
    const task = readTask(parameters, resources);
    return task.ok ? undefined : task.error;
  },
  variables: variablesWith(INITIAL, () => mistake("only a run has rows to measure a value on")),
  variablesIn(setup) {
    const data = dataFor(setup);
    return variablesWith(initialValues(data.parameters), (values, agent) => votingLoss(data, values, agent));
  },
  hooks: (setup) => [MODEL_SOURCES.add(boostedTreesSource(setup.task, dataFor(setup).task))],
  cluster,
  checkers: [matchesOneLearner, liveness],
  actions: ACTIONS,
  messages: en,
  trainedModel: readFinalModel,
  sampleTelemetry: readLosses,
  keyResults: ["phase", "validationLoss", "testLoss", "fingerprint", "rounds"],
  summarize: (nodes) => {
    const training = summarizeTraining(nodes);
    return { boosting: training && { ...training, ...trainingResult(nodes) } };
  },
};
