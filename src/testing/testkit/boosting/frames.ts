/** Generated frames for the tests of gradient boosting. */

import { createPrng } from "#beam/base/index.ts";
import { DEFAULT_HYPERPARAMETERS, type Hyperparameters } from "#ml/boosting/index.ts";
import type { Frame, FrameColumn } from "#ml/learning/index.ts";

export const NO_ROWS = new Uint32Array(0);

export function rowsFrom(start: number, end: number): Uint32Array {
  return Uint32Array.from({ length: end - start }, (_, i) => start + i);
}

/** Settings without sampling or early stopping. */
export function unsampled(changes: Partial<Hyperparameters>): Hyperparameters {
  return { ...DEFAULT_HYPERPARAMETERS, columnShare: 1, rowShare: 1, patience: 0, ...changes };
}

export function numberColumn(values: ArrayLike<number>): FrameColumn {
  return { name: "number", source: "number", kind: "number", values: Float32Array.from(values) };
}

export function categoryColumn(values: ArrayLike<number>, count: number): FrameColumn {
  const categories = Array.from({ length: count }, (_, index) => `category ${index}`);
  return { ...numberColumn(values), kind: "category", categories };
}

/** A regression if there are no classes. */
export function frameOf(columns: readonly FrameColumn[], y: ArrayLike<number>, classes = 0): Frame {
  const names = Array.from({ length: classes }, (_, label) => `class ${label}`);
  const target: Frame["target"] =
    classes === 0
      ? { name: "y", kind: "regression", mean: 0, deviation: 1 }
      : { name: "y", kind: "classification", classes: names };
  return { rows: y.length, columns, target, y: Float64Array.from(y) };
}

/** Numbers with and without missing values, categories, a constant and an empty column, and a noisy target that depends on four. */
export function mixedFrame(seed: number, rows: number, classes: number): Frame {
  const random = createPrng("mixed frame", seed);
  const draw = (value: () => number, missingShare = 0): number[] =>
    Array.from({ length: rows }, () => (random.nextUnit() < missingShare ? Number.NaN : value()));
  const smooth = draw(() => random.nextUnit() * 2 - 1);
  const gappy = draw(() => random.nextBelow(30), 0.2);
  const steps = draw(() => random.nextBelow(5));
  const kind = draw(() => random.nextBelow(12), 0.1);
  const signal = smooth.map(
    (x, row) =>
      x * (steps[row] as number) +
      (Number.isNaN(gappy[row]) ? 2 : (gappy[row] as number) / 15) +
      ((kind[row] || 0) % 3) +
      random.nextUnit(),
  );
  const columns = [
    ...[smooth, gappy, steps].map(numberColumn),
    categoryColumn(kind, 12),
    ...[draw(() => 7), draw(() => 0, 1), draw(() => random.nextUnit())].map(numberColumn),
  ];
  const labelOf = (value: number): number =>
    Math.max(0, Math.min(classes - 1, Math.floor((value * classes) / 6)));
  return frameOf(columns, classes === 0 ? signal : signal.map(labelOf), classes);
}
