/** Reads the study's trials in the objective's own terms: parameter values, and values with their original sign. */

import type { Node } from "../../../../engine/kernel/index.ts";
import { type Point, pointAt, type TrialState } from "../../../../platform/mabeam/objectives/index.ts";
import { bestTrial, readStudy, type StudyTrial } from "../../../ml/studies/index.ts";
import { type Problem, signOf } from "./problem.ts";

export interface TrialReading {
  /** From 0, as in Optuna and in the CSV export. */
  readonly number: number;
  readonly state: TrialState;
  readonly value: number | null;
  readonly point: Point;
  readonly worker: string;
}

export function readTrial(
  problem: Problem,
  { number, state, value, place, agent }: StudyTrial,
): TrialReading {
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
