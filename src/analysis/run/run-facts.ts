/** What a chapter's checks read from a run, apart from its picture. */

import type { RunResult } from "#beam/world/run-result.ts";

export interface RunFacts {
  readonly scenario: string;
  readonly nowUs: number;
  /** The narration so far. */
  readonly story: readonly string[];
  /** The run no longer has all of its events, so the story lacks sentences. */
  readonly isStoryCut: boolean;
  /** The last value of each line, by `CHART/LINE`. */
  readonly charts: Readonly<Record<string, number>>;
  readonly results: readonly RunResult[];
}
