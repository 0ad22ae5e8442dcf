/**
 * tune-together: ten agents train digit classifiers with a learning rate that is far too small. Meanwhile a study tries other
 * settings on fresh networks, and its owner then proposes the best to the ten, which evaluate them and vote.
 */

import { summaryIn } from "#analysis/catalog.ts";
import type { Invite } from "#analysis/run/invitations.ts";
import type { ChildSpec } from "#beam/otp/index.ts";
import type { ParameterSpec, ParametersOf, Scenario } from "#beam/world/scenario.ts";
import { createDatasetModule } from "#mabeam/agents/core/index.ts";
import type { PlatformFeature, PlatformParameters } from "#mabeam/platform/index.ts";
import { digitsOf } from "#ml/learning/index.ts";
import { pointAt } from "#ml/samplers/index.ts";
import { rolloutPreset } from "../../distributed-training/index.ts";
import { proposesBest, STUDY_CHECKERS } from "../checkers/index.ts";
import { manifest } from "../manifest.ts";
import {
  bestTrial,
  STUDY,
  STUDY_MODULES,
  STUDY_OWNER_CHILD,
  STUDY_ROOM,
  spaceOf,
  studyOwnerModule,
  TUNER_ROOM,
  type TunerPlan,
} from "../model/index.ts";
import { readStudy } from "../readings/study.ts";
import { STUDY_CHARTS, STUDY_PARAMETERS, studyPlan } from "./tune-digits.ts";

const STUDY_NODE = 0;
const TUNERS_MAX = 12;
const TRAINED_ON = "study_train";
const MEASURED_ON = "study_held_out";
/** As fast as the agents that learn. */
const FLOPS_PER_SECOND = 100_000_000;

/** What is tuned is what the agents can change while they learn. */
const TUNED = ["learning_rate", "momentum"];

/** Tuners are distributed over the nodes that do not run the study server, if there are any. */
function tunersOf(node: number, parameters: TuneTogetherParameters): readonly TunerPlan[] {
  const names = Array.from({ length: Number(parameters.tuners) }, (_, i) => `tuner_${i + 1}`);
  const nodes = Number(parameters.nodes);
  return names
    .filter((_, i) => (1 + (i % Math.max(1, nodes - 1))) % nodes === node)
    .map((name) => ({
      name,
      study: { name: STUDY, node: STUDY_NODE },
      dataset: TRAINED_ON,
      heldOut: MEASURED_ON,
      flopsPerSecond: FLOPS_PER_SECOND,
    }));
}

function roomOf(module: string, plan: unknown): ChildSpec {
  const start = ["supervisor", "start_link", [module, plan as never, { name: module }]] as const;
  return { id: module, type: "supervisor", start };
}

const PARAMETERS = [
  ...STUDY_PARAMETERS,
  { name: "tuners", title: "Trial agents", initial: 4, min: 1, max: TUNERS_MAX, isWhole: true },
  { name: "trials", title: "Number of trials", initial: 24, min: 1, max: 1_000, isWhole: true },
] as const satisfies readonly ParameterSpec[];

type TuneTogetherParameters = PlatformParameters & ParametersOf<typeof PARAMETERS>;

const STUDY_BESIDE_TRAINING: PlatformFeature<TuneTogetherParameters> = {
  id: "study",
  title: "Study",
  summary: "A study looks for better hyperparameters, and proposes the best.",
  parameters: PARAMETERS,
  check: ({ data }) =>
    data ? "the study of tune-together trains on the digits; leave out the table" : undefined,
  charts: STUDY_CHARTS,
  checkers: [...STUDY_CHECKERS, proposesBest],
  cluster({ parameters, resources }) {
    const { train, heldOut } = digitsOf(resources);
    const data = [createDatasetModule(TRAINED_ON, train), createDatasetModule(MEASURED_ON, heldOut)];
    const study = [roomOf(STUDY_ROOM, { ...studyPlan(parameters), parameters: TUNED }), STUDY_OWNER_CHILD];
    return {
      modules: [...STUDY_MODULES, studyOwnerModule, ...data],
      children: (node) => [
        ...(node === STUDY_NODE ? study : []),
        roomOf(TUNER_ROOM, tunersOf(node, parameters)),
      ],
    };
  },
};

const inviteToProposeBest: Invite = ({ nodes }) => {
  const best = bestTrial(readStudy(nodes)?.trials ?? []);
  if (best === undefined) return undefined;
  const { learning_rate: value = 0, momentum } = pointAt(spaceOf(TUNED), best.place);
  const action = { kind: "propose", target: "learning_rate", value, also: [`momentum=${momentum}`] } as const;
  return { target: action.target, label: "Propose the best trial so far", action };
};

export const tuneTogether: Scenario = rolloutPreset({
  summary: summaryIn(manifest, "tune-together"),
  invitation: inviteToProposeBest,
  features: [STUDY_BESIDE_TRAINING],
  campaignParameters: { taskEveryMs: 400, trialEveryTasks: 0, tuners: 2, trials: 3 },
});
