/**
 * tune-digits: agents on three nodes train small digit classifiers with different hyperparameters. A study on the first node
 * suggests them, prunes unpromising trials, and keeps its results across crashes.
 */

import { summaryIn } from "#analysis/catalog.ts";
import type { Module, Node } from "#beam/kernel/index.ts";
import { PLATFORM_MODULES } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type {
  ParameterSpec,
  Parameters,
  ParametersOf,
  Resources,
  Scenario,
  ScenarioChart,
} from "#beam/world/scenario.ts";
import { createDatasetModule } from "#mabeam/agents/core/index.ts";
import { digitsOf } from "#ml/learning/index.ts";
import { SAMPLERS } from "#ml/samplers/index.ts";
import { STUDY_CHECKERS } from "../checkers/index.ts";
import { manifest } from "../manifest.ts";
import { spaceOf } from "../model/digits-space.ts";
import {
  bestTrial,
  PRUNERS,
  type PrunerName,
  STUDY,
  STUDY_MODULES,
  STUDY_ROOM,
  type StudyPlan,
  TUNER_ROOM,
  type TunerPlan,
} from "../model/index.ts";
import { readStudy } from "../readings/study.ts";
import { readTrialRecords } from "../readings/trial-records.ts";

const STUDY_NODE = 0;
const NODES = 4;
const AGENTS_MAX = 24;
const TRAINED_ON = "digits_train";
const MEASURED_ON = "digits_held_out";

export const STUDY_CHARTS: readonly ScenarioChart[] = [
  {
    id: "best",
    title: "Best validation error",
    unit: "%",
    kind: "level",
    better: "lower",
    read(nodes): Readonly<Record<string, number>> {
      const best = bestTrial(readStudy(nodes)?.trials ?? [])?.value;
      return typeof best === "number" ? { "best so far": 100 * best } : {};
    },
  },
  {
    id: "trials",
    title: "Trials by state",
    unit: "",
    kind: "level",
    read: countsOf,
  },
];

function countsOf(nodes: readonly Node[]): Readonly<Record<string, number>> {
  const study = readStudy(nodes);
  if (study === undefined) return {};
  const count = (state: string): number => study.trials.filter((trial) => trial.state === state).length;
  return { complete: count("complete"), pruned: count("pruned"), failed: count("fail") };
}

/** The parameters that configure a study, such as its sampler and pruner. */
export const STUDY_PARAMETERS = [
  { name: "sampler", title: "Sampler", initial: "tpe", choices: SAMPLERS.map(({ id }) => id) },
  { name: "pruner", title: "Pruner", initial: "median", choices: PRUNERS },
] as const satisfies readonly ParameterSpec[];

export function studyPlan(parameters: TuneDigitsParameters): StudyPlan {
  return {
    sampler: String(parameters.sampler),
    pruner: parameters.pruner as PrunerName,
    trialsMax: Number(parameters.trials),
  };
}

/** Agents are dealt out to the nodes in turn. */
function tunerPlans(node: number, parameters: TuneDigitsParameters): readonly TunerPlan[] {
  const names = Array.from({ length: Number(parameters.agents) }, (_, i) => `agent_${i + 1}`);
  return names
    .filter((_, i) => 1 + (i % (NODES - 1)) === node)
    .map((name) => ({
      name,
      study: { name: STUDY, node: STUDY_NODE },
      dataset: TRAINED_ON,
      heldOut: MEASURED_ON,
    }));
}

function code(_parameters: Parameters, resources: Resources): readonly Module[] {
  const { train, heldOut } = digitsOf(resources);
  const data = [createDatasetModule(TRAINED_ON, train), createDatasetModule(MEASURED_ON, heldOut)];
  return [...PLATFORM_MODULES, ROOT, ...STUDY_MODULES, ...data];
}

const PARAMETERS = [
  ...STUDY_PARAMETERS,
  { name: "agents", title: "Trial agents", initial: 6, min: 1, max: AGENTS_MAX, isWhole: true },
  { name: "trials", title: "Number of trials", initial: 100, min: 1, max: 1_000, isWhole: true },
] as const satisfies readonly ParameterSpec[];

export type TuneDigitsParameters = ParametersOf<typeof PARAMETERS>;

export const tuneDigits: Scenario<TuneDigitsParameters> = {
  ...summaryIn(manifest, "tune-digits"),
  nodes: NODES,
  link: { latencyUs: { kind: "shifted_exponential", shift: 1_000, mean: 1_000 }, minUs: 1_000, lossPpm: 0 },
  schedulers: AGENTS_MAX / (NODES - 1),
  handlerCostUs: 20,
  parameters: PARAMETERS,
  resources: ["digits"],
  charts: STUDY_CHARTS,
  trials: (nodes) => readTrialRecords(nodes, spaceOf),
  checkers: [...STUDY_CHECKERS, ...SUPERVISION_CHECKERS],
  code,
  boot: (node, parameters) =>
    node === STUDY_NODE
      ? ["root", "start", [STUDY_ROOM, studyPlan(parameters)]]
      : ["root", "start", [TUNER_ROOM, tunerPlans(node, parameters)]],
};
