/** Seeded random draws for the generator of tuning problems. */

import { createPrng } from "#beam/base/index.ts";
import { exp, ln } from "#beam/numeric/index.ts";
import { itemAt } from "./item-at.ts";

export interface Draws {
  between(low: number, high: number): number;
  /** Uniform on a logarithmic scale. */
  logBetween(low: number, high: number): number;
  /** Both ends are included. */
  whole(low: number, high: number): number;
  chance(probability: number): boolean;
  oneOf<T>(items: readonly T[]): T;
}

/** Each aspect of a problem has its own stream, so that a change to one leaves the others as they were. */
export function drawsFor(seed: number, aspect: string): Draws {
  const prng = createPrng("tuning problem", seed, aspect);
  const between = (low: number, high: number): number => low + (high - low) * prng.nextUnit();
  return {
    between,
    logBetween: (low, high) => exp(between(ln(low), ln(high))),
    whole: (low, high) => low + prng.nextBelow(high - low + 1),
    chance: (probability) => prng.nextUnit() < probability,
    oneOf: (items) => itemAt(items, prng.nextBelow(items.length)),
  };
}

export function rounded(value: number, digits = 3): number {
  return Number(value.toPrecision(digits));
}
