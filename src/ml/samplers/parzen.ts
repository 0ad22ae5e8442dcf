/**
 * A multivariate Parzen density estimate (Parzen 1962): one kernel per trial, plus a wide prior kernel.
 *
 * Numeric kernels are truncated normals. Each has its own bandwidth per axis, the distance to the farther neighbour, so settled
 * parameters are searched finely while others stay open; a shared bandwidth ends up little better than random search. Categorical
 * kernels put most weight on the trial's value.
 */

import {
  exp,
  ln,
  nextOpenUnit,
  normalCdf,
  normalQuantile,
  sum,
  type UniformSource,
} from "#beam/numeric/index.ts";
import { cellOf } from "./space.ts";

/** Kernels of one parameter; `cells` is the number of choices, 0 for a number. */
interface Axis {
  readonly cells: number;
  readonly centre: Float64Array;
  readonly width: Float64Array;
}

export interface Parzen {
  readonly axes: readonly Axis[];
  /** The mixture weights, which sum to 1. The last belongs to the wide prior kernel. */
  readonly shares: Float64Array;
  /** The logarithm of each kernel's constant factor. */
  readonly scale: Float64Array;
}

/** This many of the newest trials have full weight. The weight of older ones falls with age. */
const FRESH = 25;
/** No kernel is narrower than this share of the range, however close its neighbours. */
const NARROWEST = 0.01;

/** `columns` has the coordinates of the trials, oldest first, for each parameter; `cells` its number of choices or 0. */
export function parzenOf(columns: readonly Float64Array[], cells: readonly number[]): Parzen {
  const trials = columns[0]?.length ?? 0;
  const shares = sharesOf(trials);
  const scale = shares.map((share) => ln(share));
  const axes = columns.map((column, i): Axis => {
    const centre = new Float64Array(trials + 1);
    centre.set(column);
    centre[trials] = 0.5;
    const count = cells[i] as number;
    if (count > 0) return { cells: count, centre, width: new Float64Array(0) };
    const width = widthsOf(centre);
    for (let k = 0; k <= trials; k++)
      scale[k] =
        (scale[k] as number) - ln((width[k] as number) * massInside(centre[k] as number, width[k] as number));
    return { cells: 0, centre, width };
  });
  return { axes, shares, scale };
}

function sharesOf(trials: number): Float64Array {
  const shares = new Float64Array(trials + 1).fill(1);
  const old = trials - FRESH;
  for (let k = 0; k < old; k++) shares[k] = (1 + ((trials - 1) * k) / old) / trials;
  const total = sum(shares);
  return shares.map((share) => share / total);
}

/** The bandwidth of each kernel. The last centre is the prior kernel's, which also counts as a neighbour. */
function widthsOf(centre: Float64Array): Float64Array {
  const order = Uint32Array.from(centre, (_, k) => k).sort(
    (a, b) => (centre[a] as number) - (centre[b] as number) || a - b,
  );
  const width = new Float64Array(centre.length);
  const last = order.length - 1;
  const narrowest = Math.max(NARROWEST, 1 / (1 + centre.length));
  for (const [rank, k] of order.entries()) {
    const here = centre[k] as number;
    const left = rank === 0 ? 0 : here - (centre[order[rank - 1] as number] as number);
    const right = rank === last ? 0 : (centre[order[rank + 1] as number] as number) - here;
    width[k] = Math.min(1, Math.max(left, right, narrowest));
  }
  width[centre.length - 1] = 1;
  return width;
}

/** Share of a normal distribution that lies between 0 and 1. */
function massInside(centre: number, width: number): number {
  return belowEnd(1 - centre, width) - belowStart(centre, width);
}

/** Beyond this many standard deviations, a normal tail is negligible in double precision. Most kernels are that narrow. */
const NOTHING_BEYOND = 9;

/** The probability mass below 0 of a kernel centred at `away`. */
function belowStart(away: number, width: number): number {
  return away > NOTHING_BEYOND * width ? 0 : normalCdf(-away / width);
}

/** The probability mass below 1 of a kernel centred at 1 − `away`. */
function belowEnd(away: number, width: number): number {
  return away > NOTHING_BEYOND * width ? 1 : normalCdf(away / width);
}

/** The logarithm of a term too small to change a sum of ten thousand kernels. */
const NEGLIGIBLE = -46;

/** The log density at a point. */
export function lnDensityAt({ axes, scale }: Parzen, place: readonly number[]): number {
  const exponents = scale.slice();
  const kernels = scale.length;
  for (const [i, { cells, centre, width }] of axes.entries()) {
    const here = place[i] as number;
    if (cells > 0) {
      const cell = cellOf(here, cells);
      const other = 1 / kernels / (1 + cells / kernels);
      const [lnSame, lnOther, lnAny] = [ln(other * (1 + kernels)), ln(other), -ln(cells)];
      for (let k = 0; k < kernels - 1; k++)
        exponents[k] =
          (exponents[k] as number) + (cellOf(centre[k] as number, cells) === cell ? lnSame : lnOther);
      exponents[kernels - 1] = (exponents[kernels - 1] as number) + lnAny;
      continue;
    }
    for (let k = 0; k < kernels; k++) {
      const away = (here - (centre[k] as number)) / (width[k] as number);
      exponents[k] = (exponents[k] as number) - 0.5 * away * away;
    }
  }
  let highest = Number.NEGATIVE_INFINITY;
  for (let k = 0; k < kernels; k++) highest = Math.max(highest, exponents[k] as number);
  let sum = 0;
  for (let k = 0; k < kernels; k++) {
    const below = (exponents[k] as number) - highest;
    if (below > NEGLIGIBLE) sum += exp(below);
  }
  return highest + ln(sum);
}

/** Samples a point: picks a kernel, then draws a coordinate on each axis. */
export function drawFrom({ axes, shares }: Parzen, source: UniformSource): readonly number[] {
  const kernel = drawIndex(shares, nextOpenUnit(source));
  const kernels = shares.length;
  return axes.map(({ cells, centre, width }) => {
    const uniform = nextOpenUnit(source);
    const here = centre[kernel] as number;
    if (cells === 0) return drawInside(here, width[kernel] as number, uniform);
    const strays = cells / kernels / (1 + cells / kernels);
    const isOwn = kernel < kernels - 1 && uniform >= strays;
    if (isOwn) return here;
    const rest = kernel < kernels - 1 ? uniform / strays : uniform;
    return (cellOf(rest, cells) + 0.5) / cells;
  });
}

function drawIndex(shares: Float64Array, uniform: number): number {
  let left = uniform;
  for (let k = 0; k < shares.length - 1; k++) {
    left -= shares[k] as number;
    if (left < 0) return k;
  }
  return shares.length - 1;
}

function drawInside(centre: number, width: number, uniform: number): number {
  const from = belowStart(centre, width);
  const to = belowEnd(1 - centre, width);
  const drawn = centre + width * normalQuantile(from + uniform * (to - from));
  return Math.min(1, Math.max(0, drawn));
}
