/**
 * The committed trees against one learner that has all rows. It grows a round from the trees before it, so if every round
 * matches, the whole model does. It scores the validation rows too, so early stopping cannot have watched any others.
 *
 * Growing a round again costs as much as the cluster's work. So only the first rounds of a large fit are all compared, and
 * later every 32nd and each in which a shard has moved.
 */

import type { Node } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { variablesChecker } from "#mabeam/checkers/index.ts";
import {
  beginRound,
  chooseSplits,
  type Histograms,
  isGrown,
  meanLoss,
  prepareTraining,
  ShardWorkspace,
  type Training,
  type Tree,
} from "#ml/boosting/index.ts";
import { fingerprintOf } from "../model/events.ts";
import { type Agreed, type Fit, openFit, roundsOf } from "../model/machine.ts";
import { BOOSTING } from "../model/names.ts";
import { dataOf, NO_ROWS, type TrainingData } from "../model/training-data.ts";
import { coordinatorOn } from "../readings.ts";

/** Rows × columns × trees that are compared without a gap. */
const CELLS_MAX = 25_000_000;
const LATER_EVERY_ROUNDS = 32;

/** It is prepared apart from the agents' caches, so that a wrong entry in them cannot be on both sides of the comparison. */
interface Reference {
  readonly data: TrainingData;
  readonly hyperparameters: Fit["hyperparameters"];
  readonly training: Training;
  readonly learner: ShardWorkspace;
}

export const matchesOneLearner: Checker = variablesChecker(
  {
    id: "boosting_matches_one_learner",
    title: "The committed trees and validation losses are, bit for bit, those of one learner with all rows",
    source: "Ke et al. 2017, LightGBM, data-parallel learning; exact sums in fixed point",
  },
  () => {
    const newest = new Cell<Agreed | undefined>(undefined);
    // A workspace is a cache that follows any trees, so it need not be part of the checker's memory.
    let reference: Reference | undefined;
    const look = (node: Node, compared: () => void): string | undefined => {
      const [before, after] = [newest.value, coordinatorOn(node)?.agreed];
      if (after == null || after.step <= (before?.step ?? -1)) return undefined;
      newest.value = after;
      const fit = openFit(after);
      if (fit === null || before === undefined) return undefined;
      const earlier = openFit(before);
      const hasMoved =
        after.takeovers !== before.takeovers || String(after.holders) !== String(before.holders);
      const data = dataOf(node);
      for (let round = earlier?.id === fit.id ? roundsOf(earlier) : 0; round < roundsOf(fit); round++) {
        if (!hasMoved && !isSampled(data, fit, round)) continue;
        compared();
        if (reference?.data !== data || reference.hyperparameters !== fit.hyperparameters)
          reference = referenceFor(data, fit);
        const problem = problemIn(reference, fit, round);
        if (problem !== undefined)
          return `round ${round + 1} of the ${fit.isRefit ? "refit" : "fit"}: ${problem}`;
      }
      return undefined;
    };
    return { memory: [newest], ofServer: { name: BOOSTING, look } };
  },
);

function isSampled(data: TrainingData, fit: Fit, round: number): boolean {
  const cells = data.rowsOf(fit).length * fit.model.columns * fit.model.base.length;
  return round * cells < CELLS_MAX || round % LATER_EVERY_ROUNDS === 0;
}

function referenceFor(data: TrainingData, fit: Fit): Reference {
  const { hyperparameters, isRefit } = fit;
  const { frame, train, validation } = data.task;
  const rows = isRefit ? data.rowsOf(fit) : train;
  const training = prepareTraining(frame, rows, hyperparameters);
  const learner = new ShardWorkspace(training, rows, isRefit ? NO_ROWS : validation);
  return { data, hyperparameters, training, learner };
}

function problemIn({ training, learner }: Reference, fit: Fit, round: number): string | undefined {
  const { model, isRefit } = fit;
  if (String(model.base) !== String(training.base)) return "the starting scores are not those of all rows";
  const before = model.trees.slice(0, round * model.base.length);
  let level = { growth: beginRound(training, before), parents: null as Histograms | null };
  while (!isGrown(level.growth))
    level = chooseSplits(training, level.growth, learner.histograms(before, level.growth), level.parents);
  const { trees } = level.growth;
  const printOf = (tree: Tree | undefined): string => fingerprintOf({ ...model, trees: tree ? [tree] : [] });
  const wrong = trees.findIndex((tree, at) => printOf(tree) !== printOf(model.trees[before.length + at]));
  if (wrong >= 0)
    return `tree ${before.length + wrong + 1} is not the tree that one learner grows from all rows`;
  if (isRefit) return undefined;
  const [committed, loss] = [
    fit.validationLosses[round],
    meanLoss(training, learner.validationLoss(before.concat(trees))),
  ];
  return committed === loss
    ? undefined
    : `early stopping saw a loss of ${committed}, but that of the validation rows is ${loss}`;
}
