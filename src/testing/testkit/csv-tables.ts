/** Generated CSV files, and their frames. */

import { createPrng, type Result } from "#beam/base/index.ts";
import { nextIndex } from "#beam/numeric/index.ts";
import type { FrameTask, TableSettings, TableTask } from "#ml/learning/index.ts";
import { readTableTask } from "#ml/tables/index.ts";

/** `pick(n)` draws a whole number below `n`, the same in every call of this function. */
export function csvOf(
  header: string,
  rows: number,
  cellsOf: (row: number, pick: (count: number) => number) => readonly (string | number)[],
): string {
  const source = createPrng("csv table", 1);
  const lines = Array.from({ length: rows }, (_, row) =>
    cellsOf(row, (count) => nextIndex(source, count)).join(),
  );
  return [...(header === "" ? [] : [header]), ...lines].join("\n");
}

/** With the target `y`, unless `settings` differ. */
export function readCsv(csv: string, settings: Partial<TableSettings> = {}): Result<TableTask> {
  const defaults = { target: "y", types: "", decimal: "auto", splitSeed: 1 };
  return readTableTask(new TextEncoder().encode(csv), { ...defaults, ...settings });
}

export function tableTaskOfCsv(csv: string, settings: Partial<TableSettings> = {}): TableTask {
  const task = readCsv(csv, settings);
  if (!task.ok) throw new Error(task.error);
  return task.value;
}

export function frameTaskOfCsv(csv: string, settings: Partial<TableSettings> = {}): FrameTask {
  return tableTaskOfCsv(csv, settings).frameTask;
}
