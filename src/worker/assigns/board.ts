/** The assigns of the rows of Telemetry and Variables. Times are virtual seconds. */

import type { ServiceRow, TelemetrySample } from "#mabeam/platform/index.ts";
import type { ColumnSpec, RowHeading } from "../telemetry-rows.ts";

export type Span = readonly [fromS: number, toS: number];

export interface Line {
  readonly name: string;
  /** One for each of `Board.timeS`. */
  readonly values: readonly (number | null)[];
}

export interface Row extends RowHeading {
  readonly lines: readonly Line[];
  /** Absent if the row cannot be split. */
  readonly isByNode?: boolean;
  /** Of a heat map. */
  readonly fullness?: readonly Line[];
  /** One for each of `Board.timeS`. They take the place of a comparison with the limit. */
  readonly misses?: readonly boolean[];
  readonly variable?: VariableDetails;
}

export interface TimedValue {
  readonly atS: number;
  readonly value: number;
}

export interface VariableDetails {
  readonly isLogarithmic: boolean;
  /** Of a variable that is no number. Its values are then indices of this list. */
  readonly categories: readonly string[] | null;
  readonly changes: readonly TimedValue[];
  readonly trials: readonly TrialBar[];
}

export interface TrialBar {
  readonly number: number;
  readonly span: Span;
  readonly value: number;
  /** Empty for a trial on copies of the models. */
  readonly nodes: readonly string[];
}

export type NodeRole = TelemetrySample["nodes"][number] | "leader";

export interface NodeLane {
  readonly name: string;
  readonly periods: readonly { readonly span: Span; readonly role: NodeRole }[];
}

export interface AlertLane {
  /** One for each alert, which is what every page counts. `spans` merges those that overlap. */
  readonly instances: readonly Span[];
  readonly title: string;
  readonly spans: readonly Span[];
}

export interface Happening {
  readonly atS: number;
  readonly kind: "action" | "decision" | "alert" | "recovery" | "context";
  readonly text: string;
  /** Of a change that was neither voted on nor a rollback. */
  readonly isUnvoted?: boolean;
  /** With it, the moment is marked across the rows. */
  readonly label?: string;
}

export interface Board {
  readonly nowS: number;
  /** How far the run has been. It is later than `nowS` after a rewind. */
  readonly latestS: number;
  readonly span: Span;
  /** The whole seconds of the span up to the present, and the present. */
  readonly timeS: readonly number[];
  readonly rows: readonly Row[];
  /** The rows that can be added. */
  readonly offers: readonly Pick<RowHeading, "id" | "title" | "hint">[];
  readonly nodes: readonly NodeLane[];
  readonly columns: readonly (Omit<ColumnSpec, "read" | "readTrouble"> & {
    readonly lines: readonly Line[];
    readonly trouble?: readonly Line[];
  })[];
  readonly alerts: readonly AlertLane[];
  /** In order of time. */
  readonly happenings: readonly Happening[];
  /** At present. Null while the cluster is starting. Absent outside the platform, where there are no rows of nodes and alerts. */
  readonly services?: { readonly failing: readonly ServiceRow[] } | null;
}
