/** Assigns of the teams that search for the best value of one variable. */

/** What a team has tried. Lists are aligned: one entry a trial, the first ones of very many. */
export interface SearchRow {
  readonly agents: number;
  readonly trials: number;
  readonly trialsMax: number;
  /** Where on the scale of the variable, 0 to 1. */
  readonly places: readonly number[];
  /** Which of the team's agents tried it. */
  readonly searchers: readonly number[];
  /** What the best so far loses against the optimum, 0 to 1. */
  readonly regrets: readonly number[];
  /** Where the optimum is: known to the simulator, not to the teams. */
  readonly optimum: number;
}

declare module "#worker/assigns/tuning.ts" {
  interface TuningAdditions {
    /** By the name of their strategy. */
    readonly searches?: Readonly<Record<string, SearchRow>>;
  }
}
