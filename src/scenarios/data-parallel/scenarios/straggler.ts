/**
 * straggler: the same model is trained three times side by side, each time by eight workers of which one is four times slower.
 * One server waits for all workers, one for all but the last, and one for none. Which has learnt most when time is up?
 */

import { summaryIn } from "#analysis/catalog.ts";
import type { Module, Node } from "#beam/kernel/index.ts";
import { type ChildSpec, defineSupervisor, namedServer, PLATFORM_MODULES } from "#beam/otp/index.ts";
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
import { createDatasetModule, createShardModules } from "#mabeam/agents/core/index.ts";
import { DIGITS_SHAPE, digitsOf } from "#ml/learning/index.ts";
import { manifest } from "../manifest.ts";
import {
  type Gathering,
  gradientWorkerModule,
  PARAMETER_SERVER,
  parameterServerModule,
  readTraining,
  type TrainingPlan,
  type TrainingReading,
  type WorkerPlan,
  workerName,
} from "../model/index.ts";
import { STEP_US, WORKERS } from "../model/team.ts";

const WAYS: readonly (readonly [way: Gathering, name: string])[] = [
  ["synchronous", "waits for all"],
  ["one_backup", "waits for seven"],
  ["asynchronous", "waits for nobody"],
];

function readingsOf(nodes: readonly Node[]): readonly TrainingReading[] {
  return nodes.flatMap((node) => {
    const pid = node.names.get(PARAMETER_SERVER);
    const process = pid === undefined ? undefined : node.find(pid);
    return (process === undefined ? undefined : readTraining(process)) ?? [];
  });
}

/** A chart with one line per training mode, labelled with its display name. */
function eachWay(pick: (reading: TrainingReading) => number | null): ScenarioChart["read"] {
  return (nodes) => {
    const lines: Record<string, number> = {};
    for (const reading of readingsOf(nodes)) {
      const name = WAYS.find(([way]) => way === reading.way)?.[1] ?? reading.way;
      const value = pick(reading);
      if (value !== null) lines[name] = value;
    }
    return lines;
  };
}

const CHARTS: readonly ScenarioChart[] = [
  {
    id: "loss",
    title: "Validation loss",
    unit: "nats",
    kind: "level",
    better: "lower",
    read: eachWay((one) => one.loss),
  },
  {
    id: "updates",
    title: "Model updates",
    unit: "per s",
    kind: "count",
    better: "higher",
    read: eachWay((one) => one.updates),
  },
  {
    id: "staleness",
    title: "Gradient staleness in updates, p95",
    unit: "",
    kind: "level",
    read: eachWay((one) => one.stalenessP95),
  },
];

const trainingRoot = defineSupervisor("training_root", (_ctx, [plan, workers]: Args) => {
  const server: ChildSpec = namedServer(PARAMETER_SERVER, plan as never);
  const team = workers.map((one): ChildSpec => {
    const name = workerName(one.worker);
    return namedServer(name, one as never, gradientWorkerModule.name);
  });
  return ["ok", [{ strategy: "rest_for_one", intensity: 10, period: 60 }, [server, ...team]]];
});

type Args = readonly [plan: TrainingPlan, workers: readonly WorkerPlan[]];

function argsOf(node: number, parameters: StragglerParameters): Args {
  const number = (name: keyof StragglerParameters): number => Number(parameters[name]);
  const plan = {
    way: WAYS[node]?.[0] ?? "synchronous",
    workers: WORKERS,
    shape: DIGITS_SHAPE,
    heldOut: "digits_held_out",
  };
  const workers = Array.from({ length: WORKERS }, (_, worker) => ({
    worker,
    shape: DIGITS_SHAPE,
    dataset: `digits/${worker}`,
    batchSize: number("batchSize"),
    learningRate: number("learningRate"),
    stepUs: STEP_US,
    slowFactor: number("slowFactor"),
    slowPerMille: worker < number("slowWorkers") ? 1_000 : number("slowPerMille"),
  }));
  return [plan, workers];
}

function code(_parameters: Parameters, resources: Resources): readonly Module[] {
  const { train, heldOut } = digitsOf(resources);
  const data = [
    ...createShardModules("digits", train, WORKERS),
    createDatasetModule("digits_held_out", heldOut),
  ];
  return [...PLATFORM_MODULES, ROOT, trainingRoot, parameterServerModule, gradientWorkerModule, ...data];
}

const PARAMETERS = [
  {
    name: "slowWorkers",
    title: "Stragglers",
    initial: 1,
    min: 0,
    max: WORKERS,
    isWhole: true,
  },
  { name: "slowFactor", title: "Slowdown factor", initial: 4, min: 1, max: 100 },
  {
    name: "slowPerMille",
    title: "Slow steps of other workers (per 1,000)",
    initial: 0,
    min: 0,
    max: 1_000,
  },
  { name: "learningRate", title: "Learning rate", initial: 0.15, min: 0.000_01, max: 10 },
  {
    name: "batchSize",
    title: "Batch size per worker",
    initial: 16,
    min: 1,
    max: 128,
    isWhole: true,
  },
] as const satisfies readonly ParameterSpec[];

export type StragglerParameters = ParametersOf<typeof PARAMETERS>;

export const straggler: Scenario<StragglerParameters> = {
  ...summaryIn(manifest, "straggler"),
  nodes: WAYS.length,
  link: { latencyUs: { kind: "constant", value: 1_000 }, minUs: 1_000, lossPpm: 0 },
  schedulers: WORKERS + 1,
  handlerCostUs: 0,
  parameters: PARAMETERS,
  resources: ["digits"],
  charts: CHARTS,
  checkers: SUPERVISION_CHECKERS,
  code,
  boot: (node, parameters) => ["root", "start", ["training_root", argsOf(node, parameters) as never]],
};
