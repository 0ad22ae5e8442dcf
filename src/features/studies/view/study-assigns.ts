/** Assigns of a study: every trial, and what its settings have to do with its result. Conventions: host/assigns/views.ts. */

export interface StudyRow {
  /** Process that keeps the study; null while it is down: then this is what it knew last. */
  readonly pid: string | null;
  readonly sampler: string;
  readonly pruner: string;
  readonly trialsMax: number;
  /** How often a trial is measured that is trained to its end. */
  readonly measurementsMax: number;
  /** Id of the proposal that its owner has made of the best trial; null before there is one, and where nobody votes. */
  readonly proposal: string | null;
  /** Names of the parameters, in the order of the lists below. */
  readonly order: readonly string[];
  readonly parameters: Readonly<Record<string, StudyParameter>>;
  /** By their number, from 1; the newest ones of very many. */
  readonly trials: Readonly<Record<string, TrialRow>>;
}

export interface StudyParameter {
  readonly low: number;
  readonly high: number;
  /** Share of what the settings decide that this one does; null while too little is known. */
  readonly importance: number | null;
}

export interface TrialRow {
  readonly number: number;
  readonly state: "running" | "complete" | "pruned" | "fail";
  /** Of the held-out digits, the share read wrongly; null while it runs and when it has failed. */
  readonly error: number | null;
  /** The same at each measurement so far. */
  readonly curve: readonly number[];
  readonly agent: string;
  /** Process that runs it, or has run it. */
  readonly pid: string;
  readonly values: readonly number[];
  /** The same on the scale of each parameter, 0 to 1. */
  readonly places: readonly number[];
  /** Number of the failed trial that is tried again. */
  readonly retryOf: number | null;
}

declare module "../../../host/assigns/platform.ts" {
  interface VariablesAssigns {
    /** Null until the study has started. */
    readonly study?: StudyRow | null;
  }
}
