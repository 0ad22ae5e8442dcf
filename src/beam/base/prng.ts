/**
 * Seeded pseudo-random generator: sfc32 (Doty-Humphrey, from PractRand). It uses only 32-bit integer operations, so every
 * JavaScript engine draws the same numbers, and its 128-bit state is four words that a checkpoint can copy.
 *
 * There is no global generator. Each stream is seeded from a tuple of names, so an extra draw in one never shifts another.
 */

import { createLanes, mix, mixString } from "./lanes.ts";

export interface Prng {
  /** Uniform in 0 … 2³²−1. */
  nextUint32(): number;
  /** Uniform in [0, 1) with 32 bits. */
  nextUnit(): number;
  /** Uniform integer in 0 … bound−1, without modulo bias. `bound` is 1 … 2³². */
  nextBelow(bound: number): number;
  /** True with a probability of `ppm` per million. It consumes the same draws as `nextBelow(1_000_000)`. */
  nextChance(ppm: number): boolean;
  /** Copy of the four words of state. */
  state(): Int32Array;
}

const WARM_UP_ROUNDS = 12;

const WORDS = 0x1_0000_0000;
const MILLION = 1_000_000;
/** The largest multiple of a million among 32-bit numbers. */
const MILLIONS = 4_294_000_000;

/** A stream named by its parts: the same parts always give the same stream. */
export function createPrng(...name: readonly (string | number)[]): Prng {
  const lanes = createLanes();
  for (const part of name) {
    if (typeof part === "number") {
      mix(lanes, part | 0);
      mix(lanes, (part / 0x1_0000_0000) | 0);
    } else mixString(lanes, part);
  }
  const words = new Int32Array([lanes[0] as number, lanes[1] as number, 0, 1]);
  mix(lanes, 0x5bd1e995);
  words[2] = (lanes[0] as number) ^ (lanes[1] as number);
  const prng = resumePrng(words);
  for (let i = 0; i < WARM_UP_ROUNDS; i++) prng.nextUint32();
  return prng;
}

/** Continues a stream from words taken by `state()`; the words are owned by the stream from then on. */
export function resumePrng(words: Int32Array): Prng {
  return new Sfc32(words);
}

class Sfc32 implements Prng {
  private readonly words: Int32Array;

  constructor(words: Int32Array) {
    this.words = words;
  }

  nextUint32(): number {
    const { words } = this;
    const a = words[0] as number;
    const b = words[1] as number;
    const c = words[2] as number;
    const d = words[3] as number;
    const sum = (a + b + d) | 0;
    words[3] = d + 1;
    words[0] = b ^ (b >>> 9);
    words[1] = c + (c << 3);
    words[2] = ((c << 21) | (c >>> 11)) + sum;
    return sum >>> 0;
  }

  nextUnit(): number {
    return this.nextUint32() / WORDS;
  }

  nextBelow(bound: number): number {
    const limit = WORDS - (WORDS % bound);
    let drawn: number;
    do drawn = this.nextUint32();
    while (drawn >= limit);
    return drawn % bound;
  }

  nextChance(ppm: number): boolean {
    let drawn: number;
    do drawn = this.nextUint32();
    while (drawn >= MILLIONS);
    return ppm > 0 && drawn % MILLION < ppm;
  }

  state(): Int32Array {
    return this.words.slice();
  }
}
