/** Reads the study into the rows that the page shows. */

import type { LiveView } from "../../../../host/live-view.ts";
import { readStudy, type TrialLog } from "../../../ml/studies/index.ts";
import { type Problem, problemIn } from "../model/problem.ts";
import { readBest, readTrial, type TrialReading } from "../model/trials.ts";

export interface TrialRow extends TrialReading {
  readonly pid: string;
}

export interface StudyAssigns extends Pick<Problem, "id" | "direction"> {
  readonly parameters: readonly string[];
  readonly sampler: string;
  readonly trialsMax: number;
  readonly best: TrialReading | null;
  readonly trials: readonly TrialRow[];
}

declare module "../../../../host/assigns/views.ts" {
  interface AssignsByView {
    /** Null while the study is down, and in other scenarios. */
    readonly trials: { readonly study: StudyAssigns | null };
  }
}

export function createTrialsView(): LiveView<"trials"> {
  let last: { readonly log: TrialLog; readonly study: StudyAssigns } | undefined;
  return {
    name: "trials",
    render({ world }) {
      const problem = problemIn(world.code);
      const reading = readStudy(world.nodes);
      if (problem === undefined || reading === undefined) return { study: null };
      const { trials: log, sampler, trialsMax } = reading;
      if (last?.log === log) return { study: last.study };
      const study = {
        id: problem.id,
        direction: problem.direction,
        parameters: problem.space.map(({ name }) => name),
        sampler,
        trialsMax,
        best: readBest(problem, world.nodes),
        trials: log.map((trial) => ({ ...readTrial(problem, trial), pid: trial.runner.toString() })),
      };
      last = { log, study };
      return { study };
    },
  };
}
