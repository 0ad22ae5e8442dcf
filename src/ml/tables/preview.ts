/** What a user sees of a table before training on it. */

import { ok, type Result } from "#beam/base/index.ts";
import { describeTask, type TableSettings, type TaskDescription } from "../learning/index.ts";
import { nameKey } from "./cells.ts";
import { type ColumnType, missingCount, type TypedColumn, typeColumns } from "./column-types.ts";
import type { Table } from "./read-table.ts";
import { taskOf } from "./table-task.ts";

export interface ColumnPreview {
  readonly name: string;
  /** The name in a form that is safe in a list of types. */
  readonly key: string;
  readonly isTarget: boolean;
  readonly detected: ColumnType;
  readonly type: ColumnType;
  readonly reason: string | undefined;
  /** For numbers that are read from text: `date`, `time`, `amount`, or a unit such as `m2`. */
  readonly readAs: string | undefined;
  /** How it is read, as sentences. They are among the task's notes too. */
  readonly notes: readonly string[];
  /** It is taken for numbers but has text, and the user has not said what to do with that. */
  readonly hasStrayText: boolean;
  /** Present if the rows are in its order, or if it is an identifier that repeats. Only the open split looks for that. */
  readonly splitKind: "time" | "group" | undefined;
  readonly missing: number;
  /** Its first cells. */
  readonly cells: readonly string[];
}

export interface TablePreview {
  readonly rows: number;
  readonly columns: readonly ColumnPreview[];
  readonly hasHeader: boolean;
  /** What the reader skipped or assumed, which is known before a target is chosen. */
  readonly notes: readonly string[];
  readonly task: Result<TaskDescription>;
  /** The rows in each split of the frame. */
  readonly splits: { readonly train: number; readonly validation: number; readonly test: number } | undefined;
}

export function previewOf(table: Table, settings: TableSettings): Result<TablePreview> {
  const typed = typeColumns(table, settings);
  if (!typed.ok) return typed;
  const task = taskOf(table, typed.value, settings);
  const frame = task.ok ? task.value.frameTask : undefined;
  const columns = typed.value.map(({ column, isTarget, detected, type, reason, problem, notes }, index) => ({
    ...{ name: column.name, key: nameKey(column.name), isTarget, detected, type, reason, notes },
    readAs: readingOf(typed.value[index] as TypedColumn),
    hasStrayText: problem !== undefined && detected === "number" && column.words.length > 0,
    splitKind: frame?.otherSplits.find((split) => split.column === column.name)?.kind,
    missing: missingCount(column),
    cells: table.preview.map((cells) => cells[index] ?? ""),
  }));
  return ok({
    rows: table.rows,
    columns,
    hasHeader: table.hasHeader,
    notes: table.notes,
    task: task.ok ? ok(describeTask(task.value)) : task,
    splits: frame && {
      train: frame.train.length,
      validation: frame.validation.length,
      test: frame.test.length,
    },
  });
}

function readingOf({ dates, unit }: TypedColumn): string | undefined {
  if (dates !== undefined) return dates.hasDays ? "date" : "time";
  return unit === "" ? "amount" : unit;
}
