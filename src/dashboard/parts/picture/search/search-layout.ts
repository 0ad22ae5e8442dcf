/** What the parts of a search's picture share: its axes, and the colours and words of its values. */
import type { Place, SearchData, SearchPoint, Standing } from "#analysis/trials/search-data.ts";
import { figureText } from "#analysis/trials/wording.ts";
import type { Tone } from "../tone.ts";
import { type VariableAxis, variableAxis } from "./scales.ts";

export interface Layout {
  readonly search: SearchData;
  readonly right: number;
  readonly bottom: number;
  readonly axes: readonly VariableAxis[];
  readonly xOf: (place: Place) => number;
}

/** Below the labels of the current and the proposed value. */
export const TOP = 25;
/** More points are joined by no line, and drawn smaller. */
export const FEW = 12;

export const TONES: Readonly<Record<Standing, Tone>> = {
  "on trial": "vote",
  tried: "neutral",
  proposed: "vote",
  forced: "warning",
  accepted: "good",
  rejected: "warning",
  "rolled back": "bad",
  undecided: "neutral",
};

/** These pictures have nothing that moves between two renders. */
export const NO_MOTION = { playing: false, drawTimeUs: (): number => 0 } as const;

export function isAt(a: Place, b: Place | undefined): boolean {
  return a.every((value, at) => value === b?.[at]);
}

export function axesOf({ specs, points, base, candidate }: SearchData): readonly VariableAxis[] {
  const marked = [base.place, ...(candidate ? [candidate.place] : [])];
  return specs.map((spec, at) => {
    const valuesIn = (places: readonly Place[]) => places.flatMap((place) => place[at] ?? []);
    return variableAxis(spec, valuesIn(marked), valuesIn(points.map(({ place }) => place)));
  });
}

export function quantityText({ quantity: { name, unit }, isRelative }: SearchData): string {
  return isRelative ? `change in ${name}` : unit === "" || unit === "%" ? name : `${name} in ${unit}`;
}

export function unitOf({ isRelative, quantity }: SearchData): string {
  return isRelative ? "%" : quantity.unit;
}

export function pointAt({ points }: SearchData, place: Place): SearchPoint | undefined {
  return points.findLast((one) => !one.isEarlier && isAt(one.place, place));
}

export function toneAt(search: SearchData, place: Place): Tone {
  const { base, candidate, target, quantity } = search;
  if (candidate !== null && isAt(place, candidate.place)) return TONES[candidate.standing];
  const point = isAt(place, base.place) ? pointAt(search, place) : undefined;
  if (point === undefined) return "neutral";
  const isMissed = target !== null && point.mean > target !== quantity.isMaximized;
  return isMissed || point.breaksConstraint ? "bad" : "neutral";
}

export function meanText(search: SearchData, { mean, breaksConstraint }: SearchPoint): string {
  if (!Number.isFinite(mean)) return breaksConstraint ? "failing" : "diverged";
  return `${search.isRelative && mean > 0 ? "+" : ""}${figureText(mean, unitOf(search))}`;
}

const FIGURE_WIDTH = 56;

/** The figures of the two marked values stand on their outer sides, except at the plot's edge. */
export function isFigureLeft(x: number, otherX: number, [left, right]: readonly [number, number]): boolean {
  const isAtEdge = (at: number): boolean => at > right - FIGURE_WIDTH;
  const needed = (isAtEdge(otherX) ? 2 : 1) * (FIGURE_WIDTH + 15);
  return isAtEdge(x) || (otherX > x && otherX - x < needed && x > left + FIGURE_WIDTH);
}
