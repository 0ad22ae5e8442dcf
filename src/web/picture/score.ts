/** A model's score in words: accuracy, or R² for regression. */
import { percentText } from "../../engine/base/index.ts";

export function scoreText(score: number, isRegression: boolean): string {
  return isRegression ? `R² ${score.toFixed(3)}` : percentText(score, 1);
}
