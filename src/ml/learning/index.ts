/** A small neural network: its dataset, training, and the evaluation of proposed hyperparameters. */

export type { AdamStep, Optimiser } from "./adam.ts";
export { ADAM_BETA_2, OPTIMISERS, SQUARE_MAX } from "./adam.ts";
export type { BatchCursor } from "./batches.ts";
export { drawRows, startBatches } from "./batches.ts";
export type { Comparison, ComparisonOptions } from "./comparison.ts";
export {
  compareLosses,
  compareValues,
  isPending,
  PENDING,
  SAMPLE_ROWS,
  SCORE_MAX,
  type Verdict,
  verdictOf,
} from "./comparison.ts";
export { flopsOfForward, flopsOfStep, virtualDurationUs } from "./cost.ts";
export type { Dataset, Target } from "./dataset.ts";
export { shard, takeRows } from "./dataset.ts";
export { decodeDigits, PIXEL_MAX, splitDigits } from "./digits-format.ts";
export { digitsOf } from "./digits-module.ts";
export { emptyPredictions, evaluate, lossesOfFirstRows, validationOf } from "./evaluation.ts";
export type {
  ColumnRange,
  ColumnRule,
  Fold,
  Frame,
  FrameColumn,
  FrameSchema,
  FrameTask,
  OtherSplit,
} from "./frame.ts";
export { frameOfDataset } from "./frame.ts";
export { pushOf, withPushes } from "./gradient.ts";
export { applyLayers, flopsOfLayers } from "./inference.ts";
export type {
  AdditiveLayer,
  BoostedLayer,
  DecisionTree,
  ForestLayer,
  IntervalTree,
  Layer,
  NeighboursLayer,
} from "./layers.ts";
export { linearLayer } from "./layers.ts";
export type { Model, ModelShape, PackedModel } from "./model.ts";
export {
  areWeightsOf,
  averageWeights,
  DIGITS_SHAPE,
  initModel,
  isSameShape,
  packModel,
  WEIGHT_MAX,
  weightCount,
} from "./model.ts";
export type {
  CategoryColumn,
  CategoryPattern,
  ColumnFormat,
  DateOrder,
  DatePart,
  InputColumn,
  NumberColumn,
  Preprocessing,
  RawValue,
} from "./preprocessing.ts";
export { compressTail, MAGNITUDE_MAX } from "./preprocessing.ts";
export { slanted } from "./slant.ts";
export { sparseRowsOf } from "./sparse-rows.ts";
export type { Metric, TableSettings, TableTask, TaskDescription } from "./table-reader.ts";
export {
  describeTask,
  frameTaskOf,
  metricOf,
  provideTableReader,
  READER_VERSION,
  type ReaderVersion,
  tableTaskOf,
  UNRECORDED_READER,
} from "./table-reader.ts";
export type { ClassScores, Predictor, ReadTrainedModel, TrainedModel } from "./trained-model.ts";
export { layersOf, softmax } from "./trained-model.ts";
export type { StepOptions, Training } from "./training.ts";
export { trainOnRows, trainSteps } from "./training.ts";
export { averageWithPeer, shapeOfWeights, weightsAtWidth, withWeights } from "./width.ts";
export type { Workspace } from "./workspace.ts";
export { computeIn } from "./workspace.ts";
