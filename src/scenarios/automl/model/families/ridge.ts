/** Ridge regression in closed form; for classes, on one-hot targets. */

import { mistake } from "#beam/base/index.ts";
import { choleskyFactor, dot, solveLowerInPlace, solveUpperInPlace } from "#beam/numeric/index.ts";
import { linearLayer } from "#ml/learning/index.ts";
import { columnMeans, crossProducts, scatterMatrix } from "../matrix.ts";
import { decide, type Family, predictRows } from "./family.ts";

export const ridge: Family<"alpha"> = {
  title: "ridge",
  grid: { alpha: [0.01, 0.1, 1, 10, 100] },
  classScores: "scores",
  fitPredict(train, query, { alpha }) {
    const { rows, featureCount: n, classCount } = train;
    const means = columnMeans(train);
    const matrix = scatterMatrix(train, means);
    for (let i = 0; i < n; i++) matrix[i * n + i] = (matrix[i * n + i] as number) + alpha;
    const factor = choleskyFactor(matrix, n) ?? mistake("a regularised scatter matrix is positive definite");
    const { products: weights, sums } = crossProducts(train, means);
    for (const column of weights) {
      solveLowerInPlace(factor, column);
      solveUpperInPlace(factor, column);
    }
    const values = predictRows(query, (x) => {
      const centred = means.map((mean, i) => (x[i] as number) - mean);
      return decide(
        train,
        sums.map((sum, output) => sum / rows + dot(weights[output] as Float64Array, centred)),
      );
    });
    const layers = () => [
      linearLayer(
        weights,
        weights.map((column, output) => (sums[output] as number) / rows - dot(column, means)),
      ),
    ];
    return { values, layers, flops: n * n * (rows + n + 2 * classCount) + 2 * n * classCount * query.rows };
  },
};
