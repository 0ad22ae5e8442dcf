/** Assigns of a study: every trial, and the importance of each parameter. Conventions: worker/assigns/views.ts. */

export interface StudyRow {
  /** The study server's pid. Null while it is down, in which case the other fields hold its last known state. */
  readonly pid: string | null;
  readonly sampler: string;
  readonly pruner: string;
  readonly trialsMax: number;
  /** The number of measurements in a completed trial. */
  readonly measurementsMax: number;
  /** Names of the parameters, in the order of the lists below. */
  readonly order: readonly string[];
  readonly parameters: Readonly<Record<string, StudyParameter>>;
  /** By trial number, from 1. In a very large study, only the newest trials. */
  readonly trials: Readonly<Record<string, TrialRow>>;
}

export interface StudyParameter {
  readonly low: number;
  readonly high: number;
  /** This parameter's share of the total importance; null while there are too few trials. */
  readonly importance: number | null;
}

export interface TrialRow {
  readonly number: number;
  readonly state: "running" | "complete" | "pruned" | "fail";
  /** The validation error as a fraction; null while the trial runs and if it has failed. */
  readonly error: number | null;
  /** The same at each measurement so far. */
  readonly curve: readonly number[];
  readonly agent: string;
  /** Process that runs it, or has run it. */
  readonly pid: string;
  readonly values: readonly number[];
  /** The values normalised to 0..1 on each parameter's scale. */
  readonly places: readonly number[];
  /** Number of the failed trial that is tried again. */
  readonly retryOf: number | null;
}

declare module "#worker/assigns/tuning.ts" {
  interface TuningAdditions {
    /** Null until the study has started. */
    readonly study?: StudyRow | null;
  }
}
