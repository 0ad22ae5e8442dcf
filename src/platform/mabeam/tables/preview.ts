/** What a user sees of a table before training on it. */

import { ok, type Result } from "../../../engine/base/index.ts";
import { describeTask, type TableSettings, type TaskDescription } from "../learning/index.ts";
import { nameKey } from "./cells.ts";
import { type ColumnType, missingCount, typeColumns } from "./column-types.ts";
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
  /** It is taken for numbers but has text, and the user has not said what to do with that. */
  readonly hasStrayText: boolean;
  readonly missing: number;
  /** Its first cells. */
  readonly cells: readonly string[];
}

export interface TablePreview {
  readonly rows: number;
  readonly columns: readonly ColumnPreview[];
  readonly task: Result<TaskDescription>;
}

export function previewOf(table: Table, settings: TableSettings): Result<TablePreview> {
  const typed = typeColumns(table, settings);
  if (!typed.ok) return typed;
  const columns = typed.value.map(({ column, isTarget, detected, type, reason, problem }, index) => ({
    ...{ name: column.name, key: nameKey(column.name), isTarget, detected, type, reason },
    hasStrayText: problem !== undefined && detected === "number" && column.words.length > 0,
    missing: missingCount(column),
    cells: table.preview.map((cells) => cells[index] ?? ""),
  }));
  const task = taskOf(table, settings);
  return ok({ rows: table.rows, columns, task: task.ok ? ok(describeTask(task.value)) : task });
}
