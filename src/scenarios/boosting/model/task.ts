/** The rows that the agents learn from: the user's table, or the digits. */

import { err, mistake, ok, type Result } from "#beam/base/index.ts";
import type { Resources } from "#beam/world/scenario.ts";
import { type PlatformParameters, tableSettingsOf } from "#mabeam/platform/index.ts";
import { type Dataset, digitsOf, type FrameTask, frameOfDataset, frameTaskOf } from "#ml/learning/index.ts";

const digitTasks = new WeakMap<Dataset, FrameTask>();

export function readTask(parameters: PlatformParameters, resources: Resources): Result<FrameTask> {
  const name = String(parameters.data ?? "");
  if (name !== "") {
    const bytes = resources[name] ?? mistake(`the host did not load the file ${name}`);
    return frameTaskOf(bytes, tableSettingsOf(parameters));
  }
  const { train, heldOut } = digitsOf(resources);
  const task = digitTasks.get(train) ?? digitTask(train, heldOut);
  digitTasks.set(train, task);
  return ok(task);
}

export function rowsBetween(first: number, end: number): Uint32Array {
  return new Uint32Array(end - first).map((_, at) => first + at);
}

/** The platform's held-out rows have the classes mixed, so their halves are the validation and the test rows. */
function digitTask(train: Dataset, heldOut: Dataset): FrameTask {
  const features = new Float32Array(train.features.length + heldOut.features.length);
  features.set(train.features);
  features.set(heldOut.features, train.features.length);
  const labels = Uint8Array.from([...train.labels, ...heldOut.labels]);
  const frame = frameOfDataset({ ...train, rows: labels.length, features, labels });
  const columns = frame.columns.map(({ name }) => name);
  const firstTest = train.rows + Math.ceil(heldOut.rows / 2);
  return {
    frame,
    splitBy: "random",
    otherSplits: [],
    train: rowsBetween(0, train.rows),
    validation: rowsBetween(train.rows, firstTest),
    test: rowsBetween(firstTest, frame.rows),
    schema: {
      columns: columns.map((name) => ({ name, source: name, decimal: "point", kind: "number" })),
      target: frame.target.name,
      fileColumns: [...columns, frame.target.name],
      hasHeader: true,
      delimiter: ",",
    },
    columns,
    notes: [],
    readRow: (values) =>
      values.length === columns.length && values.every(Number.isFinite)
        ? ok({ features: Float32Array.from(values as readonly number[]), warnings: [] })
        : err(`a digit is a list of ${columns.length} numbers`),
    rawRow: (row) => frame.columns.map(({ values }) => values[row] as number),
    ranges: () => [],
    patternsOf: () => undefined,
  };
}
