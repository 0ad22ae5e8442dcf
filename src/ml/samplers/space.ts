/**
 * The search space: parameters with their ranges. Samplers work on coordinates in the unit cube (a `Place`), and `pointAt`
 * converts those to parameter values (a `Point`), on a logarithmic scale where a parameter has one.
 *
 * Invariants
 * - Every place in the cube is an allowed point, and every allowed value can be reached.
 * - A parameter that does not apply (`when`) is left out of the point; its coordinate changes nothing.
 */

import { exp, ln } from "#beam/numeric/index.ts";
import { checkSpace } from "./check-space.ts";
import { gridSize, gridValue, onGrid } from "./grid.ts";
import type { NumberParameter, Parameter, Point, Space, Value } from "./parameter.ts";
import type { Place } from "./trial.ts";

export type { Parameter, Point, Space } from "./parameter.ts";

/** `place` has a coordinate from 0 to 1 for each parameter. Throws if the space is invalid. */
export function pointAt(space: Space, place: Place): Point {
  checkSpace(space);
  const point: Record<string, Value> = {};
  for (const [i, parameter] of space.entries())
    if (appliesAt(space, parameter, point)) point[parameter.name] = valueAt(parameter, place[i] ?? 0);
  return point;
}

/** Whether the parameter's `when` condition holds. `point` must already have the parameters that it depends on. */
export function appliesAt(space: Space, { when }: Parameter, point: Point): boolean {
  if (when === undefined) return true;
  return Object.entries(when).every(([name, allowed]) => {
    const value = point[name];
    if (value === undefined) return false;
    if (allowed.includes(value)) return true;
    // A condition's value may differ from the grid value by rounding error, as 0.1 + 0.2 does from 0.3.
    const parent = space.find((one) => one.name === name);
    if (parent?.type !== "float" || parent.step === undefined) return false;
    return allowed.some((one) => onGrid(parent, one as number) === value);
  });
}

/** Which of `count` cells of equal size a coordinate from 0 to 1 lies in. */
export function cellOf(coordinate: number, count: number): number {
  return Math.min(count - 1, Math.floor(coordinate * count));
}

export function isContinuous(parameter: Parameter): boolean {
  return parameter.type === "float" && parameter.step === undefined;
}

/** How many values it can take. */
export function countOf(parameter: Parameter): number {
  if (parameter.type === "choice") return parameter.choices.length;
  if (isContinuous(parameter)) return Number.POSITIVE_INFINITY;
  return gridSize(parameter);
}

function valueAt(parameter: Parameter, coordinate: number): Value {
  const share = Math.min(Math.max(coordinate, 0), 1);
  if (parameter.type === "choice") {
    const { choices } = parameter;
    return choices[cellOf(share, choices.length)] as Value;
  }
  if (parameter.step !== undefined) return gridValue(parameter, cellOf(share, gridSize(parameter)));
  const [low, high] = endsOf(parameter);
  const value = parameter.log ? exp(ln(low) + share * (ln(high) - ln(low))) : low + share * (high - low);
  const exact = parameter.type === "int" ? Math.round(value) : value;
  return Math.min(Math.max(exact, parameter.low), parameter.high);
}

/** Extends an integer range by 0.5 at each end, so that every integer gets a cell of equal size. */
function endsOf({ type, low, high }: NumberParameter): readonly [low: number, high: number] {
  return type === "int" ? [low - 0.5, high + 0.5] : [low, high];
}

/** Snaps a coordinate to the canonical one for its value. Without this, two trials with the same integer would have a nonzero distance. */
export function settledAt(parameter: Parameter, coordinate: number): number {
  if (parameter.type === "choice" || isContinuous(parameter)) return coordinate;
  if (parameter.step !== undefined) {
    const count = countOf(parameter);
    return (cellOf(Math.max(coordinate, 0), count) + 0.5) / count;
  }
  const value = valueAt(parameter, coordinate) as number;
  const [low, high] = endsOf(parameter);
  return parameter.log ? (ln(value) - ln(low)) / (ln(high) - ln(low)) : (value - low) / (high - low);
}
