/** The assigns of the Roadmap page. The worker evaluates the criteria, so that the page loads no simulation code. */

import type { RegistryStatus } from "#foundation/registry/switching/index.ts";
import type { CallsReading, Flag, StageReading, Suite, TestResult } from "#mabeam/platform/index.ts";
import type { CriterionKind, Job, Phase, Readings, ShownRun } from "../../index.ts";
import type { RoadmapPageId } from "./steps.ts";

/** The parameters of the view: two stages to compare, and the readings so far by job key. */
export type Measurement = {
  readonly before: number;
  readonly after: number;
  readonly seeds: number;
  /** By the id of a criterion, the seeded bug to measure it with as well. */
  readonly bugs: Readonly<Record<string, string>>;
  readonly results: Readonly<Record<string, Readings>>;
};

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
  /** The jobs without a result, those of chosen bugs first. */
  readonly missing: readonly { readonly key: string; readonly job: Job }[];
}

export interface RoadmapAssigns {
  readonly page: RoadmapPageId;
  /** Null while no node of a platform runs. */
  readonly running: StageReading | null;
  readonly flags: readonly Flag[];
  readonly report: Report;
  /** That of the open step. Null if the step has none, or while no node of a platform runs. */
  readonly bench: Bench | null;
}

export type Bench =
  | { readonly step: "registry"; readonly data: RegistryData }
  | { readonly step: "supervision"; readonly data: TestsData }
  | { readonly step: "calls"; readonly data: CallsReading };

export interface RegistryData {
  /** One for each node; the status is null while its registry is down. */
  readonly backends: readonly { readonly node: string; readonly status: RegistryStatus | null }[];
  /** Results of the test bench, newest first. */
  readonly reports: readonly { readonly node: string; readonly atUs: number; readonly text: string }[];
}

export interface TestsData {
  readonly suites: readonly Suite[];
  /** Those with a test runner. */
  readonly nodes: readonly string[];
  readonly queue: readonly { readonly node: string; readonly suite: Suite }[];
  /** Newest first. */
  readonly results: readonly (TestResult & { readonly node: string })[];
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly roadmap: RoadmapAssigns;
    readonly registry: RoadmapAssigns;
    readonly tests: RoadmapAssigns;
    readonly bottlenecks: RoadmapAssigns;
  }
}
