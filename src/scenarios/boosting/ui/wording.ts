/** The short texts of the Boosting page's picture. */

import { shortened } from "#dashboard/parts/widgets/words.ts";
import type { BoostingData } from "../view/boosting-view.ts";
import type { SplitRule } from "../view/growing-tree.ts";

/** A little more than the mean width of a character, as a share of the font size. */
const CHARACTER_WIDTH = 0.6;

const COMPACT = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 2 });

export function fitted(text: string, width: number, size: number): string {
  return shortened(text, Math.floor(width / (CHARACTER_WIDTH * size)));
}

/** What sends a row to the left. Six digits tell a threshold from its neighbours, such as a year's. */
export function conditionOf({ threshold, categories }: SplitRule): string {
  if (categories !== null) {
    const { first, count } = categories;
    return count === 1
      ? `is ${first[0]}`
      : `in ${first.join(", ")}${count > first.length ? ` +${count - first.length}` : ""}`;
  }
  // The largest 32-bit float separates missing values from all others.
  if (threshold > 3e38) return "is not missing";
  const size = Math.abs(threshold);
  return `≤ ${size >= 1e7 ? threshold.toExponential(2) : Number(threshold.toPrecision(size >= 1_000 ? 6 : 4))}`.replace(
    "-",
    "−",
  );
}

export function leafText(value: number): string {
  const size = Math.abs(value);
  if (size < 0.005) return "≈0";
  const digits = size < 0.995 ? size.toFixed(2).slice(1) : COMPACT.format(size).replace("K", "k");
  return `${value < 0 ? "−" : "+"}${digits}`;
}

export function lossName({ classes }: BoostingData): string {
  return classes.length === 0 ? "RMSE" : "Cross-entropy";
}

export function hyperparametersText({
  depth,
  learningRate,
  l2,
}: BoostingData["trials"][number]["values"]): string {
  return `depth ${depth}, rate ${Number(learningRate.toPrecision(3))}, L2 ${Number(l2.toPrecision(3))}`;
}
