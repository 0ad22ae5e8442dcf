/** Reads the study's trials in the objective's own terms: parameter values, and values with their original sign. */

import type { StudyData } from "#analysis/trials/study-data.ts";
import type { Node } from "#beam/kernel/index.ts";
import type { World } from "#beam/world/world.ts";
import { type Point, pointAt, type TrialState } from "#ml/samplers/index.ts";
import { bestTrial, readStudy, type StudyTrial, type TrialLog } from "../../studies/index.ts";
import { type Problem, problemIn, signOf } from "./problem.ts";

export interface TrialReading {
  /** From 0, as in Optuna and in the CSV export. */
  readonly number: number;
  readonly state: TrialState;
  readonly value: number | null;
  readonly point: Point;
  readonly worker: string;
}

function readTrial(problem: Problem, { number, state, value, place, agent }: StudyTrial): TrialReading {
  return {
    number,
    state,
    value: value === null ? null : signOf(problem) * value,
    point: pointAt(problem.space, place),
    worker: agent,
  };
}

/** Null before the first result, and while the study is down. */
export function readBest(problem: Problem, nodes: readonly Node[]): TrialReading | null {
  const best = bestTrial(readStudy(nodes)?.trials ?? []);
  return best === undefined ? null : readTrial(problem, best);
}

/** It gives the same object until a trial changes, and null while the study is down and in other scenarios. */
export function createStudyReader(): (world: World) => StudyData | null {
  let last: { readonly log: TrialLog; readonly study: StudyData } | undefined;
  return ({ code, nodes }) => {
    const [problem, reading] = [problemIn(code), readStudy(nodes)];
    if (problem === undefined || reading === undefined) return null;
    const { trials: log, sampler, trialsMax } = reading;
    if (last?.log === log) return last.study;
    const { id, direction, space } = problem;
    const trials = log.map((trial) => {
      const { place, beganUs, endedUs, retryOf, runner, isInfeasible = false } = trial;
      return {
        ...readTrial(problem, trial),
        place,
        beganUs,
        endedUs,
        retryOf,
        isInfeasible,
        pid: `${runner}`,
      };
    });
    const best = bestTrial(log)?.number ?? null;
    const study = {
      id,
      direction,
      sampler,
      trialsMax,
      best,
      trials,
      parameters: space.map(({ name }) => name),
    };
    last = { log, study };
    return study;
  };
}
