/**
 * **The learning task** leaves out rows without a target. For a regression, the agents train on the Huber loss of the
 * standardised target. Their R² stops at 0, and is `summary.r2`. In metrics and in exports it takes the place of
 * accuracy, and `summary.data.metric` is then `r2`. `summary.data` also lists the used columns and the notes, and
 * `summary.baselines` the baselines' scores. The network's rows come from
 * [the three-way split](docs/reference/parameters.md#training-splits), and it never sees the test rows.
 *
 * @format Preprocessing
 */

import { createPrng, decodeBytes, ok, type Result } from "#beam/base/index.ts";
import { shuffledIndices } from "#beam/numeric/index.ts";
import type { Dataset, TableSettings, TableTask } from "../learning/index.ts";
import { CELL, nameKey } from "./cells.ts";
import { type TypedColumn, typeColumns } from "./column-types.ts";
import { fitEncoding, momentsOf } from "./encode.ts";
import { groupBy } from "./frame-split.ts";
import { buildFrameTask } from "./frame-task.ts";
import { inputsOf } from "./inputs.ts";
import { readTable, type Table } from "./read-table.ts";
import { type Selection, select } from "./selection.ts";
import { otherSplitNote } from "./split-plan.ts";
import { numberReader } from "./values.ts";

/**
 * Rows that the network trains on, and fewer above 320 inputs, since shards are part of checkpoints. Trees use all.
 * @limit Tables
 */
const TRAIN_ROWS_MAX = 100_000;
const TRAIN_VALUES_MAX = 32_000_000;
/**
 * The network's validation rows. This bounds the cost of a validation.
 * @limit Tables
 */
const VALIDATION_ROWS_MAX = 1_000;
/** A comparison alternates between two. */
const TASKS_KEPT = 2;

let last:
  | { bytes: Uint8Array; header: string; table: Result<Table>; tasks: Map<string, Result<TableTask>> }
  | undefined;

/** Every world of a run asks again, so the last file's table and tasks are kept. The bytes must not change. */
export function readTableTask(bytes: Uint8Array, settings: TableSettings): Result<TableTask> {
  const { target, types, decimal, splitSeed, header = "auto" } = settings;
  if (last?.bytes !== bytes || last.header !== header)
    last = { bytes, header, table: readTable(decodeBytes(bytes), header), tasks: new Map() };
  const { table, tasks } = last;
  if (!table.ok) return table;
  const key = JSON.stringify([target, types, decimal, splitSeed, settings.split]);
  const reread = (): Result<Table> =>
    header === "auto" && firstRowNames(table.value, target) ? readTable(decodeBytes(bytes), "yes") : table;
  const task = tasks.get(key) ?? taskOfTable(reread(), settings);
  last.tasks = new Map([...tasks.set(key, task)].slice(-TASKS_KEPT));
  return task;
}

/** A first row that looks like data is a header after all if it has the target's name, and no row below repeats that. */
function firstRowNames({ hasHeader, columns, rows }: Table, target: string): boolean {
  const key = nameKey(target);
  if (hasHeader || key === "" || columns.some(({ name }) => nameKey(name) === key)) return false;
  return columns.some(
    ({ kinds, values, words }) =>
      kinds[0] === CELL.text &&
      nameKey(words[0] ?? "") === key &&
      !values.subarray(0, rows).some((code, row) => row > 0 && code === 0 && kinds[row] === CELL.text),
  );
}

function taskOfTable(table: Result<Table>, settings: TableSettings): Result<TableTask> {
  if (!table.ok) return table;
  const typed = typeColumns(table.value, settings);
  return typed.ok ? taskOf(table.value, typed.value, settings) : typed;
}

/** The network gets the frame's training and validation rows, so that no vote sees a test row. */
export function taskOf(
  table: Table,
  typed: readonly TypedColumn[],
  settings: TableSettings,
): Result<TableTask> {
  const selected = select(table, typed, settings);
  if (!selected.ok) return selected;
  const selection = selected.value;
  const built = buildFrameTask(selection);
  if (!built.ok) return built;
  const { rows, labels, strata, seed } = selection;
  const source = createPrng("table order", seed);
  const inTable = (frameRow: number): number => rows[frameRow] as number;
  const mixed = (split: Uint32Array): Uint32Array => {
    const shuffled = shuffledIndices(split.length, source).map((i) => split[i] as number);
    return interleave(groupBy(shuffled, strata.length, (row) => labels[inTable(row)] as number));
  };
  const frameTask = built.value;
  const heldOutFrameRows = mixed(frameTask.validation).subarray(0, VALIDATION_ROWS_MAX);
  const split = { train: mixed(frameTask.train).map(inTable), validation: heldOutFrameRows.map(inTable) };
  const task = encodeTask(selection, split);
  const own = task.notes.map((note) => `For the network: ${note}`);
  const notes = [...frameTask.otherSplits.map(otherSplitNote), ...frameTask.notes, ...own];
  return ok({ ...task, notes, frameTask, heldOutFrameRows });
}

/** Spreads each list evenly over the result, so that any range of it, such as a shard, has the same mix of classes. */
function interleave(lists: readonly ArrayLike<number>[]): Uint32Array {
  const placed = lists.flatMap((rows) =>
    Array.from(rows, (row, i) => ({ row, at: (i + 0.5) / rows.length })),
  );
  return Uint32Array.from(
    placed.sort((a, b) => a.at - b.at),
    ({ row }) => row,
  );
}

/** Its notes are only those of the encoding. */
function encodeTask(
  { target, features, strata, classes, labels }: Selection,
  { train: all, validation }: { readonly train: Uint32Array; readonly validation: Uint32Array },
): Omit<TableTask, "frameTask" | "heldOutFrameRows"> {
  const { column, type, decimal } = target;
  // Reading a million rows in random order is slow, and the sample is all that the network sees.
  const encoding = fitEncoding(inputsOf(features), all.subarray(0, TRAIN_ROWS_MAX));
  const train = all.subarray(0, Math.min(TRAIN_ROWS_MAX, Math.floor(TRAIN_VALUES_MAX / encoding.width)));
  const numberAt = numberReader(column, decimal);
  const { mean, deviation } = momentsOf(numberAt, train);
  const datasetOf = (rows: Uint32Array): Dataset => ({
    rows: rows.length,
    featureCount: encoding.width,
    classCount: strata.length,
    features: encoding.encode(rows),
    labels: Uint8Array.from(rows, (row) => labels[row] as number),
    ...(type === "number"
      ? {
          targets: Float32Array.from(rows, (row) => standardScore(numberAt(row), mean, deviation)),
          target: { kind: "regression", name: column.name, mean, deviation },
        }
      : {
          target: { kind: "classification", name: column.name, classes },
        }),
  });
  const sampled = `training uses a random sample of ${train.length} of ${all.length} rows.`;
  return {
    train: datasetOf(train),
    heldOut: datasetOf(validation),
    columns: features.map((feature) => feature.column.name),
    notes: [...encoding.notes, ...(train.length < all.length ? [sampled] : [])],
    preprocessing: encoding.preprocessing(validation),
  };
}

/** Keeps an extreme validation target finite in single precision. */
const SCORE_MAX = 1e9;

function standardScore(value: number, mean: number, deviation: number): number {
  return Math.max(-SCORE_MAX, Math.min(SCORE_MAX, (value - mean) / deviation));
}
