/** The contract of a model family. */

import type { UniformSource } from "#beam/numeric/index.ts";
import type { ClassScores, Dataset, Layer } from "#ml/learning/index.ts";

export interface Prediction {
  /** A class or a standardised value for each row. */
  readonly values: ArrayLike<number>;
  /** An estimate, for virtual time. */
  readonly flops: number;
  /** The fitted model, for exports. */
  readonly layers: () => readonly Layer[];
}

export interface Family<Name extends string = string> {
  readonly title: string;
  /** The values that each hyperparameter may take, ascending. */
  readonly grid: Readonly<Record<Name, readonly number[]>>;
  readonly isClassifierOnly?: boolean;
  readonly classScores: ClassScores;
  /** Learns from `train`, and predicts `query` from its features alone. */
  fitPredict(
    train: Dataset,
    query: Dataset,
    settings: Readonly<Record<Name, number>>,
    source: UniformSource,
  ): Prediction;
}

/** From one score per output: the best class, the first on a tie; for regression the only score itself. */
export function decide({ targets }: Dataset, scores: Float64Array): number {
  return targets === undefined ? scores.indexOf(Math.max(...scores)) : (scores[0] as number);
}

export function predictRows(query: Dataset, predict: (features: Float32Array) => number): Float32Array {
  const { rows, featureCount, features } = query;
  return Float32Array.from({ length: rows }, (_, row) =>
    predict(features.subarray(row * featureCount, (row + 1) * featureCount)),
  );
}
