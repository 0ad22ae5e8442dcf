/** The steps that an exported model is made of, as plain data. Each maps a row of numbers to another. */

export interface DenseLayer {
  readonly kind: "dense";
  /** One run of `biases.length` weights for each input. */
  readonly weights: Float32Array | Float64Array;
  readonly biases: Float32Array | Float64Array;
  readonly activation: "relu" | "none";
}

/** `(x − offset) / scale`, clipped at ±`clip`. */
export interface RescaleLayer {
  readonly kind: "rescale";
  readonly offsets: Float64Array;
  readonly scales: Float64Array;
  readonly clip: number;
}

/** A leaf holds the outputs. A value that equals the threshold goes to `low`. */
export type DecisionTree =
  | Float64Array
  | {
      readonly column: number;
      readonly threshold: number;
      readonly low: DecisionTree;
      readonly high: DecisionTree;
    };

/** The mean of the trees' outputs. */
export interface ForestLayer {
  readonly kind: "forest";
  readonly trees: readonly DecisionTree[];
  readonly outputs: number;
}

/** The mean output of the `k` rows nearest by Euclidean distance. Both arrays are row by row. */
export interface NeighboursLayer {
  readonly kind: "neighbours";
  readonly k: number;
  readonly rows: number;
  readonly features: Float32Array;
  readonly outputs: Float64Array;
}

/**
 * A leaf's value, or a split. Its ascending `bounds` cut the column into intervals that go to the two sides in turn, and a
 * value that equals a bound is in the lower interval. A threshold is one bound, and a set of category indices needs several.
 */
export type IntervalTree =
  | number
  | {
      readonly column: number;
      readonly bounds: readonly number[];
      readonly sides: readonly [IntervalTree, IntervalTree];
      readonly missingSide: 0 | 1;
    };

/** Each tree adds its leaf to one output. An input may be NaN. */
export interface BoostedLayer {
  readonly kind: "boosted";
  readonly biases: readonly number[];
  readonly trees: readonly { readonly output: number; readonly root: IntervalTree }[];
}

/** Each input adds a term to the outputs, as in `scoring`'s linear model. An input may be NaN, and absent weights are 0. */
export interface AdditiveLayer {
  readonly kind: "additive";
  readonly biases: readonly number[];
  readonly terms: readonly (
    | {
        readonly kind: "number";
        readonly mean: number;
        readonly low: number;
        readonly high: number;
        readonly weights: readonly number[];
      }
    | {
        readonly kind: "category";
        readonly weights: readonly (readonly number[])[];
        readonly missing: readonly number[];
      }
  )[];
}

export type Layer =
  | DenseLayer
  | RescaleLayer
  | ForestLayer
  | NeighboursLayer
  | BoostedLayer
  | AdditiveLayer
  /** The inputs, followed by their squares. */
  | { readonly kind: "with_squares" }
  /** Rounds to single precision, as a dataset does. A tree's or a neighbour's decision can depend on it. */
  | { readonly kind: "round" };

/** A layer without activation, from one array of weights for each output. */
export function linearLayer(columns: readonly ArrayLike<number>[], biases: readonly number[]): DenseLayer {
  const outputs = columns.length;
  const weights = Float64Array.from(
    { length: outputs * (columns[0]?.length ?? 0) },
    (_, at) => columns[at % outputs]?.[Math.floor(at / outputs)] as number,
  );
  return { kind: "dense", weights, biases: Float64Array.from(biases), activation: "none" };
}
