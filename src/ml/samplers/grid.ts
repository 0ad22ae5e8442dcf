/** The values of a range with a step. Binary floats miss decimal grids: −0.3 + 3 × 0.1 is 5.6e-17, where the user means 0. */

import type { NumberParameter } from "./parameter.ts";

/** What the sum of two floats may be off by, as a share of the larger. */
const ROUNDING_ERROR = 4 * Number.EPSILON;
/** A number with more significant digits, such as 1 / 3, was not written as a decimal. */
const DECIMAL_DIGITS_MAX = 12;
/** The most that `toFixed` takes. */
const DECIMALS_MAX = 100;

/** The number of steps by which a value may miss the grid and still count as on it. */
function toleranceOf({ low, high, step = 1 }: NumberParameter): number {
  const errorSteps = (ROUNDING_ERROR * Math.max(Math.abs(low), Math.abs(high))) / step;
  return Math.min(Math.max(errorSteps, 1e-9), 0.01);
}

/** The tolerance keeps the last value where the division falls just short, as 0.3 / 0.1 does. */
export function gridSize(parameter: NumberParameter): number {
  const { low, high, step = 1 } = parameter;
  return Math.floor((high - low) / step + toleranceOf(parameter)) + 1;
}

/** `low + index × step`, as a person would write it. */
export function gridValue({ type, low, high, step = 1 }: NumberParameter, index: number): number {
  const sum = low + step * index;
  if (type === "int") return sum;
  if (Math.abs(sum) <= ROUNDING_ERROR * Math.abs(low)) return 0;
  const decimals = Math.max(decimalsOf(low), decimalsOf(step));
  const rounded = Number(decimals <= DECIMALS_MAX ? sum.toFixed(decimals) : sum.toPrecision(15));
  return Math.min(Math.max(rounded, low), high);
}

/** The value of the grid that `value` stands for; undefined if it lies between two or outside. */
export function onGrid(parameter: NumberParameter, value: number): number | undefined {
  const steps = (value - parameter.low) / (parameter.step ?? 1);
  const index = Math.round(steps);
  const isOn = Math.abs(steps - index) <= toleranceOf(parameter) && index >= 0 && index < gridSize(parameter);
  return isOn ? gridValue(parameter, index) : undefined;
}

/** The digits after the decimal point; Infinity for a number that is no short decimal. */
function decimalsOf(value: number): number {
  const [mantissa = "", exponent] = Number(Math.abs(value).toPrecision(15)).toExponential().split("e");
  const digits = mantissa.replace(".", "").length;
  return digits > DECIMAL_DIGITS_MAX ? Number.POSITIVE_INFINITY : Math.max(0, digits - 1 - Number(exponent));
}
