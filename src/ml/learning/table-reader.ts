/** The contract of the `tables` module. A host provides its reader, so that runs without a table do not load a CSV parser. */

import { mistake, ok, type Result } from "#beam/base/index.ts";
import type { Dataset } from "./dataset.ts";
import type { FrameTask } from "./frame.ts";
import type { Preprocessing } from "./preprocessing.ts";

/**
 * The rules by which a file becomes a table: 1 up to release 0.3.0, and 2 in release 0.4.0. A new file gets the newest,
 * while stored models and links keep theirs.
 */
export type ReaderVersion = 1 | 2 | 3;
export const READER_VERSION = 3;
/** The reader of a stored run or table that names none. */
export const UNRECORDED_READER = 2;

export interface TableSettings {
  /** A column's name, in any letter case. */
  readonly target: string;
  /** Corrections, such as `year:category,island:ignore`. */
  readonly types: string;
  /** `auto`, `point` or `comma`. */
  readonly decimal: string;
  readonly splitSeed: number;
  /** Whether the first row names the columns: `auto` (the default), `yes` or `no`. */
  readonly header?: string;
  /** `auto` (the default), `random`, `time:COLUMN` or `group:COLUMN`. */
  readonly split?: string;
}

export interface TableTask {
  readonly train: Dataset;
  readonly heldOut: Dataset;
  /** Those that the inputs are made of. */
  readonly columns: readonly string[];
  /** What was skipped, left out or assumed, as sentences. */
  readonly notes: readonly string[];
  readonly preprocessing: Preprocessing;
  /** The two datasets hold none of its test rows. */
  readonly frameTask: FrameTask;
  /** The frame's row for each row of `heldOut`. */
  readonly heldOutFrameRows: Uint32Array;
}

export interface TaskDescription {
  readonly task: "classification" | "regression";
  readonly target: string;
  /** What `accuracy` holds. */
  readonly metric: Metric;
  readonly classes: readonly string[];
  readonly columns: readonly string[];
  readonly inputs: number;
  readonly trainingRows: number;
  readonly validationRows: number;
  /** How many of the validation rows a feature keeps for a final test. */
  readonly reservedRows?: number;
  readonly notes: readonly string[];
}

export type Metric = "accuracy" | "r2";

export function metricOf({ targets }: Dataset): Metric {
  return targets === undefined ? "accuracy" : "r2";
}

export function describeTask({ train, heldOut, columns, notes }: TableTask): TaskDescription {
  const target = train.target ?? mistake("a table has a target");
  return {
    task: target.kind,
    target: target.name,
    metric: metricOf(train),
    classes: target.kind === "classification" ? target.classes : [],
    columns,
    inputs: train.featureCount,
    trainingRows: train.rows,
    validationRows: heldOut.rows,
    notes,
  };
}

type TableReader = (bytes: Uint8Array, settings: TableSettings) => Result<TableTask>;

let provided: TableReader | undefined;

export function provideTableReader(reader: TableReader): void {
  provided = reader;
}

export function tableTaskOf(bytes: Uint8Array, settings: TableSettings): Result<TableTask> {
  return (provided ?? mistake("the host provides the table reader before it opens a run on data"))(
    bytes,
    settings,
  );
}

export function frameTaskOf(bytes: Uint8Array, settings: TableSettings): Result<FrameTask> {
  const task = tableTaskOf(bytes, settings);
  return task.ok ? ok(task.value.frameTask) : task;
}
