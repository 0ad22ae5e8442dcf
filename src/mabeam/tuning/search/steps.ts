/**
 * The built-in candidates for a number: a pattern search. It tries twice the last accepted step in both directions, then
 * halves the step. After the smallest it begins again with the largest, so that it can leave a local optimum or follow one
 * that moves. The agents share the step through the variable's history.
 */

import { ln, power } from "#beam/numeric/index.ts";
import { type FloatSpec, type IntegerSpec, roundToStep } from "../../variables/index.ts";

type NumberSpec = FloatSpec | IntegerSpec;

/** The smallest step is 2^−11 of the range. */
const LEVELS = 12;
const FIRST_MOVE = 0.25;

/** From 0 at `min` to 1 at `max`. */
export function positionOf({ min, max, scale }: NumberSpec, value: number): number {
  return scale === "log" ? ln(value / min) / ln(max / min) : (value - min) / (max - min);
}

function valueAt({ min, max, scale }: NumberSpec, position: number): number {
  return scale === "log" ? min * power(max / min, position) : min + position * (max - min);
}

/** The value at a position, with few digits. It differs from `from` unless that is at the end of the range. */
export function valueNear(spec: NumberSpec, from: number, position: number): number {
  if (position <= 0 || position >= 1) return position <= 0 ? spec.min : spec.max;
  const exact = valueAt(spec, position);
  const rounded = roundToStep(
    exact,
    Math.min(Math.abs(exact - from), spec.scale === "log" ? exact : Infinity),
  );
  const whole = Math.round(rounded) === from ? from + Math.sign(exact - from) : Math.round(rounded);
  return Math.max(spec.min, Math.min(spec.max, spec.type === "float" ? rounded : whole));
}

interface Step {
  readonly value: number;
  /** The value of the version before; undefined for the first. */
  readonly previous: number | undefined;
  /** Counts the candidates that the agent has had for this version. */
  readonly attempt: number;
  /** Uniform in [0, 1), so that agents try different values. */
  readonly jitter: number;
}

export function stepFrom(spec: NumberSpec, { value, previous, attempt, jitter }: Step): number {
  const position = positionOf(spec, value);
  const move = previous === undefined ? FIRST_MOVE : position - positionOf(spec, previous);
  let first = 0;
  while (first < LEVELS - 1 && 1 / (1 << first) > 3 * Math.abs(move)) first++;
  const level = (first + Math.floor(attempt / 2)) % LEVELS;
  const direction = move < 0 === (attempt % 2 === 0) ? -1 : 1;
  return valueNear(spec, value, position + (direction * (1 - jitter / 2)) / (1 << level));
}
