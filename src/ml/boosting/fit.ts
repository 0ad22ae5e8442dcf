/** The bare learner: the steps of the cluster, run in one loop on one shard. */

import type { Frame } from "../learning/index.ts";
import { chooseSplits, type Level } from "./choose-splits.ts";
import { beginRound, isGrown } from "./growth.ts";
import type { Hyperparameters } from "./hyperparameters.ts";
import { bestRounds, meanLoss, shouldStop } from "./loss.ts";
import type { BoostedModel, Tree } from "./model.ts";
import { ShardWorkspace } from "./shard.ts";
import { modelOf, prepareTraining } from "./training.ts";

/** Fits a model to these rows of the frame. Without validation rows it runs all rounds. */
export function fitBoosting(
  frame: Frame,
  rows: Uint32Array,
  validationRows: Uint32Array,
  hyperparameters: Hyperparameters,
): BoostedModel {
  const training = prepareTraining(frame, rows, hyperparameters);
  const stopping = validationRows.length > 0 ? hyperparameters : { ...hyperparameters, patience: 0 };
  const shard = new ShardWorkspace(training, rows, validationRows);
  const trees: Tree[] = [];
  const losses: number[] = [];
  while (!shouldStop(stopping, losses)) {
    let level: Level = { growth: beginRound(training, trees), parents: null };
    while (!isGrown(level.growth))
      level = chooseSplits(training, level.growth, shard.histograms(trees, level.growth), level.parents);
    trees.push(...level.growth.trees);
    losses.push(meanLoss(training, shard.validationLoss(trees)));
  }
  return modelOf(training, trees, bestRounds(stopping, losses));
}
