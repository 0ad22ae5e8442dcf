/** The assigns of the Tuning page. They describe the open run; what other runs gave is in `Band`. */

import type { SearchData } from "#analysis/trials/search-data.ts";
import type { Intervention, Tuner } from "#analysis/variants/verdict.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { GoalLevel } from "#mabeam/platform/index.ts";
import type { MoveRecord, Range, VariableRange } from "#mabeam/tuning/model/index.ts";
import type { VariableValue } from "#mabeam/variables/index.ts";
import type { TuningAdditions } from "#worker/assigns/tuning.ts";
import type { Offer } from "../../shared/view/offers.ts";
import type { SearchReading } from "../../shared/view/search-reading.ts";
import type { SearchStatus } from "../../shared/view/search-status.ts";

export type Variable = SearchReading["variables"][number];

export interface ControllerMove extends Pick<MoveRecord, "from" | "value"> {
  readonly atS: number;
  /** `released`: the agreed value came into force again, because the range or an operator's setting had changed. */
  readonly cause: MoveRecord["cause"] | "released";
}

/** A version of the variable, or a series of the controller's moves in one direction. */
export interface Step {
  /** The number of the version, or `move-` and the millisecond of the first move. */
  readonly id: string;
  /** When `value` came into force. */
  readonly atS: number;
  readonly value: VariableValue;
  /** `adopted` and `pinned` make the controller's value the agreed one, with a vote and without. `undo` is the guard's rollback. */
  readonly cause:
    | "start"
    | "agents"
    | "controller"
    | "adopted"
    | "pinned"
    | "user"
    | "script"
    | "forced"
    | "rollback"
    | "undo";
  /** How many values the agents tried since the step before, under the conditions of this one. */
  readonly triedCount: number;
  /** For the controller, it is the proposal of the range. */
  readonly proposal: string | null;
  /** Empty for a version. */
  readonly moves: readonly ControllerMove[];
}

/** A pre-approved range, from `start` to `bound`. `toS` is null while it holds. */
export interface RangeSpan extends Omit<Range, "variable"> {
  readonly start: number;
  readonly fromS: number;
  readonly toS: number | null;
  readonly proposal: string | null;
}

export interface TrialMark {
  readonly atS: number;
  readonly value: VariableValue;
  /** Its end; null while it runs. */
  readonly toS: number | null;
}

/** When some nodes served requests with a value on trial, of any variable. */
export interface LiveTrials {
  /** The run has forgotten the trials, or the losses of each second, before this time. */
  readonly sinceS: number;
  /** They can overlap. `toS` is null while a trial runs. */
  readonly spans: readonly { readonly fromS: number; readonly toS: number | null }[];
}

/** A fault, or several that began together. `toS` is null while it lasts. */
export interface Condition {
  readonly fromS: number;
  readonly toS: number | null;
  readonly text: string;
}

/** The requests that were sent in the second that ends at `atS`, and those that were late or failed. */
export interface RunSecond {
  readonly atS: number;
  readonly sent: number;
  readonly lost: number;
}

/** What the decision in view rests on. Without a decision, it is the search so far. */
export interface DecisionEvidence {
  /** The id of its step; null if it has made none. */
  readonly step: string | null;
  readonly proposal: string | null;
  /** Null for a step that had no trial. */
  readonly search: SearchData | null;
  readonly status: SearchStatus;
  /** Why the agents, the controller or the guard chose the value. Null for any other change, and if no trial of it is on record. */
  readonly reason: string | null;
  /** Why no trial runs now. Null beside a decision that the user has selected, which is about the past. */
  readonly pause: string | null;
  /** It is about a request that the user has just made. */
  readonly isUsersRequest: boolean;
}

export interface TuningData {
  /** The time that the page has data for. The end is the present. */
  readonly spanS: readonly [from: number, to: number];
  readonly variables: readonly Variable[];
  readonly variable: Variable;
  readonly range: VariableRange | undefined;
  readonly isFrozen: boolean;
  /** Null while only the tuner has changed the live variables. */
  readonly intervention: Intervention | null;
  /** The console entries that have changed a live variable, and that the compared runs leave out. */
  readonly interveningEntries: readonly InputRecord[];
  /** The other live variables that have had a trial, as in "the timeout". */
  readonly alsoTuned: readonly string[];
  /** Who changes the variables. */
  readonly tuner: Tuner;
  /** Oldest first. The first is the initial value. */
  readonly path: readonly Step[];
  readonly approved: readonly RangeSpan[];
  readonly trials: readonly TrialMark[];
  readonly liveTrials: LiveTrials;
  readonly conditions: readonly Condition[];
  /** Empty in a run that counts nothing, and for a variable that is not live. */
  readonly seconds: readonly RunSecond[];
  /** The tuned metrics and their constraints, over the whole run. */
  readonly goals: readonly GoalLevel[];
  /** Null for a variable that nothing measures. */
  readonly evidence: DecisionEvidence | null;
  readonly suggestion: SearchReading["suggestion"];
  /** The buttons that change the conditions. */
  readonly offers: readonly Offer[];
  /** Whether it has had an input beside those of its scenario's script. */
  readonly hasOwnInputs: boolean;
  /** When such an input last changed the traffic or caused a fault; null if none has. */
  readonly changedS: number | null;
  readonly isOwnService: boolean;
  /** The titles of the service's objectives. */
  readonly objectives: readonly string[];
  /** Whether it offers "Tune it yourself". */
  readonly offersRound: boolean;
}

export interface TuningAssigns extends TuningAdditions {
  /** Null until the run has a variable. */
  readonly data: TuningData | null;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly tuning: TuningAssigns;
  }
}
