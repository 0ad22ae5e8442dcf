/** Gaussian naive Bayes. `smoothing` adds that share of the largest variance to every variance. */

import { dot, ln } from "#beam/numeric/index.ts";
import { type Layer, linearLayer, takeRows } from "#ml/learning/index.ts";
import { columnMeans, columnVariances } from "../matrix.ts";
import { decide, type Family, predictRows } from "./family.ts";

export const naiveBayes: Family<"smoothing"> = {
  title: "naive Bayes",
  grid: { smoothing: [0.000_1, 0.001, 0.01, 0.1, 1] },
  isClassifierOnly: true,
  classScores: "logits",
  fitPredict(train, query, { smoothing }) {
    const { rows, featureCount: n, classCount, labels } = train;
    const added = smoothing * (Math.max(...columnVariances(train, columnMeans(train))) || 1);
    const all = Array.from(labels.keys());
    const classes = Array.from({ length: classCount }, (_, label) => {
      const members = all.filter((row) => labels[row] === label);
      if (members.length === 0) return undefined;
      const data = takeRows(train, members);
      const means = columnMeans(data);
      const variances = columnVariances(data, means).map((variance) => variance + added);
      const base = variances.reduce((sum, variance) => sum - ln(variance) / 2, ln(members.length / rows));
      return { means, variances, base };
    });
    const values = predictRows(query, (x) => {
      const scores = Float64Array.from(classes, (one) => {
        if (one === undefined) return Number.NEGATIVE_INFINITY;
        let score = one.base;
        for (let i = 0; i < n; i++) {
          const difference = (x[i] as number) - (one.means[i] as number);
          score -= (difference * difference) / (2 * (one.variances[i] as number));
        }
        return score;
      });
      return decide(train, scores);
    });
    return {
      values,
      flops: 8 * n * rows + 4 * n * classCount * query.rows,
      layers: () => layersOfClasses(classes, n),
    };
  },
};

type Gaussian = { readonly means: Float64Array; readonly variances: Float64Array; readonly base: number };

/** Multiplied out, the log-likelihood is linear in the inputs and their squares. */
function layersOfClasses(classes: readonly (Gaussian | undefined)[], inputs: number): readonly Layer[] {
  const absent = {
    means: new Float64Array(inputs),
    variances: new Float64Array(inputs).fill(1),
    // Finite, so that a layer after these can multiply it by 0.
    base: -1e30,
  };
  const terms = classes.map(({ means, variances, base } = absent) => {
    const linear = means.map((mean, i) => mean / (variances[i] as number));
    return {
      weights: [...linear, ...variances.map((variance) => -0.5 / variance)],
      bias: base - dot(means, linear) / 2,
    };
  });
  return [
    { kind: "with_squares" },
    linearLayer(
      terms.map(({ weights }) => weights),
      terms.map(({ bias }) => bias),
    ),
  ];
}
