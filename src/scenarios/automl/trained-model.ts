/** The best pipeline so far, for the exports and for serving. Fitting is deterministic, so this is the model that was scored. */

import { err, ok } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { type LearningTask, type ModelSource, taskOf } from "#mabeam/platform/index.ts";
import { type Agreed, readRounds } from "#mabeam/rounds/index.ts";
import {
  type Dataset,
  metricOf,
  type Predictor,
  type ReadTrainedModel,
  takeRows,
} from "#ml/learning/index.ts";
import { manifest } from "./manifest.ts";
import { AUTOML } from "./model/names.ts";
import { describePipeline, FAMILIES, fitPipeline, fullSplitOf, type Pipeline } from "./model/pipeline.ts";
import { type Result, resultsOf, type Search } from "./model/search.ts";
import { boostingRowsOf, getSplit, splitsIn } from "./model/splits.ts";

function labelOf({ round, pipeline }: Result): string {
  return `round ${round}: ${describePipeline(pipeline)}`;
}

function fitted(pipeline: Pipeline, train: Dataset): Predictor {
  // Only the layers are wanted, but a fit has to predict something.
  const { layers } = fitPipeline(pipeline, train, takeRows(train, [0]));
  return { layers: layers(), classScores: FAMILIES[pipeline.family].classScores };
}

export const readBestPipeline: ReadTrainedModel = (nodes) => {
  const search = readRounds<Search>(nodes, AUTOML).agreed?.value;
  const best = search && resultsOf(search)[0];
  if (search === undefined || best === undefined)
    return err("the search has not trained a pipeline yet; export at a later time");
  const train = getSplit(nodes[0] as Node, fullSplitOf(best.pipeline));
  const metric = metricOf(train);
  return ok({
    source: labelOf(best),
    ...fitted(best.pipeline, train),
    preprocessing: taskOf(nodes[0]).preprocessing,
    target: train.target,
    metrics: {
      [`validation_${metric}`]: best.score,
      ...(search.testScore !== null && { [`test_${metric}`]: search.testScore }),
    },
  });
};

/** The artifact is the pipeline, which each server fits again: a fitted forest or k-NN model is too large for the Raft log. */
export function bestPipelineSource(task: LearningTask): ModelSource<Agreed<Search>, Pipeline> {
  // `fitted` is pure, so remembering its results changes no run.
  const loaded = new WeakMap<Pipeline, Predictor>();
  const rowsFor = (pipeline: Pipeline): Dataset =>
    fullSplitOf(pipeline) === "train" ? splitsIn(task).train : boostingRowsOf(task.train);
  return {
    id: manifest.id,
    machine: AUTOML,
    offer({ value }) {
      const [best] = resultsOf(value);
      return best && { label: labelOf(best), score: best.score, artifact: best.pipeline };
    },
    load(pipeline) {
      const predictor = loaded.get(pipeline) ?? fitted(pipeline, rowsFor(pipeline));
      loaded.set(pipeline, predictor);
      return predictor;
    },
  };
}
