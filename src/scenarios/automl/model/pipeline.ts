/** A pipeline: a scaler, a dimensionality reduction and a model; and how one is fitted and scored. */

import { createPrng } from "#beam/base/index.ts";
import { sum } from "#beam/numeric/index.ts";
import type { Dataset, Layer } from "#ml/learning/index.ts";
import { extraTrees } from "./families/extra-trees.ts";
import type { Family, Prediction } from "./families/family.ts";
import { gradientBoosting } from "./families/gradient-boosting.ts";
import { naiveBayes } from "./families/naive-bayes.ts";
import { nearestNeighbours } from "./families/nearest-neighbours.ts";
import { neuralNetwork } from "./families/neural-network.ts";
import { ridge } from "./families/ridge.ts";
import {
  fitFeatureSelection,
  fitMinMaxScaler,
  fitPca,
  fitStandardScaler,
  type Transform,
} from "./preprocessing.ts";
import { BOOSTING_ROWS, countTestRows, type Rows } from "./splits.ts";

const BY_NAME = {
  ridge,
  extra_trees: extraTrees,
  neural_network: neuralNetwork,
  knn: nearestNeighbours,
  naive_bayes: naiveBayes,
  boosting: gradientBoosting,
};
export type FamilyName = keyof typeof BY_NAME;
export const FAMILIES: Readonly<Record<FamilyName, Family>> = BY_NAME;

export const SCALERS = ["none", "standard", "min-max"] as const;
export const REDUCTIONS = ["none", "PCA", "best features"] as const;
export const KEEP_PERCENTS = [25, 50, 75] as const;

export type Pipeline = {
  readonly scaler: (typeof SCALERS)[number];
  readonly reduction: (typeof REDUCTIONS)[number];
  /** Of the columns; unused without a reduction. */
  readonly keepPercent: number;
  readonly family: FamilyName;
  readonly hyperparameters: { readonly [name: string]: number };
};

export type Measurement = {
  /** Accuracy, or R² (at least 0, as elsewhere on the platform). */
  readonly score: number;
  readonly flops: number;
  /** Test rows among those that were fitted on or scored. */
  readonly testRowsRead: number;
};

/** Ridge and PCA are cubic in the number of columns, so wider data is first cut to its best ones. */
const COLUMNS_MAX = 128;

/** Equal for pipelines that compute the same. */
export function describePipeline({
  scaler,
  reduction,
  keepPercent,
  family,
  hyperparameters,
}: Pipeline): string {
  const settings = Object.entries(hyperparameters).map(([name, value]) => `${name} ${value}`);
  return [
    ...(scaler === "none" ? [] : [`${scaler} scaler`]),
    ...(reduction === "none" ? [] : [`${reduction} ${keepPercent}%`]),
    `${FAMILIES[family].title} (${settings.join(", ")})`,
  ].join(" → ");
}

/** The split that a full fit of the pipeline learns from. */
export function fullSplitOf({ family }: Pipeline): "train" | typeof BOOSTING_ROWS {
  return family === "boosting" ? BOOSTING_ROWS : "train";
}

/** A pure function of its arguments, so the final test refits exactly the model that was validated. */
export function fitPipeline(
  pipeline: Pipeline,
  train: Dataset,
  scored: Dataset,
  preprocessingRows = train,
): Prediction {
  const transforms: Transform[] = [];
  let sets: readonly Dataset[] = [train, scored, ...(preprocessingRows === train ? [] : [preprocessingRows])];
  let flops = 0;
  for (const fit of stepsOf(pipeline, train.featureCount)) {
    const fitted = (sets[2] ?? sets[0]) as Dataset;
    const { featureCount } = fitted;
    flops += (train.rows + scored.rows) * featureCount * (fit.isQuadratic ? 2 * featureCount : 6);
    const transform = fit.on(fitted);
    transforms.push(transform);
    sets = sets.map(transform);
  }
  const [fitRows, query] = sets as [Dataset, Dataset];
  const source = createPrng("fit", describePipeline(pipeline));
  const prediction = FAMILIES[pipeline.family].fitPredict(fitRows, query, pipeline.hyperparameters, source);
  const layers = (): readonly Layer[] => [
    ...transforms.flatMap(({ layer }): Layer[] => [layer(), { kind: "round" }]),
    ...prediction.layers(),
  ];
  return { values: prediction.values, flops: flops + prediction.flops, layers };
}

export function measure(
  pipeline: Pipeline,
  train: Rows,
  scored: Rows,
  preprocessingRows = train,
): Measurement {
  const { values, flops } = fitPipeline(pipeline, train, scored, preprocessingRows);
  const read = [...new Set([train, scored, preprocessingRows])];
  return {
    score: scoreOf(values, scored),
    flops,
    testRowsRead: read.reduce((sum, rows) => sum + countTestRows(rows), 0),
  };
}

interface Step {
  readonly on: (data: Dataset) => Transform;
  readonly isQuadratic?: boolean;
}

function stepsOf({ scaler, reduction, keepPercent }: Pipeline, columns: number): readonly Step[] {
  const kept = Math.ceil((Math.min(columns, COLUMNS_MAX) * keepPercent) / 100);
  const steps: Step[] = [];
  if (columns > COLUMNS_MAX) steps.push({ on: (data) => fitFeatureSelection(data, COLUMNS_MAX) });
  if (scaler !== "none") steps.push({ on: scaler === "standard" ? fitStandardScaler : fitMinMaxScaler });
  if (reduction === "PCA") steps.push({ on: (data) => fitPca(data, kept), isQuadratic: true });
  if (reduction === "best features") steps.push({ on: (data) => fitFeatureSelection(data, kept) });
  return steps;
}

function scoreOf(predicted: ArrayLike<number>, { rows, labels, targets }: Dataset): number {
  if (targets === undefined) return labels.filter((label, row) => label === predicted[row]).length / rows;
  const mean = sum(targets) / rows;
  const squares = (guess: (row: number) => number): number =>
    targets.reduce((sum, value, row) => sum + (value - guess(row)) * (value - guess(row)), 0);
  const [error, total] = [squares((row) => predicted[row] as number), squares(() => mean)];
  return error < total ? 1 - error / total : 0;
}
