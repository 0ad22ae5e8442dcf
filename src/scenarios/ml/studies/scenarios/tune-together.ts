/**
 * tune-together: ten agents train digit classifiers with a learning rate that is far too small. Meanwhile a study tries other
 * settings on fresh networks, and its owner then proposes the best to the ten, which evaluate them and vote.
 */

import { summaryIn } from "../../../../analysis/catalog.ts";
import type { ChildSpec } from "../../../../engine/otp/index.ts";
import type { ParameterSpec, Parameters, ParametersOf, Scenario } from "../../../../engine/world/scenario.ts";
import { createDatasetModule } from "../../../../platform/mabeam/agents/index.ts";
import { digitsOf } from "../../../../platform/mabeam/learning/index.ts";
import {
  CLUSTER_NODES,
  type ClusterParameters,
  clusterBoot,
  clusterCode,
  guardFor,
  learningCluster,
  MOMENTUM,
  variableSpecs,
} from "../../learning/index.ts";
import { proposesBest, STUDY_CHECKERS } from "../checkers/index.ts";
import { manifest } from "../manifest.ts";
import {
  STUDY,
  STUDY_MODULES,
  STUDY_OWNER_CHILD,
  STUDY_ROOM,
  studyOwnerModule,
  TUNER_ROOM,
  type TunerPlan,
} from "../model/index.ts";
import { STUDY_CHARTS, STUDY_PARAMETERS, studyPlan } from "./tune-digits.ts";

const STUDY_NODE = 0;
const TUNERS_MAX = 12;
const TRAINED_ON = "digits_train";
/** As fast as the agents that learn. */
const FLOPS_PER_SECOND = 100_000_000;

/** What is tuned is what the agents can change while they learn. */
const TUNED = ["learning_rate", MOMENTUM.name];

/** Tasks are frequent, so that a gain or harm shows soon. Experiments are off, so that they do not disturb the guarded variables. */
const INITIAL: Parameters = { taskEveryMs: 250, trialEveryTasks: 0 } satisfies ClusterParameters;

/** Tuners are distributed over the nodes that do not run the study server. */
function tunersOf(node: number, parameters: TuneTogetherParameters): readonly TunerPlan[] {
  const names = Array.from({ length: Number(parameters.tuners) }, (_, i) => `tuner_${i + 1}`);
  return names
    .filter((_, i) => 1 + (i % (CLUSTER_NODES - 1)) === node)
    .map((name) => ({
      name,
      study: { name: STUDY, node: STUDY_NODE },
      dataset: TRAINED_ON,
      heldOut: "digits_held_out",
      flopsPerSecond: FLOPS_PER_SECOND,
    }));
}

function roomOf(module: string, plan: unknown): ChildSpec {
  const start = ["supervisor", "start_link", [module, plan as never, { name: module }]] as const;
  return { id: module, type: "supervisor", start };
}

const PARAMETERS = [
  ...learningCluster.parameters.map((spec) => ({ ...spec, initial: INITIAL[spec.name] ?? spec.initial })),
  ...STUDY_PARAMETERS,
  { name: "tuners", title: "Trial agents", initial: 4, min: 1, max: TUNERS_MAX, isWhole: true },
  { name: "trials", title: "Number of trials", initial: 24, min: 1, max: 1_000, isWhole: true },
] as const satisfies readonly ParameterSpec[];

type TuneTogetherParameters = ClusterParameters & ParametersOf<typeof PARAMETERS>;

export const tuneTogether: Scenario<TuneTogetherParameters> = {
  ...learningCluster,
  ...summaryIn(manifest, "tune-together"),
  schedulers: 4,
  parameters: PARAMETERS,
  campaignParameters: {
    taskEveryMs: 400,
    trialEveryTasks: 0,
    agentsPerNode: 1,
    deadlineMs: 1_000,
    tuners: 2,
    trials: 3,
  },
  charts: STUDY_CHARTS,
  checkers: [...learningCluster.checkers, ...STUDY_CHECKERS, proposesBest],
  variables: [...(learningCluster.variables ?? []), { name: MOMENTUM.name, example: 0.95 }],
  code: (parameters, resources) => [
    ...clusterCode(parameters, resources),
    ...STUDY_MODULES,
    studyOwnerModule,
    createDatasetModule(TRAINED_ON, digitsOf(resources).train),
  ],
  boot: (node, parameters) =>
    clusterBoot(node, parameters, {
      variables: { specs: [...variableSpecs(parameters), MOMENTUM], guard: guardFor(parameters) },
      children:
        node === STUDY_NODE
          ? [roomOf(STUDY_ROOM, { ...studyPlan(parameters), parameters: TUNED }), STUDY_OWNER_CHILD]
          : [roomOf(TUNER_ROOM, tunersOf(node, parameters))],
    }),
};
