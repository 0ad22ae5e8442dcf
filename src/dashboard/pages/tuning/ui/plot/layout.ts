/** Where the parts of the Tuning plot stand: the conditions above, the values in the middle, and the losses below. */

import type { Band } from "#analysis/variants/band.ts";
import type { VariableValue } from "#mabeam/variables/index.ts";
import { decadeTicks, listMultiples, listTicks } from "../../../../parts/charts/ticks.ts";
import type { Canvas } from "../../../../parts/picture/picture.tsx";
import { placeText, textWidth, type VariableAxis } from "../../../../parts/picture/search/scales.ts";
import type { TuningData } from "../../view/assigns.ts";
import type { Standings } from "../standings.ts";
import type { Rectangle } from "./place-labels.ts";

/** All that the plot draws. */
export interface Scene {
  readonly data: TuningData;
  /** Both are null for a variable that has no other runs. */
  readonly band: Band | null;
  readonly standings: Standings | null;
  readonly axis: VariableAxis;
  /** The visitor's value; null until they have chosen one. */
  readonly fixed: VariableValue | null;
  /** The value at which the visitor's handle stands. */
  readonly handle: VariableValue;
  /** The end of the time axis. */
  readonly endS: number;
}

export interface Layout {
  readonly conditions: Rectangle;
  readonly values: Rectangle;
  /** The top of the first strip of losses. */
  readonly stripsTop: number;
  readonly timeAxisY: number;
  readonly xOf: (atS: number) => number;
  readonly yOf: (value: VariableValue) => number;
  /** The place of a height on the axis of values, from 0 to 1. */
  readonly shareAt: (y: number) => number;
}

/** Up to five strips share this height, so that the plot does not move when one appears, as under the visitor's first drag. */
const STRIPS_HEIGHT = 80;
export const TITLE_ROW = 24;
/** The room above the highest value and below the lowest. */
const PADDING = 14;
const TOTALS_WIDTH = 58;
const TICK_GAP = 24;
const GUTTER = { min: 80, max: 130 } as const;

export function layOut(
  { data, axis, endS }: Scene,
  { width, height }: Canvas,
  strips: number,
  hasTotals: boolean,
): Layout {
  const longest = Math.max(...axis.stops.map((stop) => textWidth(placeText([stop]))));
  const left = Math.min(GUTTER.max, Math.max(GUTTER.min, longest + 62));
  const right = width - (hasTotals && strips > 0 ? TOTALS_WIDTH : 4);
  const trafficHeight = data.seconds.length > 0 ? Math.min(70, Math.round(0.115 * height)) : 0;
  const conditionsBottom = trafficHeight + (trafficHeight > 0 || data.conditions.length > 0 ? TITLE_ROW : 0);
  const timeAxisY = height - 20;
  const stripsTop = timeAxisY - (strips > 0 ? STRIPS_HEIGHT : 0);
  const [top, bottom] = [conditionsBottom + 8, stripsTop - (strips > 0 ? 10 : 0)];
  const [fromS] = data.spanS;
  const span = bottom - top - 2 * PADDING;
  return {
    conditions: { left, right, top: 0, bottom: conditionsBottom },
    values: { left, right, top, bottom },
    ...{ stripsTop, timeAxisY },
    xOf: (atS) => left + (right - left) * Math.max(0, Math.min(1, (atS - fromS) / (endS - fromS))),
    yOf: (value) => bottom - PADDING - span * axis.shareOf(value),
    shareAt: (y) => (bottom - PADDING - y) / span,
  };
}

/** The round numbers of a logarithmic axis, the roundest first. A whole number whose limit is a power of two gets those. */
function listPowers(min: number, max: number, isWhole: boolean): readonly number[] {
  if (isWhole && Number.isInteger(Math.log2(max)))
    return listMultiples(0, Math.log2(max), 1).map((power) => 2 ** power);
  const decades = decadeTicks(min, max);
  return [...decades, ...decades.map((decade) => Number((3 * decade).toPrecision(1)))];
}

/** Round values along the axis, as many as have room. */
export function listValueTicks({ axis, data }: Scene, { yOf }: Layout): readonly VariableValue[] {
  const { stops, shareOf, isNumeric } = axis;
  const [min, max, isWhole] = [Number(stops[0]), Number(stops.at(-1)), data.variable.spec.type === "integer"];
  const isLogarithmic = isNumeric && min > 0 && shareOf((min + max) / 2) > 0.51;
  const round = (): readonly number[] =>
    isLogarithmic ? listPowers(min, max, isWhole) : listTicks(min, max, 6, isWhole);
  // Earlier candidates win where two would be too close.
  const candidates = isNumeric ? [...round(), min, max].filter((one) => one >= min && one <= max) : stops;
  const ticks: VariableValue[] = [];
  for (const one of candidates)
    if (ticks.every((tick) => Math.abs(yOf(tick) - yOf(one)) >= (isNumeric ? TICK_GAP : 14))) ticks.push(one);
  return ticks;
}
