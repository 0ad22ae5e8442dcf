/** A model's score in words: accuracy, or R² for regression. */

import { percentText } from "#beam/base/index.ts";
import type { Estimate, TableBaselines } from "#ml/scoring/index.ts";

export function scoreText(score: number, isRegression: boolean): string {
  return isRegression ? `R² ${score.toFixed(3)}` : percentText(score, 1);
}

/** Such as "majority 97.3%, linear 97.9%": a classifier's dummy always predicts the majority class. */
export function baselinesText({ metric, dummy, linear }: TableBaselines, hasIntervals = false): string {
  const figure = (score: number): string =>
    metric === "r2" ? (Math.round(100 * score) / 100 + 0).toFixed(2) : percentText(score, 1);
  const text = ({ value, low, high }: Estimate): string =>
    hasIntervals ? `${figure(value)} (${figure(low)} to ${figure(high)})` : figure(value);
  return `${metric === "r2" ? "dummy" : "majority"}\u00a0${text(dummy)}, linear\u00a0${text(linear)}`;
}
