/**
 * The protocol between the UI and the comparison worker. The UI pulls work in requests, so it can cancel by sending no
 * more.
 *
 * Invariant: plain, structured-cloneable data; every reply is a `Reply`.
 */

import type { DifferenceRow } from "../analysis/compare/difference.ts";
import type { FieldDifference } from "../analysis/compare/field-difference.ts";
import type { InputRecord } from "../engine/world/input.ts";
import type { ParameterSpec } from "../engine/world/scenario.ts";
import type {
  AssignsByView,
  EventRow,
  TelemetryAssigns,
  VariablesAssigns,
  ViewName,
} from "./assigns/views.ts";
import type { CarriedParameters, FeatureChange, Parameters, Reply, RunSettings } from "./protocol.ts";

export type { DifferenceRow };

/** All that a run is a function of. */
export interface RunSpec extends RunSettings {
  readonly scenario: string;
  readonly seed: number;
  readonly inputs: readonly InputRecord[];
}

/** What of a scenario can be made different. */
export interface Variations {
  readonly parameters: readonly ParameterSpec[];
  readonly defects: readonly { readonly id: string; readonly description: string }[];
}

export interface DivergenceFacts {
  readonly atUs: number;
  readonly node: string;
  /** The event of each run at that moment; null where the other run alone does something. */
  readonly a: EventRow | null;
  readonly b: EventRow | null;
  /** The first field in which the payloads differ; the rows are cut off and may not reach it. */
  readonly field?: FieldDifference | undefined;
  /** Events before it that are the same in both. */
  readonly common: number;
}

export interface CompareProgress {
  /** Both runs are compared up to here. */
  readonly atUs: number;
  /** First event that differs in anything; null while there is none. */
  readonly content: DivergenceFacts | null;
  /** First event that differs in more than what it carries. */
  readonly course: DivergenceFacts | null;
}

/** The curves of one run, as the lenses that draw them get them. */
export interface RunCurves {
  readonly telemetry: Pick<TelemetryAssigns, "timeS" | "series">;
  readonly variables: Pick<VariablesAssigns, "accuracy" | "history" | "endUs">;
}

export interface CompareFacts extends CompareProgress {
  readonly rows: readonly DifferenceRow[];
  readonly a: RunCurves;
  readonly b: RunCurves;
}

/** B as a lens shows it at a moment; `params` as the lens of the run on the screen has them. */
export interface LookRequest {
  readonly view: ViewName;
  readonly params: Readonly<Record<string, unknown>>;
  readonly atUs: number;
}

export interface Look {
  /** Where B is now. */
  readonly atUs: number;
  /** Null while B is on its way to the moment: to be asked again. */
  readonly assigns: AssignsByView[ViewName] | null;
}

export interface CompareApi {
  /** The parameters say which features the scenario has, and whether it comes from a user's code. */
  variations(scenario: string, parameters?: Parameters): Promise<Reply<Variations>>;
  /** The parameters that still apply with other features. */
  changeFeatures(change: FeatureChange): Promise<Reply<CarriedParameters>>;
  /** Opens both at their start, in place of what was compared before. */
  open(a: RunSpec, b: RunSpec): Promise<Reply>;
  /** Runs both towards `untilUs`, for about a tenth of a second; to be asked again until `atUs` has come there. */
  advance(untilUs: number): Promise<Reply<CompareProgress>>;
  facts(): Promise<Reply<CompareFacts>>;
  /** Goes to the moment for about a tenth of a second. B is run once more for it, beside the two that are compared. */
  look(request: LookRequest): Promise<Reply<Look>>;
}
