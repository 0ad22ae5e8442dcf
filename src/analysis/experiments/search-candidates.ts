/** Chooses the points of one round of a search. */

import { createPrng } from "../../engine/base/index.ts";
import { nextOpenUnit } from "../../engine/numeric/index.ts";
import { placeOf, valueNear } from "./search-grid.ts";
import type { Point } from "./search-plan.ts";
import { isSamePoint } from "./search-ranges.ts";
import type { RankedPoint } from "./search-ranking.ts";
import type { SearchPlan } from "./search-types.ts";
import type { SweepValue } from "./sweep.ts";

export const ROUNDS = 3;
/** The points of a later round that lie anywhere. The others lie within `NEAR` of the best point, as a share of each scale. */
const FAR_POINTS = 2;
const NEAR = 0.25;
const DRAWS_MAX = 30;

/** New points: a Latin hypercube, which later rounds centre on the best point. A small space gives fewer, or none. */
export function proposePoints(
  plan: SearchPlan,
  ranked: readonly RankedPoint[],
  round: number,
): readonly Point[] {
  const { variables } = plan;
  const count = 5 + 2 * variables.length;
  const source = createPrng("value search", plan.seeds.search, round);
  const random = (): number => nextOpenUnit(source);
  const best = round === 0 ? undefined : ranked.find(({ isGood }) => isGood)?.values;
  const points: Point[] = [];
  const isNew = (point: Point): boolean =>
    [...points, ...ranked.map(({ values }) => values)].every((one) => !isSamePoint(one, point));
  const hypercube = (size: number, centre?: Point): void => {
    const cells = variables.map(() => {
      const keys = Array.from({ length: size }, random);
      return keys.map((key) => keys.filter((other) => other < key).length);
    });
    for (let at = 0; at < size; at++)
      for (let draw = 0; draw < DRAWS_MAX; draw++) {
        // A cell whose values have all been tried gives way to any cell, and at last to any place.
        const point = variables.map((variable, axis) => {
          const share = draw < 3 ? ((cells[axis]?.[at] ?? 0) + random()) / size : random();
          if (centre === undefined || draw >= DRAWS_MAX / 2) return valueNear(variable, share);
          return valueNear(variable, placeOf(variable, centre[axis] as SweepValue) + (2 * share - 1) * NEAR);
        });
        if (!isNew(point)) continue;
        points.push(point);
        break;
      }
  };
  if (best !== undefined) hypercube(count - FAR_POINTS, best);
  hypercube(best === undefined ? count : FAR_POINTS);
  return points;
}
