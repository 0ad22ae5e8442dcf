/** Settles what a table is to teach: the target with its classes, the rows that have one, and the columns to learn from. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { TableSettings } from "../learning/index.ts";
import { CELL, quoted } from "./cells.ts";
import { findColumn, listNames, type TypedColumn } from "./column-types.ts";
import type { Table } from "./read-table.ts";
import { readSplitChoice, type SplitChoice } from "./split-choice.ts";
import { type Category, categoryReader, compareCategories } from "./values.ts";

/**
 * The fewest rows with a target.
 * @limit Tables
 */
const ROWS_MIN = 10;
/**
 * Classes of a target.
 * @limit Tables
 */
const CLASSES_MAX = 100;

/** The rows of each class in order; for regression, all rows that have a target under one key. */
type Strata = readonly (readonly [Category, readonly number[]])[];

export interface Selection {
  readonly table: Table;
  readonly target: TypedColumn;
  readonly features: readonly TypedColumn[];
  /** Every column, also those that are left out. */
  readonly typed: readonly TypedColumn[];
  readonly split: SplitChoice<TypedColumn>;
  readonly strata: Strata;
  /** The name of each stratum. */
  readonly classes: readonly string[];
  /** The class of each row of the table. */
  readonly labels: Uint8Array;
  /** Those that have a target, ascending. */
  readonly rows: Uint32Array;
  readonly seed: number;
  readonly notes: readonly string[];
}

export function select(
  table: Table,
  typed: readonly TypedColumn[],
  settings: TableSettings,
): Result<Selection> {
  const target = typed.find(({ isTarget }) => isTarget);
  if (target === undefined)
    return err(`choose the column to predict (--target COLUMN): ${listNames(table.names)}`);
  if (target.type === "ignore") return err(`the target ${quoted(target.column.name)} cannot be ignored`);
  const problem = typed.find((one) => one.problem !== undefined)?.problem;
  if (problem !== undefined) return err(problem);
  const split = splitOf(table, typed, settings);
  if (!split.ok) return split;
  const features = typed.filter(({ isTarget, type }) => !isTarget && type !== "ignore");
  const leftOut = typed.flatMap(({ column, reason }) => (reason ? `${column.name} (${reason})` : []));
  if (features.length === 0)
    return err(
      `no column is left to learn from; set a type (--types) for one of: ${leftOut.join(", ") || listNames(table.names)}`,
    );
  const notes = [
    ...table.notes,
    ...(leftOut.length > 0 ? [`Left out: ${leftOut.join(", ")}.`] : []),
    ...typed.flatMap((one) => one.notes),
  ];
  const strata = strataOf(target);
  if (!strata.ok) return strata;
  const labels = new Uint8Array(table.rows);
  for (const [label, [, rows]] of strata.value.entries()) for (const row of rows) labels[row] = label;
  const rows = Uint32Array.from(strata.value.flatMap(([, stratum]) => stratum)).sort();
  const classes = strata.value.map(
    ([category, [row = 0]]) => target.column.numberSpellingAt(row) ?? String(category),
  );
  const chosen = { split: split.value, strata: strata.value, seed: settings.splitSeed };
  return ok({ table, target, features, typed, classes, labels, rows, notes, ...chosen });
}

function splitOf(
  table: Table,
  typed: readonly TypedColumn[],
  settings: TableSettings,
): Result<Selection["split"]> {
  const choice = readSplitChoice(settings);
  if (!choice.ok) return choice;
  if (!("column" in choice.value)) return ok(choice.value);
  const found = findColumn(table, choice.value.column);
  if (!found.ok) return err(`for the split, ${found.error}`);
  const column = typed[table.columns.indexOf(found.value)] as TypedColumn;
  if (column.isTarget) return err(`the rows cannot be split by the target ${quoted(found.value.name)}`);
  return ok({ kind: choice.value.kind, column });
}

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
