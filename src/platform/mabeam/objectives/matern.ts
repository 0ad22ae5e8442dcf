/**
 * The Matérn 5/2 kernel with one length scale per axis. Categorical values are either equal or not. Points are rows of a flat
 * array, with a categorical value as its index.
 */

import { exp } from "../../../engine/numeric/index.ts";

const ROOT_5 = Math.sqrt(5);

/** By axis, whether it is one of choices. */
export type Axes = readonly boolean[];

/** 1 for the same place, less the farther apart, to 0. `square`: their squared distance in lengths. */
export function likeness(square: number): number {
  const distance = ROOT_5 * Math.sqrt(square);
  return (1 + distance + (5 / 3) * square) * exp(-distance);
}

/** How fast likeness falls: minus twice its derivative by the squared distance. */
export function fallOf(square: number): number {
  const distance = ROOT_5 * Math.sqrt(square);
  return (5 / 3) * (1 + distance) * exp(-distance);
}

/** Squared differences of all pairs of `count` places, the later one first: for each pair axis by axis. */
export function squaresBetween(axes: Axes, rows: Float64Array, count: number): Float64Array {
  const squares = new Float64Array((count * (count - 1) * axes.length) / 2);
  let next = 0;
  for (let i = 1; i < count; i++) {
    for (let j = 0; j < i; j++) {
      for (const [d, isChoice] of axes.entries()) {
        const apart = (rows[i * axes.length + d] as number) - (rows[j * axes.length + d] as number);
        squares[next++] = isChoice ? Number(apart !== 0) : apart * apart;
      }
    }
  }
  return squares;
}
