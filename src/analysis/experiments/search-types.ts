/** The data of a search for good values of the live variables. All of it is plain data, so a worker can send it. */

import type { Action, InputRecord } from "#beam/world/input.ts";
import type { ResultSpec } from "#beam/world/run-result.ts";
import type { VariableRange } from "#mabeam/tuning/model/index.ts";
import type { Factor, Sweep, SweepJob, SweepValue } from "./sweep.ts";
import type { SweepRun } from "./sweep-runs.ts";

/** A live variable. It has either `choices`, or `min` and `max`. */
export interface SearchVariable extends Factor {
  readonly isLog: boolean;
  /** The values that may be tried. Numbers are round, and in ascending order. */
  readonly grid: readonly SweepValue[];
}

/** What can be searched in a run. */
export interface SearchSpace {
  readonly variables: readonly SearchVariable[];
  /** What the traffic button does; null if the run has none. */
  readonly surge: { readonly action: Action; readonly factor: number } | null;
  /** Whether the run has the platform's parameter `tuning`. */
  readonly hasTuningSwitch: boolean;
}

export interface SearchRequest extends Omit<Sweep, "vary" | "seeds"> {
  /** The seed of the search. The confirmation takes the next two, and the comparison those after them. */
  readonly seed: number;
  readonly comparisonSeeds: number;
  /** False adds the traffic button's surge, if there is one. An empty plan counts as a plan. */
  readonly hasPlan: boolean;
}

export interface SearchPlan extends Omit<SearchSpace, "surge"> {
  /** The run that is repeated, with the added surge and without the inputs that change a variable. */
  readonly run: Omit<Sweep, "vary" | "seeds">;
  readonly seeds: {
    readonly search: number;
    readonly confirmation: readonly number[];
    readonly comparison: readonly number[];
  };
  /** The surge that was added because the run has no plan. */
  readonly surge: { readonly atUs: number; readonly factor: number } | null;
  readonly leftOut: readonly InputRecord[];
  /** The most runs that the search and its confirmation may take. The comparison is extra. */
  readonly budget: number;
}

export type SearchStage = "search" | "confirmation" | "comparison";

/** Who sets the variables in a run: nobody, the agents, the search, or the agents within the advised ranges. */
export type SearchPolicy = "untuned" | "agents" | "fixed" | "ranges";

/** `values` has one value for each variable, or null for each where the agents tune. */
export interface SearchJob extends SweepJob {
  readonly stage: SearchStage;
  readonly policy: SearchPolicy;
}

/** A finished job. Its `order` opens the run on the page. */
export interface SearchRun extends SweepRun, SearchJob {}

/** A search at some moment. `answerSearch` reads it, whether it is running, stopped or complete. */
export interface SearchState {
  /** The finished runs, in the order of their jobs. */
  readonly runs: readonly SearchRun[];
  readonly stage: SearchStage | "done";
  /** The confirmed ranges; null until the confirmation has ended, and if no run was usable. */
  readonly ranges: readonly VariableRange[] | null;
  /** Whether the agents did harm within the ranges, so that the advice is fixed values. */
  readonly didAgentsHarm: boolean;
}

/** A run as a dot of the picture. */
export interface SearchTrial {
  readonly run: SearchRun;
  /** The late or failed requests, or else the objectives' bad events. Null if the run counts neither, or failed. */
  readonly bad: number | null;
  /** The tuned metric. */
  readonly tuned: number | null;
  /**
   * `good`: its values did as well as the best on all their seeds. `worse`: they did not. `stopped`: the run had clearly lost and
   * was ended early, so `bad` is a lower bound. `unusable`: it failed, violated an invariant or did not keep its values.
   */
  readonly verdict: "good" | "worse" | "stopped" | "unusable";
  /** The titles of the objectives, constraints and interests' limits that it missed. */
  readonly missed: readonly string[];
}

export interface ComparisonRow {
  readonly policy: SearchPolicy;
  /** "No tuning", "Agents alone", "Best fixed values" or "Agents within the ranges". Fixed values follow in brackets. */
  readonly title: string;
  /** The finished runs, in the order of the seeds. */
  readonly trials: readonly SearchTrial[];
  /** The means over those runs. */
  readonly bad: number | null;
  readonly tuned: number | null;
}

/** Why a numeric range ends where it does. */
export interface RangeEnd {
  readonly name: string;
  readonly side: "min" | "max";
  readonly value: number;
  /**
   * `limit`: the variable allows nothing beyond. `untried`: no trial lay beyond. `worse`: the next trial beyond did worse. `margin`: it
   * did well, but is too near a worse one. `unconfirmed`: it did well, but a range up to it was not confirmed.
   */
  readonly reason: "limit" | "untried" | "worse" | "margin" | "unconfirmed";
  /** For `limit` and `untried`, the value from which all trials up to this end had the same bad events and tuned metrics. */
  readonly sameFrom?: number;
  /** For `worse` and `margin`, the worse value, with the limits that it missed and the start met, and whether it had more bad events. */
  readonly worse?: {
    readonly value: number;
    readonly missed: readonly ResultSpec[];
    readonly hasMoreBad: boolean;
  };
}

export interface SearchAdvice {
  readonly ranges: readonly VariableRange[];
  /** Empty before the confirmation has ended, and if the values are fixed because the agents did harm. */
  readonly ends: readonly RangeEnd[];
  /** The text for `--set`. */
  readonly set: string;
  /** False while the search runs, and if it was stopped early. The advice is then the best values so far, without ranges. */
  readonly isConfirmed: boolean;
  /** Whether the starting values met all objectives and constraints in all their runs. */
  readonly meetsLimits: boolean;
}

export interface SearchAnswer {
  readonly variables: readonly SearchVariable[];
  readonly isComplete: boolean;
  /** The runs with fixed values of the search and its confirmation. */
  readonly trials: readonly SearchTrial[];
  /** The number of finished runs in each stage, with those of the agents. */
  readonly runCounts: Readonly<Record<SearchStage, number>>;
  /** The title of `bad`, such as "Late or failed requests"; null if the run counts nothing of that kind. */
  readonly badTitle: string | null;
  /** The tuned metric, for `resultText`. */
  readonly tuned: ResultSpec | null;
  /** Null while no run is usable. */
  readonly advice: SearchAdvice | null;
  /** Four rows once the comparison has begun, and none before. */
  readonly comparison: readonly ComparisonRow[];
  readonly text: {
    /** The advice in one sentence. */
    readonly headline: string;
    /** Why the ranges end where they do. */
    readonly ends: string;
    /** The load that was tested, and what else qualifies the advice. */
    readonly detail: string;
    /** What the comparison shows, such as that the agents add nothing. It is empty until the comparison is complete. */
    readonly verdict: string;
  };
}
