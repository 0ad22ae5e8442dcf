/** The report on a model, as plain JSON. The field names are a public format. */

import type { Metric } from "../learning/index.ts";

/** A measured value with its 95% interval. */
export interface Estimate {
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

/** `dummy` predicts the training rows' most frequent class or their mean; `linear` is logistic or ridge regression. */
export interface Baselines<T = Estimate> {
  readonly dummy: T;
  readonly linear: T;
}

export interface Compared<T = Estimate> extends Baselines<T> {
  readonly model: T;
}

export type MetricName = Metric | "balancedAccuracy" | "macroF1" | "auc" | "logLoss" | "rmse" | "mae";

export interface ClassReport {
  readonly name: string;
  /** Its held-out rows. */
  readonly rows: number;
  /** Both are null for a class without held-out rows. `auc` is against all other classes. */
  readonly recall: Compared | null;
  readonly auc: number | null;
  /** Null if the model never predicts the class. */
  readonly precision: number | null;
  readonly f1: number;
}

export interface Importance {
  readonly column: string;
  /** With the column shuffled: the fall in R², or the rise in the Brier score. About 0, or below, if it is unused. */
  readonly value: number;
}

export interface Verdict {
  readonly tone: "good" | "neutral" | "warning" | "bad";
  readonly text: string;
}

/** The score of the same kind of model on later rows, or on groups that it was not fitted on. */
export interface SplitScore {
  readonly kind: "time" | "group";
  readonly column: string;
  /** Those that were held out. */
  readonly rows: number;
  readonly score: Estimate;
  /** `lower` is clearly worse than on the random split. `fails` is that, and not clearly better than a constant. */
  readonly outcome: "holds" | "lower" | "fails";
}

export interface ModelReport {
  /** Such as "boosted trees". */
  readonly model: string;
  readonly task: "classification" | "regression";
  readonly target: string;
  /** The rows that everything is measured on. Validation rows have also served to choose the model. */
  readonly split: "test" | "validation";
  readonly rows: number;
  /** What `score`, `baselines` and `lead` measure. R² may be negative. */
  readonly metric: Metric;
  readonly score: Estimate;
  readonly baselines: Baselines;
  /** The score minus each baseline's, paired row by row. */
  readonly lead: Baselines;
  /** The other metrics that apply. */
  readonly metrics: Readonly<Partial<Record<MetricName, Compared>>>;
  /** Both are empty for regression. `confusion[actual][predicted]` counts rows. */
  readonly classes: readonly ClassReport[];
  readonly confusion: readonly (readonly number[])[];
  /** A sample of the rows; empty for classification. A residual is the actual value minus the predicted one. */
  readonly residuals: readonly { readonly predicted: number; readonly residual: number }[];
  /** Permutation importance of the file's columns, largest first. */
  readonly importance: readonly Importance[];
  /** In a report of `train`: the splits that the table calls for beside the random one. */
  readonly otherSplits?: readonly SplitScore[];
  /** What the scores mean. */
  readonly verdict: Verdict;
  /** Warnings about the data, and what was left out or sampled. */
  readonly notes: readonly string[];
}
