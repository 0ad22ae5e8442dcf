/** Where times, values and labels go in the rows. Places are shares of the plot, so that all rows agree at any size. */

import type { CSSProperties } from "react";
import type { Happening, Row, Span } from "#worker/assigns/board.ts";
import { CHAR_WIDTH_PX, roundTicks } from "../../../../parts/charts/ticks.ts";

export function shareOf([fromS, toS]: Span, atS: number): number {
  return Math.min(1, Math.max(0, (atS - fromS) / (toS - fromS)));
}

export function cssPercent(share: number): string {
  return `${(100 * share).toFixed(2)}%`;
}

export function boxOf(axis: Span, [fromS, toS]: Span): CSSProperties {
  return {
    left: cssPercent(shareOf(axis, fromS)),
    width: cssPercent(shareOf(axis, toS) - shareOf(axis, fromS)),
  };
}

const roundedUp = (value: number): number => (value <= 0 ? 0 : (roundTicks([0, value], 10).at(-1) ?? value));

/** The margin left of a row has room for seven characters. A longer tick label stands inside the plot. */
export const fitsMargin = (label: string): boolean => label.length <= 7;

/** A figure's axis includes zero and its limit. A variable's spans its values, with room above for the labels of trials. */
export function scaleOf({ lines, limit, unit, variable }: Row, others: readonly (number | null)[]) {
  const marked = [...(variable?.trials ?? []), ...(variable?.changes ?? [])].map(({ value }) => value);
  const values = [...lines.flatMap((line) => line.values), ...marked, ...others].filter(
    (one) => one !== null,
  );
  const least = values.reduce((a, b) => Math.min(a, b), values[0] ?? 0);
  const most = values.reduce((a, b) => Math.max(a, b), values[0] ?? 0);
  const top = roundedUp(Math.max(most, 1.25 * (limit?.value ?? 0), unit === "share" ? 0.1 : 0)) || 1;
  const [low, high] = variable ? [least, most] : [-roundedUp(-least) || 0, top];
  const warp = variable?.isLogarithmic && low > 0 ? Math.log : Number;
  const [floor, room] = variable ? [0.04, 0.72] : [0.02, 0.96];
  return {
    ticks: values.length === 0 ? [] : [...new Set([low, high])],
    heightOf: (value: number): number =>
      floor + room * (low === high ? 0.5 : (warp(value) - warp(low)) / (warp(high) - warp(low))),
  };
}

/** The labels of marks are bold. */
const LABEL_CHAR_PX = CHAR_WIDTH_PX + 0.3;

interface MarkLabel {
  readonly mark: Happening;
  readonly level: number;
  readonly isBefore: boolean;
  readonly fromPx: number;
  readonly toPx: number;
}

/** Puts each label beside its line on the lowest free level, actions first. One that fits nowhere is left out. Pixels are those of text of the usual size. */
export function placeLabels(
  marks: readonly Happening[],
  axis: Span,
  widthPx: number,
  levels: readonly number[],
): readonly MarkLabel[] {
  const placed: MarkLabel[] = [];
  for (const mark of marks.toSorted((a, b) => Number(b.kind === "action") - Number(a.kind === "action"))) {
    const [atPx, lengthPx] = [
      widthPx * shareOf(axis, mark.atS),
      LABEL_CHAR_PX * (mark.label?.length ?? 0) + 10,
    ];
    const before = { isBefore: true, fromPx: atPx - lengthPx, toPx: atPx };
    const after = { isBefore: false, fromPx: atPx, toPx: atPx + lengthPx };
    // A decision tends to follow an action, so their labels point away from each other.
    const sides = mark.kind === "action" ? [before, after] : [after, before];
    const free = sides
      .flatMap((side) => levels.map((level) => ({ mark, level, ...side })))
      .find(
        ({ level, fromPx, toPx }) =>
          fromPx >= 0 &&
          toPx <= widthPx &&
          placed.every((other) => other.level !== level || other.toPx <= fromPx || other.fromPx >= toPx),
      );
    if (free !== undefined) placed.push(free);
  }
  return placed;
}
