/** The scenario for one problem: the study server on n1, and workers on the other nodes. */

import { summaryIn } from "#analysis/catalog.ts";
import { type Context, emit, type Term } from "#beam/kernel/index.ts";
import { type ChildSpec, defineSupervisor, namedServer, PLATFORM_MODULES } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario } from "#beam/world/scenario.ts";
import { pointAt, SAMPLERS } from "#ml/samplers/index.ts";
import {
  bestTrial,
  readStudy,
  readTrialRecords,
  STUDY,
  STUDY_CHECKERS,
  type StudyTrial,
  studyModule,
  subjectModule,
  type TrialLog,
} from "../../studies/index.ts";
import { manifest } from "../manifest.ts";
import { evaluatorModule, STUDY_NODE } from "../model/evaluator.ts";
import { type Problem, problemModule, signOf } from "../model/problem.ts";
import { readBest } from "../model/trials.ts";
import { en } from "../text/en.ts";

const NODES = 4;

function server(module: string, name: string, args: Term): ChildSpec {
  return namedServer(name, args, module);
}

function childrenOf(node: number, { sampler, trials, workers }: StudyParameters): readonly ChildSpec[] {
  if (node === STUDY_NODE) return [server(STUDY, STUDY, { sampler, pruner: "none", trialsMax: trials })];
  return Array.from({ length: Number(workers) }, (_, i) => `worker_${i + 1}`)
    .filter((_, i) => 1 + (i % (NODES - 1)) === node)
    .map((name) => server(evaluatorModule.name, name, name));
}

const supervisor = defineSupervisor("objective_sup", (ctx, parameters: StudyParameters) => [
  "ok",
  [{ strategy: "one_for_one", intensity: 10, period: 10 }, childrenOf(ctx.node, parameters)],
]);

/** A single lost worker is not the objective's fault; an infeasible point, or one that fails twice, is. */
function requireResult(problem: Problem, before: TrialLog, failed: StudyTrial, trialsMax: number): void {
  const trials = before.with(failed.number, failed);
  if (trials.length < trialsMax || trials.some(({ state }) => state !== "fail")) return;
  const blamed = trials.find(({ isInfeasible, retryOf }) => isInfeasible === true || retryOf !== null);
  if (blamed === undefined) return;
  const cause = blamed.isInfeasible ? "it gave NaN or an infinite value" : "two workers exited";
  const point = JSON.stringify(pointAt(problem.space, blamed.place));
  throw new Error(`every trial of ${problem.id} failed; at ${point} ${cause}`);
}

const PARAMETERS = [
  { name: "sampler", title: "Sampler", initial: "tpe", choices: SAMPLERS.map(({ id }) => id) },
  { name: "trials", title: "Trials", initial: 100, min: 1, max: 1_000, isWhole: true },
  { name: "workers", title: "Workers", initial: 3, min: 1, max: 24, isWhole: true },
] as const satisfies readonly ParameterSpec[];

export type StudyParameters = ParametersOf<typeof PARAMETERS>;

export function studyOf(problem: Problem): Scenario<StudyParameters> {
  const announce = (ctx: Context, before: TrialLog, ended: StudyTrial, trialsMax: number): void => {
    const { number, agent, value, isInfeasible } = ended;
    const trial = { trial: number, worker: agent };
    if (value === null) {
      emit(ctx, isInfeasible ? "objective.infeasible" : "objective.trial_failed", trial);
      requireResult(problem, before, ended, trialsMax);
      return;
    }
    const isBest = value < (bestTrial(before)?.value ?? Number.POSITIVE_INFINITY);
    const shown = Number((signOf(problem) * value).toPrecision(6));
    emit(ctx, isBest ? "objective.improved" : "objective.evaluated", { ...trial, value: shown });
  };
  const subject = subjectModule({ spaceOf: () => problem.space, announce });
  return {
    ...summaryIn(manifest, "objective"),
    nodes: NODES,
    link: { latencyUs: { kind: "uniform", low: 1_000, high: 3_000 }, minUs: 1_000, lossPpm: 0 },
    schedulers: 4,
    handlerCostUs: 20,
    parameters: PARAMETERS,
    resources: [],
    messages: { en },
    charts: [
      {
        id: "best",
        title: "Best value so far",
        unit: "",
        kind: "level",
        better: signOf(problem) > 0 ? "lower" : "higher",
        read(nodes): Readonly<Record<string, number>> {
          const best = readBest(problem, nodes)?.value;
          return typeof best === "number" ? { best } : {};
        },
      },
    ],
    summarize: (nodes) => ({
      objective: problem.id,
      direction: problem.direction,
      complete: readStudy(nodes)?.trials.filter(({ state }) => state === "complete").length ?? null,
      best: readBest(problem, nodes),
    }),
    trials: (nodes) => readTrialRecords(nodes, () => problem.space, signOf(problem)),
    checkers: [...STUDY_CHECKERS, ...SUPERVISION_CHECKERS],
    code: () => [
      ...PLATFORM_MODULES,
      ROOT,
      supervisor,
      studyModule,
      subject,
      evaluatorModule,
      problemModule(problem),
    ],
    boot: (_node, parameters) => ["root", "start", [supervisor.name, parameters]],
  };
}
