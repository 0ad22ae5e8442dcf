/** Makes a learning task of a table: the target, the split and the encoded rows. */

import { decodeBytes, err, ok, type Result } from "../../../engine/base/index.ts";
import type { Dataset, TableSettings, TableTask } from "../learning/index.ts";
import { CELL, quoted } from "./cells.ts";
import { listNames, type TypedColumn, typeColumns } from "./column-types.ts";
import { fitEncoding, momentsOf } from "./encode.ts";
import { readTable, type Table } from "./read-table.ts";
import { splitRows } from "./split.ts";
import { type Category, categoryReader, compareCategories, numberReader } from "./values.ts";

const ROWS_MIN = 10;
const CLASSES_MAX = 100;
/** An agent's position in its shard is part of its checkpoints, so the shards must stay small. */
const TRAIN_ROWS_MAX = 100_000;
const TRAIN_VALUES_MAX = 32_000_000;
const IMBALANCED_SHARE = 0.7;
/** A comparison alternates between two. */
const TASKS_KEPT = 2;

let last: { bytes: Uint8Array; table: Result<Table>; tasks: Map<string, Result<TableTask>> } | undefined;

/** Every world of a run asks again, so the last file's table and tasks are kept. The bytes must not change. */
export function readTableTask(bytes: Uint8Array, settings: TableSettings): Result<TableTask> {
  if (last?.bytes !== bytes) last = { bytes, table: readTable(decodeBytes(bytes)), tasks: new Map() };
  const { table, tasks } = last;
  if (!table.ok) return table;
  const key = JSON.stringify([settings.target, settings.types, settings.decimal, settings.splitSeed]);
  const task = tasks.get(key) ?? taskOf(table.value, settings);
  last.tasks = new Map([...tasks.set(key, task)].slice(-TASKS_KEPT));
  return task;
}

export function taskOf(table: Table, settings: TableSettings): Result<TableTask> {
  const typed = typeColumns(table, settings);
  if (!typed.ok) return typed;
  const target = typed.value.find(({ isTarget }) => isTarget);
  if (target === undefined) return err(`choose the column to predict (--target COLUMN): ${listNames(table)}`);
  if (target.type === "ignore") return err(`the target ${quoted(target.column.name)} cannot be ignored`);
  const problem = typed.value.find((one) => one.problem !== undefined)?.problem;
  if (problem !== undefined) return err(problem);
  const features = typed.value.filter(({ isTarget, type }) => !isTarget && type !== "ignore");
  const leftOut = typed.value.flatMap(({ column, reason }) => (reason ? `${column.name} (${reason})` : []));
  if (features.length === 0)
    return err(
      `no column is left to learn from; set a type (--types) for one of: ${leftOut.join(", ") || listNames(table)}`,
    );
  const notes = [...table.notes, ...(leftOut.length > 0 ? [`Left out: ${leftOut.join(", ")}.`] : [])];
  const strata = strataOf(target);
  return strata.ok ? assemble(target, features, strata.value, { notes, seed: settings.splitSeed }) : strata;
}

/** The rows of each class in order; for regression, all rows that have a target under one key. */
type Strata = readonly (readonly [Category, readonly number[]])[];

function strataOf({ column, type, decimal }: TypedColumn): Result<Strata> {
  const name = quoted(column.name);
  const categoryAt = categoryReader(column, decimal);
  const none = column.words.length > 0 ? column.examples[CELL.none]?.text : undefined;
  const strata = new Map<Category, number[]>();
  const firstValues = new Set<Category>();
  let count = 0;
  for (let row = 0; row < column.length; row++) {
    const value = column.kinds[row] === CELL.none ? (none ?? null) : categoryAt(row);
    if (value === null || (type === "number" && typeof value !== "number")) continue;
    const key = type === "number" ? 0 : value;
    if (!strata.has(key)) strata.set(key, []);
    strata.get(key)?.push(row);
    if (firstValues.size < 2) firstValues.add(value);
    count++;
    if (strata.size > CLASSES_MAX)
      return err(
        `the target ${name} has more than ${CLASSES_MAX} classes; choose another, or set its type to number`,
      );
  }
  if (count < ROWS_MIN)
    return err(`training needs at least ${ROWS_MIN} rows with a value in ${name}; found ${count}`);
  if (firstValues.size < 2) return err(`the target ${name} has the same value in every row; choose another`);
  if (2 * strata.size > count)
    return err(`the target ${name} has ${strata.size} classes in ${count} rows; choose another`);
  return ok([...strata].sort(([a], [b]) => compareCategories(a, b)));
}

function assemble(
  { column, type, decimal }: TypedColumn,
  features: readonly TypedColumn[],
  strata: Strata,
  given: { readonly notes: readonly string[]; readonly seed: number },
): Result<TableTask> {
  const lists = strata.map(([, rows]) => rows);
  const { train: all, validation } = splitRows(lists, given.seed);
  if (validation.length < 2)
    return err(`too few rows of each class of ${quoted(column.name)} to validate on`);
  const encoding = fitEncoding(features, all);
  const train = all.subarray(0, Math.min(TRAIN_ROWS_MAX, Math.floor(TRAIN_VALUES_MAX / encoding.width)));
  const numberAt = numberReader(column, decimal);
  const { mean, deviation } = momentsOf(numberAt, train);
  const labels = new Uint8Array(column.length);
  for (const [label, rows] of lists.entries()) for (const row of rows) labels[row] = label;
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
          target: { kind: "classification", name: column.name, classes: strata.map(([one]) => String(one)) },
        }),
  });
  const used = all.length + validation.length;
  const largest = Math.max(...lists.map(({ length }) => length)) / used;
  const notes = [
    ...given.notes,
    ...encoding.notes,
    used < column.length && `Rows left out for having no target: ${column.length - used}.`,
    train.length < all.length && `Training uses a random sample of ${train.length} of ${all.length} rows.`,
    type === "category" &&
      largest >= IMBALANCED_SHARE &&
      `The classes are imbalanced: always predicting the largest scores ${Math.round(100 * largest)}%.`,
  ].filter((note) => note !== false);
  const columns = features.map((feature) => feature.column.name);
  const preprocessing = encoding.preprocessing(validation);
  return ok({ train: datasetOf(train), heldOut: datasetOf(validation), columns, notes, preprocessing });
}

/** Keeps an extreme validation target finite in single precision. */
const SCORE_MAX = 1e9;

function standardScore(value: number, mean: number, deviation: number): number {
  return Math.max(-SCORE_MAX, Math.min(SCORE_MAX, (value - mean) / deviation));
}
