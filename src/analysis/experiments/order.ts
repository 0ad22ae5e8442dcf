/**
 * Work requests ("orders") for pool workers and their results, as plain data that can cross threads.
 *
 * A result depends only on its request, so it does not matter which worker computes it or when.
 */

import type { FirstViolation } from "#beam/world/checks.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { RunResult } from "#beam/world/run-result.ts";
import type { Parameters, ParameterValue } from "#beam/world/scenario.ts";
import type { IdleChecker } from "../campaign/idle-checkers.ts";
import type { WithMistakes } from "../run/mistakes.ts";
import type { Figures } from "./metric-list.ts";

/** Identifies a reproducible run, without a point in time. */
export interface RunOrder {
  /** Id of the scenario. */
  readonly scenario: string;
  readonly seed: number;
  /** Parameters that differ from the scenario's own. */
  readonly parameters: Parameters;
  /** Seeded bugs to switch on. */
  readonly defects: readonly string[];
}

/** Requests the metrics of one run at a given time. */
export interface TrialOrder extends RunOrder {
  readonly kind: "trial";
  readonly inputs: readonly InputRecord[];
  readonly untilUs: number;
  /** What the inputs and parameters are meant to keep fixed. The trial only observes whether they do. */
  readonly held?: readonly HeldValue[];
  /** Asks for the outcome's `score`, and says when to end the run early. */
  readonly scoring?: StopRule;
}

/** When a trial of a search has clearly lost. Without any field, it runs to its end. */
export interface StopRule {
  /** It has lost with more bad events than this. */
  readonly badMax?: number;
  /** It has also lost once it has handled more than `events`, unless its first tuned metric is better than `level`. */
  readonly costMax?: { readonly events: number; readonly level: number };
}

/** What a search ranks a trial by, besides the limits among its results. */
export interface TrialScore {
  /** The late or failed requests, or else the objectives' bad events; null if the run counts neither. */
  readonly bad: number | null;
  /** The first few of the run's inputs, as a plan writes them. */
  readonly plan: readonly string[];
  /** The objectives' good events, all their events, and the bad ones that their targets allow. */
  readonly good: number;
  readonly total: number;
  readonly errorBudget: number;
  /** The tuned metrics, and the metrics of the interests that have a limit. */
  readonly levels: readonly RunResult[];
  /** Whether the stop rule ended the run. */
  readonly hasLost: boolean;
}

export interface HeldValue {
  readonly kind: "setting" | "variable";
  readonly name: string;
  readonly value: ParameterValue;
}

/** A held value that was not in force at some moment. */
export interface LostValue {
  readonly name: string;
  readonly atUs: number;
  readonly found: ParameterValue;
}

/** An input that had no effect. */
export interface MissedInput {
  readonly atUs: number;
  /** As a plan writes it. */
  readonly action: string;
  readonly status: "skipped" | "refused";
  readonly reason: string;
}

/** How often random faults occur: a few times a second, once every few seconds, or never. */
export type FaultRate = "many" | "few" | "none";

/** One seed of a seed search: random faults, then a healthy phase (see ../campaign). */
export interface SeedOrder extends RunOrder {
  readonly kind: "seed";
  /** Defaults to "many". */
  readonly strikes?: FaultRate;
  /** Fixed faults to use instead of random ones, for shrinking a failing seed. */
  readonly faults?: readonly InputRecord[];
}

/** A job for a scenario folder's own runner (see job-runner.ts). */
export interface JobOrder {
  readonly kind: "job";
  readonly feature: string;
  /** The scenario whose data files it needs. */
  readonly scenario: string;
  /** Parameters of a run that the job repeats. They may name a user's files, which are then among the resources. */
  readonly parameters?: Parameters;
  readonly job: unknown;
}

export type ExperimentOrder = TrialOrder | SeedOrder | JobOrder;

export interface FoundViolation {
  readonly checker: string;
  readonly atUs: number;
  readonly text: string;
  /** Whether the campaign found it rather than one of the run's checkers. If so, reproducing it needs the healthy phase too. */
  readonly isOfCampaign: boolean;
}

export interface TrialOutcome extends WithMistakes {
  readonly kind: "trial";
  readonly seed: number;
  /** `untilUs` of the order, or earlier: a run stops where an invariant breaks. */
  readonly reachedUs: number;
  readonly events: number;
  /** Hash of the world at `reachedUs`. */
  readonly hash: string;
  readonly figures: Figures;
  /** Present if the figure `accuracy` is an R². */
  readonly isRegression?: true;
  /** The scenario's own, at `reachedUs`. */
  readonly results: readonly RunResult[];
  /** Present if the scenario has found probable mistakes in a user's code. */
  readonly notes?: readonly string[];
  readonly violation: FoundViolation | null;
  /** The first few. */
  readonly missedInputs: readonly MissedInput[];
  readonly lost: readonly LostValue[];
  /** Present if the order has `scoring`. */
  readonly score?: TrialScore;
}

export interface SeedResult {
  readonly kind: "seed";
  readonly seed: number;
  /** The effective parameters: the order's, on top of the cheaper defaults that the scenario uses for campaigns. */
  readonly parameters: Parameters;
  readonly events: number;
  /** The injected faults, without the healing inputs. */
  readonly faults: readonly InputRecord[];
  /** The faults plus the healing inputs, which together make the journal. Empty when there was no violation. */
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

export interface JobOutcome {
  readonly kind: "job";
  readonly result: unknown;
  /** Wall time that the job took. */
  readonly ms: number;
}

export type ExperimentOutcome = TrialOutcome | SeedResult | JobOutcome;

export function foundOf(violation: FirstViolation | undefined): FoundViolation | null {
  if (violation === undefined) return null;
  const { checker, atUs, text, event } = violation;
  return { checker, atUs, text, isOfCampaign: event === undefined };
}
