/** What lies beyond the ends of the numeric ranges: why a range ends there, and which value could widen it. */

import { mergeResultSpecs } from "#beam/world/run-result.ts";
import type { VariableRange } from "#mabeam/tuning/model/index.ts";
import { distanceBetween, placeOf, valueNear } from "./search-grid.ts";
import type { Point } from "./search-plan.ts";
import { CLIFF_DISTANCE, isInside, isSamePoint } from "./search-ranges.ts";
import { listMisses, noiseOf, type RankedPoint, type Scored } from "./search-ranking.ts";
import type { RangeEnd, SearchPlan } from "./search-types.ts";

/** Both ends of each numeric range. Only trials whose other variables lie within their ranges tell anything about an end. */
export function explainEnds(
  { variables }: SearchPlan,
  ranked: readonly RankedPoint[],
  ranges: readonly VariableRange[],
): readonly RangeEnd[] {
  const starts = ranges.map(({ start }) => start);
  const start = ranked.find(({ values }) => isSamePoint(values, starts));
  return variables.flatMap(({ name, choices, grid }, at) => {
    const range = ranges[at];
    if (range === undefined || start === undefined || choices !== undefined || grid.length < 2) return [];
    return (["min", "max"] as const).map((side): RangeEnd => {
      const end = { name, side, value: Number(range[side] ?? range.start) };
      const gapTo = (value: unknown): number => (side === "min" ? -1 : 1) * (Number(value) - end.value);
      const beyond = ranked
        .filter(({ values }) => gapTo(values[at]) > 0 && isInside(ranges, values.with(at, end.value)))
        .toSorted((a, b) => gapTo(a.values[at]) - gapTo(b.values[at]));
      const [next] = beyond;
      if (next === undefined) {
        const sameFrom = variables.length === 1 ? findPlateauStart(ranked, gapTo) : undefined;
        const reason = grid.some((one) => gapTo(one) > 0) ? "untried" : "limit";
        return { ...end, reason, ...(sameFrom !== undefined && { sameFrom }) };
      }
      const worse = beyond.find(({ isGood }) => !isGood);
      if (worse === undefined || distanceBetween(variables, next.values, worse.values) > CLIFF_DISTANCE)
        return { ...end, reason: "unconfirmed" };
      const reason = worse === next ? "worse" : "margin";
      return {
        ...end,
        reason,
        worse: { value: Number(worse.values[at]), ...compareWithStart(worse, start) },
      };
    });
  });
}

/** So many neighbouring values with exactly the same results are no coincidence. */
const PLATEAU_VALUES_MIN = 3;

/** Whether two points had the same bad events and measured tuned metrics on every seed that both ran. */
function isServedAlike(one: RankedPoint, other: RankedPoint): boolean {
  const listFigures = ({ score: { bad, levels } }: Scored): readonly (number | null)[] => [
    bad,
    ...levels.flatMap(({ isTuned, value }) => (isTuned ? (value ?? Number.NaN) : [])),
  ];
  return one.scored.every((own) => {
    const twin = other.scored.find(({ run }) => run.seed === own.run.seed) ?? own;
    return listFigures(own).every((figure, at) => figure === listFigures(twin)[at]);
  });
}

/** The value from which all trials up to an end served the load alike, as when the load never needs the last workers. */
function findPlateauStart(
  ranked: readonly RankedPoint[],
  gapTo: (value: unknown) => number,
): number | undefined {
  const inwards = ranked.toSorted((a, b) => gapTo(b.values[0]) - gapTo(a.values[0]));
  const count = inwards.findIndex(
    (point, at) => !point.isGood || !inwards.slice(0, at + 1).every((outer) => isServedAlike(point, outer)),
  );
  // Where all good values give one result, the metric does not depend on the variable.
  if (count < PLATEAU_VALUES_MIN || !inwards[count]?.isGood) return undefined;
  return Number(inwards[count - 1]?.values[0]);
}

function compareWithStart(
  { runs }: RankedPoint,
  start: RankedPoint,
): Omit<NonNullable<RangeEnd["worse"]>, "value"> {
  const shared = start.runs.flatMap(listMisses);
  // A stopped run might still have met its limits by the end.
  const misses = runs.filter(({ outcome }) => !outcome?.score?.hasLost).flatMap(listMisses);
  return {
    missed: mergeResultSpecs([misses.filter(({ id }) => shared.every((one) => one.id !== id))]),
    hasMoreBad: runs.some(({ seed, outcome }) => {
      const least = start.runs.find((run) => run.seed === seed)?.outcome?.score?.bad ?? Infinity;
      return (outcome?.score?.bad ?? 0) > least + noiseOf(least);
    }),
  };
}

/**
 * The untried middle of the wider gap between an end and the next worse value, if it is clear of that value. With several
 * variables there is none, because their corners need the runs that are left.
 */
export function findWideningPoint(
  plan: SearchPlan,
  ranked: readonly RankedPoint[],
  ranges: readonly VariableRange[],
): Point | undefined {
  const [variable, other] = plan.variables;
  if (variable === undefined || other !== undefined) return undefined;
  const middles = explainEnds(plan, ranked, ranges).flatMap(({ value, worse }) => {
    if (worse === undefined) return [];
    const point = [valueNear(variable, (placeOf(variable, value) + placeOf(variable, worse.value)) / 2)];
    const clearance = distanceBetween([variable], point, [worse.value]);
    const isNew = ranked.every(({ values }) => !isSamePoint(values, point));
    return isNew && clearance > CLIFF_DISTANCE ? [{ point, clearance }] : [];
  });
  return middles.toSorted((a, b) => b.clearance - a.clearance)[0]?.point;
}
