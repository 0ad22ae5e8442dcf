/** Chooses the points of one round of a search, with the sampler `auto`. */

import { createPrng } from "../../engine/base/index.ts";
import { nextOpenUnit } from "../../engine/numeric/index.ts";
import { auto, type Space, type Trial } from "../../platform/mabeam/samplers/index.ts";
import { placeOf, valueNear } from "./search-grid.ts";
import type { Point } from "./search-plan.ts";
import { isSamePoint } from "./search-ranges.ts";
import type { RankedPoint } from "./search-ranking.ts";
import type { SearchPlan } from "./search-types.ts";
import type { SweepValue } from "./sweep.ts";

export const ROUNDS = 3;
/** A suggestion may round to a point that was tried. After so many of those, points are drawn at random. */
const SUGGESTIONS_MAX = 2;
const DRAWS_MAX = 50;

/** New points. A small space gives fewer, or none. The sampler sees each point's rank, because the ranking has no single figure. */
export function proposePoints(
  plan: SearchPlan,
  ranked: readonly RankedPoint[],
  round: number,
): readonly Point[] {
  const { variables } = plan;
  const count = 5 + 2 * variables.length;
  const source = createPrng("value search", plan.seeds.search, round);
  const space: Space = variables.map(({ name, choices }) =>
    choices ? { name, type: "choice", choices } : { name, type: "float", low: 0, high: 1 },
  );
  const trialOf = (point: Point, value: number | null): Trial => ({
    place: variables.map((variable, axis) => placeOf(variable, point[axis] as SweepValue)),
    state: value === null ? "running" : "complete",
    value,
  });
  const points: Point[] = [];
  let repeats = 0;
  while (points.length < count && repeats < DRAWS_MAX) {
    const trials = [
      ...ranked.map(({ values }, rank) => trialOf(values, rank)),
      ...points.map((one) => trialOf(one, null)),
    ];
    const place =
      repeats < SUGGESTIONS_MAX
        ? auto.suggest(space, trials, source, 1 + ROUNDS * count)
        : variables.map(() => nextOpenUnit(source));
    const point = variables.map((variable, axis) => valueNear(variable, place[axis] as number));
    const isNew = [...points, ...ranked.map(({ values }) => values)].every((one) => !isSamePoint(one, point));
    if (isNew) points.push(point);
    repeats = isNew ? 0 : repeats + 1;
  }
  return points;
}
