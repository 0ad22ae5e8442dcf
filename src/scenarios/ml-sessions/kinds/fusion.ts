/** Late fusion: each agent trains a new model on one view of the data, a range of its features, and the predictions are averaged. */

import { createPrng } from "#beam/base/index.ts";
import { nextIndex } from "#beam/numeric/index.ts";
import { type Dataset, takeRows } from "#ml/learning/index.ts";
import { flopsOfScoring, formatScore, predict, scoreOf, trainNewModel } from "./data.ts";
import { combine } from "./ensemble.ts";
import type { Workflow } from "./workflow.ts";

const VIEWS = 3;
const TRAINING = { learningRate: 0.05, momentum: 0.9, steps: 80 };
/** A large table is sampled, because each view is a copy. */
const TRAINING_ROWS_MAX = 2_000;

type View = { readonly from: number; readonly to: number; readonly seed: number };

function viewsOf(
  { featureCount, target }: Dataset,
  seed: number,
): readonly (View & { readonly name: string })[] {
  const count = Math.min(VIEWS, featureCount);
  // A digit is cut between its lines of 8 pixels.
  const unit = target === undefined ? 8 : 1;
  const edge = (index: number): number => unit * Math.round((index * featureCount) / count / unit);
  return Array.from({ length: count }, (_, index) => {
    const [from, to] = [edge(index), edge(index + 1)];
    const name =
      target === undefined ? `${["top", "middle", "bottom"][index]} strip` : `features ${from + 1}–${to}`;
    return { from, to, seed: seed + index, name };
  });
}

/** The same rows, with every feature outside the view set to 0. */
function masked(dataset: Dataset, { from, to }: View): Dataset {
  const { featureCount } = dataset;
  const features = dataset.features.map((value, at) =>
    at % featureCount >= from && at % featureCount < to ? value : 0,
  );
  return { ...dataset, features };
}

function sampled(dataset: Dataset, seed: number): Dataset {
  if (dataset.rows <= TRAINING_ROWS_MAX) return dataset;
  const random = createPrng("fusion rows", seed);
  return takeRows(
    dataset,
    Array.from({ length: TRAINING_ROWS_MAX }, () => nextIndex(random, dataset.rows)),
  );
}

export const fusion: Workflow<View, Float32Array> = {
  participants: [1, VIEWS],
  question: (_session, { train }) =>
    `Each model sees only ${train.target === undefined ? "one strip of the image" : "some of the features"}. How good are they together?`,
  next({ seed }, [predictions], { train, check }) {
    const views = viewsOf(train, seed);
    if (views.length < 2) return { status: "failed", error: "too_few_features" };
    if (predictions === undefined)
      return views.map(({ name, ...input }) => ({ title: `Train on the ${name}`, input }));
    const members = predictions.map(({ output }, index) => ({
      name: views[index]?.name ?? "",
      outputs: output,
    }));
    return combine("fusion", members, check);
  },
  work(view, { train, check }) {
    const { model, flops } = trainNewModel(masked(sampled(train, view.seed), view), TRAINING, view.seed);
    const output = predict(model, masked(check, view));
    const text = `${formatScore(scoreOf(output, check), check)} alone`;
    return { output, text, flops: flops + flopsOfScoring(model, check) };
  },
};
