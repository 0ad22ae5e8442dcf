/** The parameters with which `mabeam train` and the Data page run the `boosting` scenario. */

import type { Parameters } from "#beam/world/scenario.ts";

/**
 * `mabeam train` runs `boosting` with the defaults below, which `--set` overrides. A parameter without a value has
 * [the scenario's default](docs/reference/parameters.md#boosting).
 *
 * | step | rule | parameters and defaults |
 * |---|---|---|
 * | tune | Agents try other depths, learning rates and L2 penalties on a sample. A trial goes to the vote if it lowers the loss by 30%/√n on n validation rows, so that noise does not win. | `tuningTrials` {@value TRAIN_SETTINGS.tuningTrials}, `tuningRows` {@value TRAIN_SETTINGS.tuningRows}, `treeDepth` {@value TRAIN_SETTINGS.treeDepth}, `treeLearningRate` {@value TRAIN_SETTINGS.treeLearningRate}, `treeL2` |
 * | fit | Each round learns from a share of the rows, and each split from a share of the columns. With more than two classes a round has a tree for each, so there are fewer rounds. | `boostingRounds` {@value TRAIN_SETTINGS.boostingRounds}, `boostingTrees` {@value TRAIN_SETTINGS.boostingTrees}, `rowShare` {@value TRAIN_SETTINGS.rowShare}, `columnShare`, `minLeafRows` {@value TRAIN_SETTINGS.minLeafRows} |
 * | stop early | The fit ends when `patience` rounds gain less than `tolerance` times the first loss. The best round from `minRounds` on is kept, since on few rows an earlier minimum is mostly chance. | `minRounds` {@value TRAIN_SETTINGS.minRounds}, `patience` {@value TRAIN_SETTINGS.patience}, `tolerance` {@value TRAIN_SETTINGS.tolerance} |
 * | refit | After the test, the chosen model is fitted on all rows. The rounds grow in proportion to the rows, up to the limit. | `refit` |
 *
 * A training fails if an invariant is violated, or if nothing advances for 60 virtual seconds after the last fault.
 *
 * @reference parameters Training
 */
export const TRAIN_SETTINGS: Parameters = {
  agentsPerNode: 1,
  treeDepth: 7,
  treeLearningRate: 0.1,
  minLeafRows: 5,
  rowShare: 0.8,
  boostingRounds: 250,
  boostingTrees: 1_300,
  patience: 15,
  minRounds: 20,
  tolerance: 0.001,
  tuningTrials: 5,
  tuningRows: 8_000,
  linearFallback: true,
};
