/** python-objective: the black-box study, with workers that call a Python function. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Term } from "#beam/kernel/index.ts";
import { type ChildSpec, defineSupervisor, namedServer } from "#beam/otp/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { type Problem, type StudyParameters, studyOf } from "../../black-box/index.ts";
import { STUDY } from "../../studies/index.ts";
import { callCheckers } from "../checkers.ts";
import { manifest } from "../manifest.ts";
import { callLogChild, callLogModule, readCallTotals } from "../model/call-log.ts";
import { functionModule, PYTHON, type UserFunction } from "../model/contract.ts";
import { STUDY_NODE, workerModule } from "../model/worker.ts";
import { en } from "../text/en.ts";

const RESTARTS_PER_WORKER = 10;

function server(module: string, name: string, args: Term): ChildSpec {
  return namedServer(name, args, module);
}

/** Gives up on an objective that nearly always fails. */
const workerSupervisor = defineSupervisor("worker_sup", (_ctx, workers: readonly ChildSpec[]) => [
  "ok",
  [{ strategy: "one_for_one", intensity: RESTARTS_PER_WORKER * workers.length, period: 5 }, workers],
]);

export function objectiveScenario(problem: Problem, objective: UserFunction): Scenario<StudyParameters> {
  const study = studyOf(problem);
  const sign = problem.direction === "minimize" ? 1 : -1;
  const childrenOf = (node: number, { sampler, trials, workers }: StudyParameters): readonly ChildSpec[] => {
    if (node === STUDY_NODE) return [server(STUDY, STUDY, { sampler, pruner: "none", trialsMax: trials })];
    const own = Array.from({ length: Number(workers) }, (_, i) => `worker_${i + 1}`)
      .filter((_, i) => 1 + (i % (study.nodes - 1)) === node)
      .map((name) => server(workerModule.name, name, { name, sign }));
    const { name } = workerSupervisor;
    // Transient, so that the log and its traceback stay when the workers' supervisor gives up.
    const start = ["supervisor", "start_link", [name, own, { name }]] as const;
    return [callLogChild(PYTHON), { id: name, type: "supervisor", restart: "transient", start }];
  };
  const root = defineSupervisor("python_root", (ctx, parameters: StudyParameters) => [
    "ok",
    [{ strategy: "one_for_one", intensity: 10, period: 10 }, childrenOf(ctx.node, parameters)],
  ]);
  const modules = [root, workerSupervisor, workerModule, callLogModule(PYTHON), functionModule(objective)];
  return {
    ...study,
    ...summaryIn(manifest, "python-objective"),
    messages: { en: { ...study.messages?.en, ...en } },
    checkers: [...callCheckers(PYTHON), ...study.checkers],
    summarize: (nodes, given) => ({
      python: readCallTotals(nodes),
      ...(study.summarize?.(nodes, given) as object),
    }),
    code: (parameters, resources) => [...study.code(parameters, resources), ...modules],
    boot: (_node, parameters) => ["root", "start", [root.name, parameters]],
  };
}
