/**
 * Joint steps that trade one number against another, for limits that no number can meet alone. A linear model of each limit
 * predicts the step that leaves the most room to the nearest one.
 */

import { sumBy } from "#beam/numeric/index.ts";
import type { Values } from "../model/index.ts";
import { type Line, pointAt } from "./line-search.ts";
import { positionOf } from "./steps.ts";

type NumberSpec = Line[number]["spec"];

/** A limit near the centre. Both fields are logarithms of ratios. */
export interface LimitModel {
  /** How far the centre is past the limit; negative within it. */
  readonly excess: number;
  /** By variable: how much the excess falls over the variable's whole range. */
  readonly slopes: Readonly<Record<string, number>>;
}

/** As shares of a variable's range: the model is trusted so far, then less far, and at last further. */
const RADII = [0.15, 0.07, 0.3] as const;
const SLOPES = [-1, -0.75, -0.5, -0.25, 0.25, 0.5, 0.75, 1] as const;

/** At most one point for each radius, predicted to meet all limits. */
export function tradeOffSteps(
  specs: readonly NumberSpec[],
  centre: Values,
  limits: readonly LimitModel[],
): readonly Values[] {
  const movesOf = (spec: NumberSpec): Line => SLOPES.map((slope) => ({ spec, slope }));
  const lines = specs.flatMap((first, at) =>
    specs
      .slice(at + 1)
      .flatMap((second) => movesOf(first).flatMap((a) => movesOf(second).map((b) => [a, b]))),
  );
  const excessAt = (point: Values, { excess, slopes }: LimitModel): number =>
    excess -
    sumBy(specs, (spec) => {
      const move = positionOf(spec, Number(point[spec.name])) - positionOf(spec, Number(centre[spec.name]));
      return move * (slopes[spec.name] ?? 0);
    });
  return RADII.flatMap((radius) => {
    const [best] = lines
      .map((line) => pointAt(line, centre, radius))
      .map((point) => ({ point, excess: Math.max(...limits.map((one) => excessAt(point, one))) }))
      .sort((a, b) => a.excess - b.excess);
    return best !== undefined && best.excess < 0 ? [best.point] : [];
  });
}
