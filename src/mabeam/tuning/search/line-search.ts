/** Line search in the unit cube: bracket a minimum with equal steps, cross a plateau, then narrow the bracket. */

import type { FloatSpec, IntegerSpec } from "../../variables/index.ts";
import type { Values } from "../model/index.ts";
import { positionOf, valueNear } from "./steps.ts";

/** A direction: for each number that moves, its change for a step of 1, at most 1 in size. */
export type Line = readonly { readonly spec: FloatSpec | IntegerSpec; readonly slope: number }[];

/** A tried point. `gain` is over the centre; null if it has only been remembered as a failure. */
export interface Probe {
  readonly values: Values;
  readonly gain: number | null;
  /** `flat`: no different from the centre. `wall`: it breaks an SLO or a constraint. */
  readonly kind: "flat" | "worse" | "wall";
  /** It is a wall only because the other interests have voted against its gain. */
  readonly isRefused?: true;
  /** A limit lies between it and the centre, and all of the gain up to there can be had. */
  readonly isVetoed?: true;
}

/** A probe's distance from the centre on one side of a line. */
type Placed = Probe & { readonly gap: number };

/** A step, as a share of a variable's range. */
export const STEP = 0.25;
/** A tried point so many steps away leaves room for a step of its own. */
const FAR = 2.4;
/** The narrowest gap that is halved, the least gain that halving must be able to bring, and the gap from which it is tried blindly. */
const NARROWING = { gapMin: 0.07, gainMin: 0.05, blindGap: 0.16 } as const;
const TINY = { ofRange: 0.025, ofValue: 0.1 } as const;
/** A loss of so much may be a cliff. */
const EDGE_LOSS = 0.9;
/** A parabola is trusted within such gaps, and its vertex is tried for such a gain. */
const PARABOLA = { gapMax: 0.14, gainMin: 0.03 } as const;

export function pointAt(line: Line, centre: Values, offset: number): Values {
  const moved = line.map(({ spec, slope }) => {
    const from = Number(centre[spec.name]);
    return [spec.name, valueNear(spec, from, positionOf(spec, from) + slope * offset)];
  });
  return { ...centre, ...Object.fromEntries(moved) };
}

/** The line from one point to another, if they differ in numbers only. */
export function lineBetween(
  specs: readonly Line[number]["spec"][],
  from: Values,
  to: Values,
): Line | undefined {
  const moves = specs
    .map((spec) => ({
      spec,
      slope: positionOf(spec, Number(to[spec.name])) - positionOf(spec, Number(from[spec.name])),
    }))
    .filter(({ slope }) => slope !== 0);
  const longest = Math.max(...moves.map(({ slope }) => Math.abs(slope)));
  const changed = Object.keys(to).filter((name) => to[name] !== from[name]);
  return moves.length > 0 && moves.length === changed.length
    ? moves.map(({ spec, slope }) => ({ spec, slope: slope / longest }))
    : undefined;
}

/** Undefined for a point that is not on the line. Whole numbers and the ends of ranges bend a line a little. */
function offsetOf(line: Line, centre: Values, point: Values): number | undefined {
  const isMoved = (name: string): boolean => line.some(({ spec }) => spec.name === name);
  if (Object.keys(centre).some((name) => !isMoved(name) && point[name] !== centre[name])) return undefined;
  const moves = line.map(({ spec, slope }) => ({
    slope,
    move: positionOf(spec, Number(point[spec.name])) - positionOf(spec, Number(centre[spec.name])),
  }));
  const { move, slope } = moves.reduce((a, b) => (Math.abs(b.move) > Math.abs(a.move) ? b : a));
  const offset = move / slope;
  return moves.every((one) => Math.abs(one.move - offset * one.slope) <= 0.4 * Math.abs(offset))
    ? offset
    : undefined;
}

/** What is known on both sides of the centre, the nearest first. */
export interface Bracket {
  readonly line: Line;
  readonly centre: Values;
  readonly ahead: readonly Placed[];
  readonly behind: readonly Placed[];
}

export function bracketOf(line: Line, centre: Values, probes: readonly Probe[]): Bracket {
  const side = (sign: number): readonly Placed[] =>
    probes
      .map((one) => ({ ...one, gap: sign * (offsetOf(line, centre, one.values) ?? 0) }))
      .filter(({ gap }) => gap > 0)
      // A remembered failure at a measured point adds nothing.
      .sort((a, b) => a.gap - b.gap || Number(a.gain === null) - Number(b.gain === null));
  return { line, centre, ahead: side(1), behind: side(-1) };
}

function sidesOf({
  ahead,
  behind,
}: Bracket): readonly { sign: number; near: readonly Placed[]; far: readonly Placed[] }[] {
  return [
    { sign: 1, near: ahead, far: behind },
    { sign: -1, near: behind, far: ahead },
  ];
}

