/**
 * The Matérn 5/2 kernel with one length scale per axis. Categorical values are either equal or not. Points are rows of a flat
 * array, with a categorical value as its index.
 */

import { exp } from "#beam/numeric/index.ts";

const ROOT_5 = Math.sqrt(5);

/** Whether each axis is categorical. */
export type Axes = readonly boolean[];

/** The kernel value: 1 for identical points, falling to 0. `square` is their squared distance in length scales. */
export function likeness(square: number): number {
  const distance = ROOT_5 * Math.sqrt(square);
  return (1 + distance + (5 / 3) * square) * exp(-distance);
}

/** Minus twice the kernel's derivative with respect to the squared distance. */
export function fallOf(square: number): number {
  const distance = ROOT_5 * Math.sqrt(square);
  return (5 / 3) * (1 + distance) * exp(-distance);
}

/** Squared differences per axis for all pairs (i, j < i) of `count` points, as a flat array. */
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
