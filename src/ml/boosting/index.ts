/** Entry point of `boosting`: histogram gradient boosting whose result does not depend on how the rows are sharded. */

export type { Accumulator } from "./accumulator.ts";
export { accumulateIn, CHUNK_ROWS, maskWordsOf } from "./accumulator.ts";
export type { BinnedFrame } from "./binning.ts";
export { chooseSplits } from "./choose-splits.ts";
export { fitBoosting } from "./fit.ts";
export type { Growth } from "./growth.ts";
export { beginRound, isGrown } from "./growth.ts";
export type { Histograms } from "./histograms.ts";
export { addHistograms } from "./histograms.ts";
export type { Hyperparameters } from "./hyperparameters.ts";
export { DEFAULT_HYPERPARAMETERS } from "./hyperparameters.ts";
export { boostedLayerOf } from "./layer.ts";
export type { LossSums } from "./loss.ts";
export { addLosses, bestRounds, meanLoss, shouldStop } from "./loss.ts";
export type { BoostedModel, Tree } from "./model.ts";
export { LEAF } from "./model.ts";
export { outputsOf, predictBoostedBatch, predictBoostedRows } from "./predict.ts";
export { ShardWorkspace } from "./shard.ts";
export type { Training } from "./training.ts";
export { modelOf, prepareTraining } from "./training.ts";
