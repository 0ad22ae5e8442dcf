/** The best pipeline so far, for the ONNX and MLflow exports. Fitting is deterministic, so this is the model that was scored. */

import { err, ok } from "../../engine/base/index.ts";
import type { Node } from "../../engine/kernel/index.ts";
import { learningTaskOf } from "../../platform/cluster/index.ts";
import { metricOf, type ReadTrainedModel } from "../../platform/mabeam/learning/index.ts";
import { readRounds } from "../../platform/mabeam/rounds/index.ts";
import { AUTOML } from "./model/names.ts";
import { describePipeline, FAMILIES, fitPipeline } from "./model/pipeline.ts";
import { resultsOf, type Search } from "./model/search.ts";
import { getSplit } from "./model/splits.ts";

export const readBestPipeline: ReadTrainedModel = (nodes, { parameters, resources }) => {
  const search = readRounds<Search>(nodes, AUTOML).agreed?.value;
  const best = search && resultsOf(search)[0];
  if (search === undefined || best === undefined)
    return err("the search has not trained a pipeline yet; export at a later time");
  const { pipeline, round, score } = best;
  const train = getSplit(nodes[0] as Node, "train");
  const metric = metricOf(train);
  return ok({
    source: `round ${round}: ${describePipeline(pipeline)}`,
    layers: fitPipeline(pipeline, train, getSplit(nodes[0] as Node, "validation")).layers(),
    classScores: FAMILIES[pipeline.family].classScores,
    preprocessing: learningTaskOf(parameters, resources).preprocessing,
    target: train.target,
    metrics: {
      [`validation_${metric}`]: score,
      ...(search.testScore !== null && { [`test_${metric}`]: search.testScore }),
    },
  });
};
