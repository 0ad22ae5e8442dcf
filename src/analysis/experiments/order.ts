/**
 * Work requests ("orders") for pool workers and their results, as plain data that can cross threads.
 *
 * A result depends only on its request, so it does not matter which worker computes it or when.
 */

import type { FirstViolation } from "../../engine/world/checks.ts";
import type { InputRecord } from "../../engine/world/input.ts";
import type { Parameters } from "../../engine/world/scenario.ts";
import type { IdleChecker } from "../campaign/idle-checkers.ts";
import type { Measured } from "../lessons/lesson.ts";
import type { Figures } from "./metric-list.ts";

/** A run that can be had again: all but its moment. */
export interface RunOrder {
  /** Id of the scenario. */
  readonly scenario: string;
  readonly seed: number;
  /** Parameters that differ from the scenario's own. */
  readonly parameters: Parameters;
  /** Seeded bugs to switch on. */
  readonly defects: readonly string[];
}

/** One run up to a moment, measured. */
export interface TrialOrder extends RunOrder {
  readonly kind: "trial";
  readonly inputs: readonly InputRecord[];
  readonly untilUs: number;
}

/** How often random faults occur: a few times a second, once every few seconds, or never. */
export type FaultRate = "many" | "few" | "none";

/** One seed of a seed search: random faults, then a healthy phase (see ../campaign). */
export interface SeedOrder extends RunOrder {
  readonly kind: "seed";
  /** Many, unless said. */
  readonly strikes?: FaultRate;
  /** Instead of random faults: what a failing seed is shrunk with. */
  readonly faults?: readonly InputRecord[];
}

/** The figures of a lesson with one seed; its runs are the lesson's own. */
export interface LessonOrder {
  readonly kind: "lesson";
  /** Id of the lesson. */
  readonly lesson: string;
  /** The feature whose measures the worker loads. */
  readonly feature: string;
  /** Scenarios of which the data files are needed. */
  readonly scenarios: readonly string[];
  readonly seed: number;
}

/** A job for a feature's own runner (see feature-job.ts). */
export interface JobOrder {
  readonly kind: "job";
  readonly feature: string;
  /** The scenario whose data files it needs. */
  readonly scenario: string;
  /** Of a run that the job repeats: they may name a user's files, which are then among the resources. */
  readonly parameters?: Parameters;
  readonly job: unknown;
}

export type ExperimentOrder = TrialOrder | SeedOrder | LessonOrder | JobOrder;

export interface FoundViolation {
  readonly checker: string;
  readonly atUs: number;
  readonly text: string;
  /** The campaign has found it, not a checker of the run: only a whole seed, with its healthy phase, shows it again. */
  readonly isOfCampaign: boolean;
}

export interface TrialOutcome {
  readonly kind: "trial";
  readonly seed: number;
  /** `untilUs` of the order, or earlier: a run stops where an invariant breaks. */
  readonly reachedUs: number;
  readonly events: number;
  /** Hash of the world at `reachedUs`. */
  readonly hash: string;
  readonly figures: Figures;
  readonly violation: FoundViolation | null;
}

export interface SeedResult {
  readonly kind: "seed";
  readonly seed: number;
  /** Parameters the run had: those of the order over the cheaper ones that campaigns of its scenario use. */
  readonly parameters: Parameters;
  readonly events: number;
  /** What the faults were; without the healing inputs. */
  readonly faults: readonly InputRecord[];
  /** The faults and the healing inputs: what a journal needs. Empty when nothing broke. */
  readonly inputs: readonly InputRecord[];
  readonly violation: FoundViolation | null;
  /** The user's checkers that compared nothing. */
  readonly idle: readonly IdleChecker[];
  /** The moment before the violation, and the hash there; null when nothing broke. */
  readonly before: Moment | null;
}

export interface Moment {
  readonly atUs: number;
  readonly hash: string;
}

export interface LessonOutcome {
  readonly kind: "lesson";
  readonly seed: number;
  readonly figures: Measured;
}

export interface JobOutcome {
  readonly kind: "job";
  readonly result: unknown;
  /** Wall time that the job took. */
  readonly ms: number;
}

export type ExperimentOutcome = TrialOutcome | SeedResult | LessonOutcome | JobOutcome;

export function foundOf(violation: FirstViolation | undefined): FoundViolation | null {
  if (violation === undefined) return null;
  const { checker, atUs, text, event } = violation;
  return { checker, atUs, text, isOfCampaign: event === undefined };
}
