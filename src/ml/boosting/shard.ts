/**
 * An agent's steps on its share of the rows.
 *
 * Each answer is a pure function of the shard's rows and the arguments. Scores, gradients and the node of each row are only a cache,
 * so a workspace stays outside process state, and may be asked about any trees in any order: after a rewind, a fork or a takeover
 * it catches up or starts again.
 */

import { assert } from "#beam/base/index.ts";
import { type Accumulator, accumulatorFor, CHUNK_ROWS, maskWordsOf } from "./accumulator.ts";
import { fillGradients, fillSoftmax } from "./gradients.ts";
import { batchSizeOf, type Growth } from "./growth.ts";
import { type Histograms, HistogramWriter } from "./histograms.ts";
import { type LossSums, lossSumsOf } from "./loss.ts";
import type { Tree } from "./model.ts";
import { ScoredRows } from "./scored-rows.ts";
import type { Training } from "./training.ts";

interface Gradients {
  /** The score that they are for, or `STALE`. */
  output: number;
  squares: number;
  readonly pairs: Float64Array;
}

const STALE = -1;

export class ShardWorkspace {
  readonly #training: Training;
  readonly #learned: ScoredRows;
  readonly #heldOut: ScoredRows;
  /** One entry for each tree of a batch. */
  readonly #gradients: readonly Gradients[];
  readonly #softmax: Float64Array;
  #isSoftmaxStale = true;

  /** Both lists are rows of the frame, and may be empty. Ascending rows are the fastest. */
  constructor(training: Training, rows: Uint32Array, validationRows: Uint32Array) {
    const size = batchSizeOf(training);
    this.#training = training;
    this.#learned = new ScoredRows(training, rows, size);
    this.#heldOut = new ScoredRows(training, validationRows, 1);
    this.#gradients = Array.from({ length: size }, () => ({
      output: STALE,
      squares: 0,
      pairs: new Float64Array(2 * rows.length),
    }));
    this.#softmax = new Float64Array(training.objective === "multiclass" ? 2 * rows.length : 0);
  }

  /** The histograms of the open nodes. `committed` holds the trees of at least the rounds before this one. */
  histograms(committed: readonly Tree[], growth: Growth): Histograms {
    const { binned, base } = this.#training;
    const { open, round } = growth;
    const before = round * base.length;
    assert(committed.length >= before, "a shard knows the trees of all earlier rounds");
    this.#follow(committed.length === before ? committed : committed.slice(0, before));
    const writer = new HistogramWriter(open.length / 2, maskWordsOf(binned));
    const squares: number[] = [];
    for (let at = 0; at < open.length; at += 2) {
      const output = open[at] as number;
      const node = open[at + 1] as number;
      const gradients = this.#gradientsOf(round, output);
      if (node === 0) squares.push(gradients.squares);
      const { order, starts, ends } = this.#learned.partition(output, growth.trees[output] as Tree);
      const start = starts[node] as number;
      const end = ends[node] as number;
      if (start === end) {
        writer.skip();
        continue;
      }
      const accumulator = accumulatorFor(binned, end - start);
      for (let from = start; from < end; from += CHUNK_ROWS)
        this.#add(accumulator, order.subarray(from, Math.min(end, from + CHUNK_ROWS)), gradients.pairs);
      writer.append(accumulator.mask, accumulator.sums, accumulator.drain());
    }
    return writer.finish(squares);
  }

  /** The loss of the shard's validation rows under these trees. */
  validationLoss(trees: readonly Tree[]): LossSums {
    this.#heldOut.follow(trees);
    return lossSumsOf(this.#training, this.#heldOut);
  }

  /** The loss of the shard's training rows under these trees. */
  trainingLoss(trees: readonly Tree[]): LossSums {
    this.#follow(trees);
    return lossSumsOf(this.#training, this.#learned);
  }

  #follow(trees: readonly Tree[]): void {
    if (!this.#learned.follow(trees)) return;
    this.#isSoftmaxStale = true;
    for (const gradients of this.#gradients) gradients.output = STALE;
  }

  #gradientsOf(round: number, output: number): Gradients {
    const gradients = this.#gradients[output % this.#gradients.length] as Gradients;
    if (gradients.output === output) return gradients;
    const scored = this.#learned;
    const softmax = this.#softmax;
    if (this.#isSoftmaxStale && softmax.length > 0) fillSoftmax(scored, softmax);
    this.#isSoftmaxStale = false;
    const { pairs } = gradients;
    gradients.squares = fillGradients(this.#training, { scored, softmax, round, output, pairs });
    gradients.output = output;
    return gradients;
  }

  /** Adds the rows at these positions, if the round samples them. */
  #add(accumulator: Accumulator, positions: Int32Array, pairs: Float64Array): void {
    const { rows } = this.#learned;
    const { rows: chunkRows, pairs: chunkPairs } = accumulator;
    let count = 0;
    for (let at = 0; at < positions.length; at++) {
      const position = positions[at] as number;
      const mass = pairs[2 * position + 1] as number;
      chunkRows[count] = rows[position] as number;
      chunkPairs[2 * count] = pairs[2 * position] as number;
      chunkPairs[2 * count + 1] = mass;
      count += Number(mass > 0);
    }
    accumulator.add(count);
  }
}
