/** The result of a hand-in. Titles, points and the score come from the lab, whatever the confined process claims. */

import type { LabFailure, LabInfo, StageResult } from "#analysis/labs/results.ts";
import { ENGINE_VERSION } from "#beam/world/engine.ts";
import { JOURNAL_VERSION } from "#beam/world/journal.ts";
import type { ReportedStage, Seeds } from "./protocol.ts";

/** Why a hand-in has no results. The kinds are part of the JSON and CSV formats. */
export interface Problem {
  readonly kind:
    | "invalid"
    | "timeout"
    | "memory"
    | "crashed"
    | "unreadable"
    | "missing"
    | "ambiguous"
    | "grader-error";
  readonly message: string;
}

export interface Report {
  /** Null if the hand-in is `unreadable` or after a `grader-error`, which say nothing about the solution. */
  readonly score: number | null;
  readonly stages: readonly StageResult[];
  readonly error: Problem | null;
}

export const FULL_MARKS = 100;
export const EXIT_GRADER_ERROR = 3;

function stagesOf(lab: LabInfo, { stages }: Seeds): LabInfo["stages"] {
  return lab.stages.filter(({ id }) => stages?.includes(id) ?? true);
}

export function hasPassed({ error, stages }: Report): boolean {
  return error === null && stages.every(({ passed }) => passed);
}

export function reportOfProblem(lab: LabInfo, plan: Seeds, error: Problem): Report {
  if (error.kind === "grader-error" || error.kind === "unreadable") return { score: null, stages: [], error };
  const nothing = { earned: 0, passed: false, seedsPassed: 0, budget: null, failure: null };
  const stages = stagesOf(lab, plan).map((stage) => ({
    ...stage,
    seeds: plan.seeds ?? stage.seeds,
    ...nothing,
  }));
  return { score: 0, stages, error };
}

/** Undefined unless every stage of the lab either passed all its seeds or failed one of the lab's checks. */
export function reportOf(lab: LabInfo, plan: Seeds, reported: readonly ReportedStage[]): Report | undefined {
  const stages: StageResult[] = [];
  for (const [index, stage] of stagesOf(lab, plan).entries()) {
    const claim = reported[index];
    if (claim?.id !== stage.id) return undefined;
    const { seedsPassed, budget, prints } = claim;
    const seeds = plan.seeds ?? stage.seeds;
    const failure = failureOf(lab, claim);
    const passed = failure === null;
    if (failure === undefined || (passed ? seedsPassed !== seeds : seedsPassed >= seeds)) return undefined;
    const earned = passed ? stage.points : 0;
    stages.push({
      ...stage,
      seeds,
      earned,
      passed,
      seedsPassed,
      budget,
      failure,
      ...(prints?.length ? { prints } : {}),
    });
  }
  const earned = stages.reduce((sum, stage) => sum + stage.earned, 0);
  const isPerfect = stages.length === lab.stages.length && stages.every(({ passed }) => passed);
  return { score: isPerfect ? FULL_MARKS : earned, stages, error: null };
}

function failureOf(lab: LabInfo, { id, failure }: ReportedStage): LabFailure | null | undefined {
  if (failure === null) return null;
  const check = lab.checks.find((known) => known.id === failure.check);
  if (check === undefined) return undefined;
  const { events, ...run } = failure.run;
  return {
    ...failure,
    kind: check.kind,
    title: check.title,
    run: {
      journal: JOURNAL_VERSION,
      engine: ENGINE_VERSION,
      scenario: `lab-${lab.id}`,
      seed: failure.seed,
      parameters: { stage: id },
      ...run,
      // Replaying a journal validates each action.
      inputs: run.inputs as unknown as LabFailure["run"]["inputs"],
      ...(events === undefined ? {} : { events }),
    },
  };
}

/**
 * `mabeam lab check --json` prints one object. A failure's run is left to its journal.
 *
 * | field | contents |
 * |---|---|
 * | `lab`, `seed` | the lab's id, and the first seed of each stage |
 * | `score` | 0 to 100, or null for `unreadable` and `grader-error`, when `stages` is empty |
 * | `stages` | each with `id`, `title`, `points`, `earned`, `passed`, `seeds`, `seedsPassed`, `budget` and `failure` |
 * | `stages[].budget` | null, or the messages `used` and `allowed` in the run that came closest to the budget |
 * | `stages[].failure` | null, or `check`, `kind`, `title`, `cause`, `seed`, `atUs`, the shrunk `faults` as plan lines, `episodes` and `episodesBeforeShrinking` |
 * | `stages[].prints` | only from `check`, and if there are any: the last printed lines of the failing run, or else of the last seed, each with `atUs`, `node` and `text` |
 * | `error` | null, or `kind` and `message` if the file has no results; the kinds are [the statuses of the CSV file](docs/reference/formats.md#class-results) |
 * | `journal` | the path that `--save` wrote, or null |
 *
 * `mabeam lab grade --json` prints the fields of `mabeam-grading.json`, the path `csv`, the `ignored` names and `handIns`.
 * Each hand-in has `name`, `id`, `student`, `file`, `unchecked` (its other source files), `journals`, `score`, `stages`
 * and `error`. `mabeam lab list --json` prints `{ labs: [{ id, title, summary, starters }] }`, with the absolute paths of
 * the TypeScript and the Elixir starter.
 *
 * @format Lab results
 */
export function reportAsJson({ score, stages, error }: Report): object {
  const withoutRun = ({ run: _run, ...failure }: LabFailure): object => failure;
  return {
    score,
    stages: stages.map((stage) => ({ ...stage, failure: stage.failure && withoutRun(stage.failure) })),
    error,
  };
}
