/** A study of an objective function, as its picture and its table show it. */

import type { Point, TrialState } from "#ml/samplers/index.ts";

export interface TrialData {
  /** From 0, as in Optuna and in the CSV export. */
  readonly number: number;
  readonly state: TrialState;
  readonly value: number | null;
  readonly point: Point;
  /** The point with each parameter scaled to 0..1. */
  readonly place: readonly number[];
  readonly worker: string;
  readonly pid: string;
  readonly beganUs: number;
  readonly endedUs: number | null;
  /** The failed trial whose point it tries again. */
  readonly retryOf: number | null;
  /** It failed because the objective had no value, and not because its worker exited. */
  readonly isInfeasible: boolean;
}

export interface StudyData {
  readonly id: string;
  readonly direction: "minimize" | "maximize";
  readonly parameters: readonly string[];
  readonly sampler: string;
  readonly trialsMax: number;
  /** The number of the best trial. */
  readonly best: number | null;
  readonly trials: readonly TrialData[];
}
