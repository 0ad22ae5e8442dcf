/**
 * The rows that a gateway sends to a replica. A retry may reach a version of another kind, so a row holds what each kind
 * takes: the network's inputs, followed for a table by the frame's values.
 */

import { ensure, ok } from "#beam/base/index.ts";
import { quoted } from "#beam/world/faults/tokens.ts";
import type { LearningTask } from "#mabeam/platform/index.ts";
import {
  applyLayers,
  compressTail,
  MAGNITUDE_MAX,
  type Predictor,
  type Preprocessing,
  type RawValue,
} from "#ml/learning/index.ts";

type Values = readonly (RawValue | boolean)[];

/** Stands for a frame's NaN in a message, because the bits of a NaN differ between machines and messages are hashed. */
const MISSING = Number.POSITIVE_INFINITY;

function joined(encoded: Float32Array, raw: ArrayLike<number>): Float32Array {
  return Float32Array.from([...encoded, ...Array.from(raw, (one) => (Number.isNaN(one) ? MISSING : one))]);
}

/** The file's columns, which a request names. Undefined for the digits. */
export function requestColumns({ frameTask }: LearningTask): readonly string[] | undefined {
  return frameTask?.columns;
}

/** Takes one value for each of `requestColumns`. */
export function encodeRow(
  preprocessing: Preprocessing,
  task: LearningTask,
  values: Values,
): ReturnType<Preprocessing["encodeRow"]> {
  const frameTask = ensure(task.frameTask, "a table has a frame");
  const raw = frameTask.readRow(values);
  if (!raw.ok) return raw;
  const inputs = preprocessing.columns.map(({ name, date }) => {
    const value = values[frameTask.columns.indexOf(date?.source ?? name)] ?? null;
    // A number such as 20240131 is the whole date, and not this part of it.
    return date !== undefined && value !== null ? String(value) : value;
  });
  const encoded = encodeForNetwork(preprocessing, inputs);
  if (!encoded.ok) return encoded;
  const { features, warnings } = encoded.value;
  const further = raw.value.warnings.filter((one) => !warnings.some((said) => one.startsWith(said)));
  return ok({ features: joined(features, raw.value.features), warnings: [...warnings, ...further] });
}

function encodeForNetwork(
  preprocessing: Preprocessing,
  values: Values,
): ReturnType<Preprocessing["encodeRow"]> {
  const encoded = preprocessing.encodeRow(values);
  if (!encoded.ok) return encoded;
  const { features, warnings } = encoded.value;
  return ok({ features, warnings: [...warnings, ...outliersIn(values, preprocessing)] });
}

/** Such a number is clipped or lies beyond the last split, so the model answers with a confidence that it has no basis for. */
function outliersIn(values: Values, { columns, clip }: Preprocessing): string[] {
  return columns.flatMap((column, index) => {
    const value = values[index];
    if (column.kind !== "number" || typeof value !== "number" || Math.abs(value) > MAGNITUDE_MAX) return [];
    if (Math.abs(compressTail(value, column.logScale) - column.mean) <= clip * column.deviation) return [];
    return `${quoted(column.name)} is far outside the training data, over ${clip} standard deviations from its mean`;
  });
}

export function validationRow(
  { heldOut, frameTask, heldOutFrameRows }: LearningTask,
  row: number,
): Float32Array {
  const { features, featureCount } = heldOut;
  const encoded = features.slice(row * featureCount, (row + 1) * featureCount);
  const at = heldOutFrameRows?.[row];
  if (frameTask === undefined || at === undefined) return encoded;
  return joined(
    encoded,
    frameTask.frame.columns.map(({ values }) => values[at] as number),
  );
}

/** The values of `requestColumns` in a validation row. Undefined for the digits. */
export function validationValues(task: LearningTask, row: number): readonly RawValue[] | undefined {
  const at = task.heldOutFrameRows?.[row];
  return at === undefined ? undefined : task.frameTask?.rawRow(at);
}

export function networkInputs({ heldOut }: LearningTask, row: Float32Array): Float32Array {
  return row.length === heldOut.featureCount ? row : row.slice(0, heldOut.featureCount);
}

export function predictRow(
  task: LearningTask,
  { layers, frameTask }: Predictor,
  row: Float32Array,
): number[] {
  if (frameTask === undefined) return applyLayers(layers, networkInputs(task, row));
  const raw = row.subarray(task.heldOut.featureCount);
  return applyLayers(
    layers,
    raw.map((value) => (value === MISSING ? Number.NaN : value)),
  );
}
