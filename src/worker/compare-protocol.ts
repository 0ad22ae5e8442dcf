/**
 * The protocol between the UI and the comparison worker. The UI pulls work in requests, so it can cancel by sending no
 * more.
 *
 * Invariant: plain, structured-cloneable data; every reply is a `Reply`.
 */

import type { DifferenceRow } from "#analysis/compare/difference.ts";
import type { FieldDifference } from "#analysis/compare/field-difference.ts";
import type { BandSubject } from "#analysis/variants/band-subject.ts";
import type { VariantRecord } from "#analysis/variants/recorder.ts";
import type { RunSpec, Variant } from "#analysis/variants/variation.ts";
import type { ParameterSpec } from "#beam/world/scenario.ts";
import type { AssignsByView, EventRow, TelemetryAssigns, ViewName } from "./assigns/views.ts";
import type { CarriedParameters, FeatureChange, Parameters, Reply } from "./protocol.ts";

export type { DifferenceRow, RunSpec };

/** The parameters and seeded bugs that can differ between two runs of a scenario. */
export interface Variations {
  readonly parameters: readonly ParameterSpec[];
  readonly defects: readonly { readonly id: string; readonly description: string }[];
}

export interface DivergenceFacts {
  readonly atUs: number;
  /** Its name, or "clients". */
  readonly node: string;
  /** Each run's event at that time; null for a run that has no event there. */
  readonly a: EventRow | null;
  readonly b: EventRow | null;
  /** The first field in which the payloads differ; the rows are cut off and may not reach it. */
  readonly field?: FieldDifference | undefined;
  /** Number of identical events before the divergence. */
  readonly common: number;
}

export interface CompareProgress {
  /** Virtual time up to which the runs have been compared. */
  readonly atUs: number;
  /** First event that differs in anything; null while there is none. */
  readonly content: DivergenceFacts | null;
  /** First event that differs in more than its payload. */
  readonly course: DivergenceFacts | null;
}

/** The curves of one run, in the form that the pages receive. */
export interface RunCurves {
  readonly telemetry: Pick<TelemetryAssigns, "timeS" | "series">;
  readonly variables: {
    /** The versions of all variables, each variable's oldest first. */
    readonly history: readonly {
      readonly atUs: number;
      readonly variable: string;
      readonly value: number | string | boolean;
    }[];
  };
}

export interface CompareFacts extends CompareProgress {
  readonly rows: readonly DifferenceRow[];
  readonly a: RunCurves;
  readonly b: RunCurves;
}

/** Requests a view of run B at a given time. `params` are those of the same view of the run on screen. */
export interface LookRequest {
  readonly view: ViewName;
  readonly params: Readonly<Record<string, unknown>>;
  readonly atUs: number;
}

export interface Look {
  /** Current virtual time of run B. */
  readonly atUs: number;
  /** Null while B is still seeking; the caller then asks again. */
  readonly assigns: AssignsByView[ViewName] | null;
  /** A page's outcome may be read from it. It comes with `assigns`. */
  readonly run?: AssignsByView["run"];
}

export interface VariantRequest {
  /** The worker keeps a world under this name, and starts it again if the variant has changed its past. */
  readonly id: string;
  readonly variant: Variant;
  /** The reply leaves out this many seconds, which the caller has. */
  readonly fromS: number;
  readonly untilS: number;
  /** Asks for the `details` of each second. */
  readonly hasDetails?: boolean;
}

export interface CompareApi {
  /** The parameters say which features the scenario has, and whether it comes from a user's code. */
  variations(scenario: string, parameters?: Parameters): Promise<Reply<Variations>>;
  /** The parameters that still apply with other features. */
  changeFeatures(change: FeatureChange): Promise<Reply<CarriedParameters>>;
  /** Opens both runs at their start, replacing the previous comparison. */
  open(a: RunSpec, b: RunSpec): Promise<Reply>;
  /** Advances both runs towards `untilUs` for about 100 ms. Call again until `atUs` has reached it. */
  advance(untilUs: number): Promise<Reply<CompareProgress>>;
  facts(): Promise<Reply<CompareFacts>>;
  /** Seeks towards the requested time for about 100 ms, in a copy of B separate from the two compared runs. */
  look(request: LookRequest): Promise<Reply<Look>>;
  readBandSubject(run: RunSpec): Promise<Reply<BandSubject>>;
  /** Advances a variant for about 100 ms. It is independent of the two compared runs. */
  advanceVariant(request: VariantRequest): Promise<Reply<VariantRecord>>;
}
