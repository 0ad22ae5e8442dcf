/** Shades the values within which agents move a variable, on a track whose element is positioned. */

import type { ReactNode } from "react";
import type { VariableRange } from "#mabeam/tuning/model/index.ts";
import { placeText, type VariableAxis } from "./picture/search/scales.ts";
import "./range-shade.css";

interface RangeShadeProps {
  readonly range: VariableRange | undefined;
  readonly shareOf: VariableAxis["shareOf"];
}

/** A narrow range hides behind a slider's thumb, so its ends are also written out. */
export function describeRange(range: VariableRange): string {
  const { start, min = start, max = start, choices } = range;
  const text = choices ? placeText(choices) : `${placeText([min])} to ${placeText([max])}`;
  return choices || min !== max
    ? `The agents’ range: ${text}`
    : `The agents leave it at ${placeText([start])}`;
}

export function RangeShade({ range, shareOf }: RangeShadeProps): ReactNode {
  if (range === undefined) return null;
  const { start, min = start, max = start, choices } = range;
  const percentOf = (value: typeof start): number => 100 * Math.max(0, Math.min(1, shareOf(value)));
  return (choices?.map((one) => [one, one] as const) ?? [[min, max] as const]).map(([from, to]) => (
    <i
      key={String(from)}
      className="range-shade"
      title={describeRange(range)}
      style={{ left: `${percentOf(from)}%`, right: `${100 - percentOf(to)}%` }}
    />
  ));
}
