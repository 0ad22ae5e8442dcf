/** Where values stand in the pictures of a search: a variable along its axis, and a measured figure along the other. */

import type { VariableSpec, VariableValue } from "#mabeam/variables/index.ts";
import { listMultiples, roundAbove } from "../../charts/ticks.ts";
import { valueText } from "../../variables/variable-values.ts";

export interface VariableAxis {
  /** From 0 to 1. */
  readonly shareOf: (value: VariableValue) => number;
  /** The values that a user can point at, in order. */
  readonly stops: readonly VariableValue[];
  readonly isNumeric: boolean;
}

const STOPS = 64;
/** The built-in sizes have no scale, but agents halve and double them. */
const WIDE_RATIO = 50;

/** A logarithmic axis that is wider than this shows only the powers of ten around the tried values. */
const ZOOM_RATIO = 2_000;

/** `marked` are stops of the axis. With `tried` they are the categories of a text. */
export function variableAxis(
  spec: VariableSpec,
  marked: readonly VariableValue[],
  tried: readonly VariableValue[],
): VariableAxis {
  const known = [...marked, ...tried];
  if (spec.type !== "float" && spec.type !== "integer") {
    const stops: readonly VariableValue[] =
      "choices" in spec ? spec.choices : spec.type === "boolean" ? [false, true] : [...new Set(known)];
    const shareOf = (value: VariableValue): number => (stops.indexOf(value) + 0.5) / stops.length;
    return { shareOf, stops, isNumeric: false };
  }
  const { scale, type, metric } = spec;
  const isLog =
    scale === "log" || (metric === undefined && spec.min > 0 && spec.max / spec.min >= WIDE_RATIO);
  const isZoomed = isLog && spec.max / spec.min > ZOOM_RATIO;
  const powers = known.map((value) => Math.log10(Number(value)));
  const min = isZoomed ? Math.max(spec.min, Number(`1e${Math.floor(Math.min(...powers)) - 1}`)) : spec.min;
  const max = isZoomed ? Math.min(spec.max, Number(`1e${Math.ceil(Math.max(...powers)) + 1}`)) : spec.max;
  const shareOf = (value: VariableValue): number =>
    (isLog ? Math.log(Number(value) / min) / Math.log(max / min) : (Number(value) - min) / (max - min)) || 0;
  const step = 10 ** Math.floor(Math.log10((max - min) / STOPS || 1));
  const isListed = type === "integer" && max - min <= STOPS;
  const values = Array.from({ length: isListed ? max - min : STOPS }, (_, at) => {
    if (isListed) return min + at;
    const exact = isLog ? min * (max / min) ** (at / STOPS) : min + ((max - min) * at) / STOPS;
    const short = Number((isLog ? exact : Math.round(exact / step) * step).toPrecision(isLog ? 2 : 12));
    return type === "integer" ? Math.round(short) : short;
  });
  const stops = [...new Set([min, max, ...values, ...marked.map(Number)])].filter(
    (one) => one >= min && one <= max,
  );
  return { shareOf, stops: stops.sort((a, b) => a - b), isNumeric: true };
}

export function nearestStop({ stops, shareOf }: VariableAxis, share: number): VariableValue {
  return stops.reduce((best, one) =>
    Math.abs(shareOf(one) - share) < Math.abs(shareOf(best) - share) ? one : best,
  );
}

export interface FigureAxis {
  /** A figure beyond the axis stands at its end. */
  readonly yOf: (figure: number) => number;
  readonly ticks: readonly number[];
}

interface FigureAxisOptions {
  readonly top: number;
  readonly bottom: number;
  /** The axis is logarithmic if the figures are far apart, and otherwise begins at 0. */
  readonly mayBeLog?: boolean;
}

const LOG_RATIO_MIN = 12;
const TICK_GAP = 20;

export function figureAxis(
  figures: readonly number[],
  { top, bottom, mayBeLog }: FigureAxisOptions,
): FigureAxis {
  const [least, most] = figures.length === 0 ? [0, 1] : [Math.min(...figures), Math.max(...figures)];
  const isLog = mayBeLog === true && least > 0 && most / least > LOG_RATIO_MIN;
  const scaled = (figure: number): number => (isLog ? Math.log10(Math.max(figure, 1e-9)) : figure);
  // Noise must not fill the plot as if it were a change.
  const spanMin = isLog ? 0 : 0.08 * (Math.abs(most) || 1);
  const span = scaled(most) - scaled(least);
  const margin = Math.max(0.07 * span, (spanMin - span) / 2);
  const isFromZero = !isLog && least >= 0 && (mayBeLog === true || least < most / 3);
  const [low, high] = [isFromZero ? 0 : scaled(least) - margin, scaled(most) + margin];
  const yOf = (figure: number): number =>
    bottom - (bottom - top) * Math.max(0, Math.min(1, (scaled(figure) - low) / (high - low)));
  const leastStep = (high - low) / Math.max(2, Math.min(4, (bottom - top) / TICK_GAP));
  const ticks = listMultiples(low, high, isLog ? Math.ceil(leastStep - 0.3) || 1 : roundAbove(leastStep));
  return { yOf, ticks: isLog ? ticks.map((one) => 10 ** one) : ticks };
}

/** An estimate, for labels that must not overlap. */
export function textWidth(text: string, size = 13): number {
  return 0.6 * size * text.length;
}

export function fitted(text: string, width: number, size = 13): string {
  const length = Math.floor(width / (0.56 * size));
  return text.length <= length ? text : `${text.slice(0, Math.max(0, length - 1))}…`;
}

export function placeText(place: readonly VariableValue[]): string {
  return place.map((value) => fitted(valueText(value), 106)).join(", ");
}

/** Those that fit beside each other, the first ones first. */
export function withoutOverlap<T extends { readonly from: number; readonly to: number }>(
  spans: readonly T[],
): readonly T[] {
  const kept: T[] = [];
  for (const span of spans)
    if (kept.every(({ from, to }) => span.to < from || span.from > to)) kept.push(span);
  return kept;
}
