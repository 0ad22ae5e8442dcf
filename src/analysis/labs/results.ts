/** A lab's description and the results of checking a solution, as plain data that crosses threads and goes into JSON. */

import type { Journal } from "#beam/world/journal.ts";

export type LabLanguage = "typescript" | "elixir";
/**
 * A `safety` check runs after each observation, so that a replay pauses where it first fails. Grading looks only at the end,
 * so it must then fail on every longer history too. `progress` and `budget` checks run at `durationMs`.
 */
export type CheckKind = "safety" | "progress" | "budget";

export interface CheckInfo {
  readonly id: string;
  readonly kind: CheckKind;
  readonly title: string;
}

export interface StageInfo {
  readonly id: string;
  readonly title: string;
  readonly points: number;
  /** How many seeds a solution must pass. */
  readonly seeds: number;
}

export interface LabInfo {
  readonly id: string;
  /** Its place in a course. */
  readonly order: number | undefined;
  readonly title: string;
  readonly summary: string;
  /** Markdown. */
  readonly task: string;
  readonly hints: readonly string[];
  /** The registered name at which clients call a solution. Empty if the solution is an agent. */
  readonly server: string;
  /** Whether the solution is an agent, which runs in a team with the lab's own. */
  readonly hasAgent: boolean;
  /** Empty for a built-in lab, whose starters are files. */
  readonly starters: Readonly<Partial<Record<LabLanguage, string>>>;
  /** The built-in ones come first. */
  readonly checks: readonly CheckInfo[];
  readonly stages: readonly StageInfo[];
}

/** A failing run, after shrinking. */
export interface LabFailure {
  readonly check: string;
  readonly kind: CheckKind;
  /** Of the check. */
  readonly title: string;
  /** One sentence. */
  readonly cause: string;
  readonly seed: number;
  readonly atUs: number;
  /** As lines of a fault plan. */
  readonly faults: readonly string[];
  readonly episodes: number;
  readonly episodesBeforeShrinking: number;
  /** It ends at the violation. `journalOfFailure` adds the two files. */
  readonly run: Journal;
}

/** A line that a solution has printed. */
export interface LabPrint {
  readonly atUs: number;
  readonly node: string;
  readonly text: string;
}

export interface Budget {
  readonly used: number;
  readonly allowed: number;
}

export interface StageResult extends StageInfo {
  /** All of `points`, or none. */
  readonly earned: number;
  readonly passed: boolean;
  /** A stage ends at its first failing seed. */
  readonly seedsPassed: number;
  /** Of the seed that used the largest share; null if no run reached its end, or the lab measures none. */
  readonly budget: Budget | null;
  readonly failure: LabFailure | null;
  /** The last lines of the failing run, or else of the last seed's. Absent unless they were asked for. */
  readonly prints?: readonly LabPrint[];
}

export interface LabResult {
  readonly lab: string;
  /** The first seed of each stage; the others follow it. */
  readonly seed: number;
  /** From 0 to 100. */
  readonly score: number;
  readonly stages: readonly StageResult[];
}

export interface LabProgress {
  /** Seeds that were run or skipped, of all stages. */
  readonly done: number;
  readonly total: number;
  readonly stage: string;
  /** Of this stage. */
  readonly seedsPassed: number;
  readonly phase: "running" | "shrinking";
  /** Those that are finished. */
  readonly stages: readonly StageResult[];
}
