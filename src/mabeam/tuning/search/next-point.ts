/**
 * Chooses the next values to try on the running system: a pattern search along the last winning move, each variable, and the
 * diagonals. Each trial exposes real requests, so the search takes few steps, and rests when none promises a gain.
 */

import type { VariableSpec, VariableValue } from "../../variables/index.ts";
import type { Values } from "../model/index.ts";
import {
  type Bracket,
  betterSide,
  bracketOf,
  firstSteps,
  type Line,
  lineBetween,
  narrowingSteps,
  type Probe,
  plateauSteps,
  pointAt,
  STEP,
  vertexOf,
} from "./line-search.ts";
import { isNumeric } from "./space.ts";
import { positionOf, valueNear } from "./steps.ts";

export interface Dimension {
  readonly spec: VariableSpec;
  /** Its choices, or the candidates that its feature lists. Undefined for a number that is searched by steps. */
  readonly choices: readonly VariableValue[] | undefined;
  /** Other values of it have been tried under the present conditions. */
  readonly isExplored: boolean;
}

export interface Landscape {
  readonly dimensions: readonly Dimension[];
  /** The best values so far, and those that they have won against. */
  readonly centre: Values;
  readonly previous: Values | undefined;
  readonly probes: readonly Probe[];
  /** Points whose trial was inconclusive, but which look better than the centre. */
  readonly retries: readonly Values[];
  /** The objective has a target, and there is no reason for large steps. */
  readonly isCautious: boolean;
  /** The longest step, as a share of a range. */
  readonly stepMax: number;
  /** Whether a point is valid, untried and not ruled out. */
  isOpen(values: Values): boolean;
}

/** A step along a diagonal moves each of its numbers so far. */
const DIAGONAL_STEP = 0.2;
/** The logarithm of 1.5. */
const LARGE_LOSS = 0.4;
/** The least gain for which a winner's bracket is narrowed before it is proposed. */
const POLISH_GAIN_MIN = 0.015;

function numbersOf(dimensions: readonly Dimension[]): readonly Line[number]["spec"][] {
  return dimensions.flatMap(({ spec, choices }) => (choices === undefined && isNumeric(spec) ? [spec] : []));
}

function winningBracket({ dimensions, centre, previous, probes }: Landscape): Bracket | undefined {
  const line = previous && lineBetween(numbersOf(dimensions), previous, centre);
  return line && bracketOf(line, centre, probes);
}

/** For a centre that has won and is not yet agreed: one more step the same way, or the minimum between its neighbours. */
export function furtherPoint(landscape: Landscape): Values | undefined {
  const bracket = winningBracket(landscape);
  const step = Math.min(landscape.stepMax, landscape.isCautious ? STEP / 2 : STEP);
  return (
    bracket && [...firstSteps(bracket, step), ...vertexOf(bracket, POLISH_GAIN_MIN)].find(landscape.isOpen)
  );
}

/**
 * For each pair of numbers, the diagonal towards the sides on which each lost less alone: settings that depend on each other
 * only gain together. Where nothing points either way, all numbers go up together, and then down.
 */
function diagonalsOf(axes: readonly Bracket[]): readonly Line[] {
  const hinted = axes.flatMap((axis) =>
    axis.line.map(({ spec, slope }) => ({ spec, slope: slope * betterSide(axis) })),
  );
  const known = hinted.filter(({ slope }) => slope !== 0);
  // A number whose gain was refused needs no partner to gain, and would only carry the others to arbitrary values.
  const isContested = axes.some(({ ahead, behind }) => [...ahead, ...behind].some((one) => one.isRefused));
  if (!isContested && hinted.length > 1 && known.length < 2)
    return [1, -1].map((sign) => hinted.map(({ spec, slope }) => ({ spec, slope: slope || sign })));
  return known.flatMap((first, at) => known.slice(at + 1).map((second) => [first, second]));
}

/** The losses of single moves may multiply in a joint one. So it goes at most half way to where one alone met a wall or a large loss. */
function diagonalStep(line: Line, { centre, probes, stepMax }: Landscape): number {
  const dangers = line
    .flatMap((move) => bracketOf([move], centre, probes).ahead)
    .filter(({ kind, gain, isRefused }) => (kind === "wall" ? !isRefused : -Number(gain) > LARGE_LOSS));
  return Math.min(DIAGONAL_STEP, stepMax, ...dangers.map(({ gap }) => Math.max(gap, DIAGONAL_STEP) / 2));
}

/** Whether nothing has differed on either side, so that there is more to find further out than in between. */
function isLevel({ ahead, behind }: Bracket): boolean {
  return [...ahead, ...behind].every(({ kind }) => kind === "flat");
}

/** Undefined when the search rests. */
export function nextPoint(landscape: Landscape): Values | undefined {
  const { dimensions, centre, probes, retries, isCautious, stepMax, isOpen } = landscape;
  const [full, half] = [Math.min(stepMax, STEP), Math.min(stepMax, STEP / 2)];
  const numbers = numbersOf(dimensions);
  const winning = winningBracket(landscape);
  // The first step goes towards the middle of the range, where there is more to find.
  const axisOf = (spec: Line[number]["spec"]): Bracket =>
    bracketOf([{ spec, slope: positionOf(spec, Number(centre[spec.name])) > 0.5 ? -1 : 1 }], centre, probes);
  const axes = numbers.map(axisOf);
  const diagonals = isCautious
    ? []
    : diagonalsOf(axes).map((line) => ({ ...bracketOf(line, centre, probes), behind: [] }));
  const singles = dimensions.flatMap(({ spec, choices, isExplored }) => {
    if (choices !== undefined || !isNumeric(spec))
      return (choices ?? []).map((value) => ({ ...centre, [spec.name]: value }));
    return firstSteps(axisOf(spec), isCautious || (isExplored && dimensions.length > 1) ? half : full);
  });
  return [
    ...(winning === undefined
      ? []
      : [...firstSteps(winning, isCautious ? half : full), ...narrowingSteps(winning)]
    ).filter(isOpen),
    ...singles.filter(isOpen),
    ...retries,
    ...[
      ...diagonals.flatMap((one) =>
        one.ahead.length === 0 ? [pointAt(one.line, centre, diagonalStep(one.line, landscape))] : [],
      ),
      ...(isCautious ? [] : axes.filter(isLevel).flatMap((one) => plateauSteps(one, full))),
      ...axes.flatMap(narrowingSteps),
      ...(isCautious ? [] : axes.flatMap((one) => plateauSteps(one, full))),
      ...diagonals.flatMap(narrowingSteps),
    ].filter(isOpen),
  ][0];
}

/** The positions that a rescue tries first, and then. */
const GRIDS = [
  [0.2, 0.4, 0.6, 0.8],
  [0, 1],
] as const;

/** While an SLO is missed on most nodes there is little to lose: values from the whole range of each variable, the farthest first. */
export function rescuePoints({
  dimensions,
  centre,
  isOpen,
}: Pick<Landscape, "dimensions" | "centre" | "isOpen">): readonly Values[] {
  const points = dimensions.flatMap(({ spec, choices }) => {
    if (choices !== undefined || !isNumeric(spec))
      return (choices ?? []).map((value) => ({ ...centre, [spec.name]: value }));
    const from = positionOf(spec, Number(centre[spec.name]));
    return GRIDS.flatMap((grid) => grid.toSorted((a, b) => Math.abs(b - from) - Math.abs(a - from))).map(
      (position) => ({ ...centre, [spec.name]: valueNear(spec, spec.min, position) }),
    );
  });
  return points.filter(isOpen);
}
