/** The assigns of the roadmap's pages. The worker does the evaluation, so that the page loads no simulation code. */

import type { InputRecord } from "../../../engine/world/input.ts";
import type { Parameters } from "../../../engine/world/scenario.ts";
import type {
  CallsReading,
  DrillResult,
  Flag,
  StageReading,
  Suite,
  TestResult,
} from "../../../platform/cluster/index.ts";
import type { RegistryStatus } from "../../../platform/foundation/registry/managed/index.ts";
import type { CriterionKind, Phase, Readings, Target } from "../criteria/criterion.ts";
import type { Job } from "../measure/job.ts";

/** The parameters of the view: two stages to compare, and the readings so far by job key. */
export type Measurement = {
  readonly before: number;
  readonly after: number;
  readonly seeds: number;
  /** By the id of a criterion, the seeded bug to measure it with as well. */
  readonly bugs: Readonly<Record<string, string>>;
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
  /** Null if it was not observed. */
  readonly number: number | null;
  readonly met: boolean;
  readonly details: readonly string[];
}

export interface CriterionRow {
  readonly id: string;
  readonly title: string;
  readonly method: string;
  readonly phase: Phase;
  readonly kind: CriterionKind;
  /** Its title in the chart; null if it is only in the table. */
  readonly headline: string | null;
  readonly unit: string;
  readonly limit: Target;
  readonly target: string;
  readonly flags: readonly string[];
  readonly standIn: string | null;
  readonly bugs: readonly string[];
  /** At the stage after, with the chosen bug. Null while none is chosen, or it is not measured yet. */
  readonly withBug: (Cell & { readonly bug: string }) | null;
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
  /** The jobs without a result, those of chosen bugs first and then those of the chart. */
  readonly missing: readonly { readonly key: string; readonly job: Job }[];
}

export interface RoadmapAssigns {
  /** Null while no node of a platform runs. */
  readonly running: StageReading | null;
  readonly flags: readonly Flag[];
  readonly report: Report;
}

export interface DebtAssigns<Data> {
  /** Null while no node of a platform runs. */
  readonly data: (Data & { readonly running: StageReading }) | null;
}

export interface RegistryData {
  /** One for each node; the status is null while its registry is down. */
  readonly backends: readonly { readonly node: string; readonly status: RegistryStatus | null }[];
  /** Results of the test bench, newest first. */
  readonly reports: readonly { readonly node: string; readonly atUs: number; readonly text: string }[];
  /** The latest result of each drill since the stage or the backend changed, newest first. */
  readonly drills: readonly DrillResult[];
}

export interface TestsData {
  /** `orphans` has the labels of the node's unsupervised processes. */
  readonly census: readonly {
    readonly node: string;
    readonly isUp: boolean;
    readonly processes: number;
    readonly orphans: readonly string[];
  }[];
  /** The latest run of the tests that start servers, since the stage changed. */
  readonly fixture: TestResult | null;
  readonly suites: readonly Suite[];
  /** Those with a test runner. */
  readonly nodes: readonly string[];
  readonly queue: readonly { readonly node: string; readonly suite: Suite }[];
  /** Newest first. */
  readonly results: readonly (TestResult & { readonly node: string })[];
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly roadmap: RoadmapAssigns;
    readonly registry: DebtAssigns<RegistryData>;
    readonly tests: DebtAssigns<TestsData>;
    readonly bottlenecks: DebtAssigns<CallsReading>;
  }
}