/** One step to each side where nothing has been tried nearby, unless the gain is known to lie behind a wall on the other. */
export function firstSteps(bracket: Bracket, step: number): readonly Values[] {
  return sidesOf(bracket)
    .flatMap(({ sign, near, far: [other] }) =>
      (near[0]?.gap ?? Infinity) > FAR * step && !(other?.isRefused && other.gap <= FAR * step)
        ? [pointAt(bracket.line, bracket.centre, sign * step)]
        : [],
    )
    .filter((point) => !isTinyStep(bracket, point));
}

/** Whether the end of the range has left a step too small to measure, both for the range and for the value itself. */
function isTinyStep({ line, centre }: Bracket, point: Values): boolean {
  return line.every(({ spec }) => {
    const [from, to] = [Number(centre[spec.name]), Number(point[spec.name])];
    const share = Math.abs(positionOf(spec, to) - positionOf(spec, from));
    return share < TINY.ofRange && Math.abs(to - from) < TINY.ofValue * Math.abs(from);
  });
}

/** One step further on each side where everything so far is flat. The side that looks better comes first. */
export function plateauSteps(bracket: Bracket, step: number): readonly Values[] {
  return sidesOf(bracket)
    .filter(({ near }) => near.length > 0 && near.every(({ kind }) => kind === "flat"))
    .map(({ sign, near }) => ({ sign, last: near.at(-1) as Placed }))
    .sort((a, b) => (b.last.gain ?? 0) - (a.last.gain ?? 0))
    .map(({ sign, last }) => pointAt(bracket.line, bracket.centre, sign * (last.gap + step)));
}

/** Whether the probe may lie in a smooth valley. One that is far worse, or a wall with a better objective, is beyond an edge. */
function isSmooth({ kind, gain }: Probe): boolean {
  return gain !== null && gain > -EDGE_LOSS && (kind !== "wall" || gain < 0);
}

/** The vertex of the parabola through the centre and its two neighbours, if it promises this gain. */
export function vertexOf(
  { line, centre, ahead: [right], behind: [left] }: Bracket,
  gainMin: number,
): readonly Values[] {
  if (right?.gain == null || left?.gain == null || !isSmooth(right) || !isSmooth(left)) return [];
  const [rise, fall] = [-right.gain / right.gap, -left.gain / left.gap];
  const curvature = (rise + fall) / (right.gap + left.gap);
  if (curvature <= 0) return [];
  const offset = Math.max(
    -left.gap / 2,
    Math.min(right.gap / 2, -(rise - curvature * right.gap) / (2 * curvature)),
  );
  return curvature * offset * offset >= gainMin ? [pointAt(line, centre, offset)] : [];
}

/** How fast the loss rises on one side; undefined if only an edge is known there. A rise too small to tell counts if it goes on. */
function slopeOf(side: readonly Placed[]): number | undefined {
  const [near, next] = side;
  if (near === undefined || !isSmooth(near)) return undefined;
  if (near.kind === "flat" && near.gap <= NARROWING.gapMin && next === undefined) return undefined;
  if (near.kind !== "flat") return -Number(near.gain) / near.gap;
  return next !== undefined && next.kind === "worse" && isSmooth(next) && Number(near.gain) < 0
    ? -Number(next.gain) / next.gap
    : 0;
}

/** 1 or -1 for the side on which the nearest probe lost less; 0 if that is unknown, or both are flat. */
export function betterSide({ ahead: [right], behind: [left] }: Bracket): number {
  if (right === undefined || left === undefined)
    return Number(right !== undefined) - Number(left !== undefined);
  if (right.kind === "flat" && left.kind === "flat") return 0;
  const slope = (one: Placed): number =>
    one.kind === "wall" ? Number.MAX_VALUE : -Number(one.gain) / one.gap;
  return Math.sign(slope(left) - slope(right));
}

/**
 * Points inside the bracket that may be better than the centre, the most promising first. If the loss is convex, it can fall
 * on one side no faster than it rises on the other.
 */
export function narrowingSteps(bracket: Bracket): readonly Values[] {
  const { line, centre, ahead, behind } = bracket;
  // Each step towards a wall may miss an SLO, so there the parabola is trusted over any gap.
  const isParabolic = (one: Placed | undefined): boolean =>
    one !== undefined && isSmooth(one) && (one.kind === "wall" || one.gap <= PARABOLA.gapMax);
  if (isParabolic(ahead[0]) && isParabolic(behind[0])) return vertexOf(bracket, PARABOLA.gainMin);
  return sidesOf(bracket)
    .flatMap(({ sign, near: [near], far }) => {
      if (near?.isVetoed) return [{ offset: (sign * near.gap) / 2, gain: Number(near.gain) / 2 }];
      if (near === undefined || near.gap <= NARROWING.gapMin) return [];
      const slope = slopeOf(far);
      const blind =
        near.gap > NARROWING.blindGap && (near.kind !== "flat" || far.length > 0 || line.length > 1)
          ? NARROWING.gainMin
          : 0;
      return [{ offset: (sign * near.gap) / 2, gain: slope === undefined ? blind : (slope * near.gap) / 2 }];
    })
    .filter(({ gain }) => gain >= NARROWING.gainMin)
    .sort((a, b) => b.gain - a.gain)
    .map(({ offset }) => pointAt(line, centre, offset));
}
