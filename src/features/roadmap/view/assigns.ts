/** The assigns of the roadmap's pages. The worker does the evaluation, so that the page loads no simulation code. */

import type { InputRecord } from "../../../engine/world/input.ts";
import type { Parameters } from "../../../engine/world/scenario.ts";
import type { Flag, StageReading, Suite, TestResult } from "../../../platform/cluster/index.ts";
import type { CriterionKind, Phase, Readings } from "../criteria/criterion.ts";
import type { Job } from "../measure/job.ts";

/** The parameters of the view: two stages to compare, and the readings so far by job key. */
export type Measurement = {
  readonly before: number;
  readonly after: number;
  readonly seeds: number;
  readonly results: Readonly<Record<string, Readings>>;
};

/** A moment of a run of the platform. */
export interface ShownRun {
  readonly scenario: string;
  readonly parameters: Parameters;
  readonly inputs: readonly InputRecord[];
  readonly atUs: number;
  readonly page: string;
}

export interface Cell {
  readonly value: string;
  readonly met: boolean;
  readonly details: readonly string[];
}

export interface CriterionRow {
  readonly id: string;
  readonly title: string;
  readonly method: string;
  readonly phase: Phase;
  readonly kind: CriterionKind;
  readonly target: string;
  readonly flags: readonly string[];
  readonly detailTitles: readonly string[];
  /** Null until all its seeds are measured. */
  readonly before: Cell | null;
  readonly after: Cell | null;
  /** At the stage before. */
  readonly shown: ShownRun;
}

export interface Report {
  readonly rows: readonly CriterionRow[];
  readonly jobs: number;
  /** The jobs without a result, in the order of the rows. */
  readonly missing: readonly { readonly key: string; readonly job: Job }[];
}

export interface RoadmapAssigns {
  /** Null while no node of a platform runs. */
  readonly running: StageReading | null;
  readonly flags: readonly Flag[];
  readonly report: Report;
  readonly tour: readonly (ShownRun & { readonly caption: string })[];
}

export interface TestsAssigns {
  readonly suites: readonly Suite[];
  /** Those with a test runner. */
  readonly nodes: readonly string[];
  readonly queue: readonly string[];
  /** Newest first. */
  readonly results: readonly (TestResult & { readonly node: string })[];
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly roadmap: RoadmapAssigns;
    readonly tests: TestsAssigns;
  }
}
