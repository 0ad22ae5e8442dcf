// @module-tag slow
/** The model is the same, bit for bit, however the rows are divided and whatever a workspace was asked before. */

import { createHash } from "node:crypto";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createPrng, type Prng } from "#beam/base/index.ts";
import { shuffledIndices } from "#beam/numeric/index.ts";
import {
  frameOf,
  mixedFrame,
  NO_ROWS,
  numberColumn,
  rowsFrom,
  unsampled,
} from "#testing/testkit/boosting/frames.ts";
import { chooseSplits, type Level } from "./choose-splits.ts";
import { fitBoosting } from "./fit.ts";
import { rowsIn } from "./fixed-point.ts";
import { batchSizeOf, beginRound, isGrown } from "./growth.ts";
import { addHistograms, type Histograms } from "./histograms.ts";
import { DEFAULT_HYPERPARAMETERS } from "./hyperparameters.ts";
import { addLosses } from "./loss.ts";
import type { Tree } from "./model.ts";
import { ShardWorkspace } from "./shard.ts";
import { modelOf, prepareTraining, type Training } from "./training.ts";

function shuffled<Item>(items: ArrayLike<Item>, random: Prng): Item[] {
  return Array.from(shuffledIndices(items.length, random), (at) => items[at] as Item);
}

function addInAnyOrder(parts: readonly Histograms[], random: Prng): Histograms {
  const mixed = shuffled(parts, random);
  const cut = 1 + random.nextBelow(mixed.length);
  return addHistograms([...mixed.slice(cut), addHistograms(mixed.slice(0, cut))]);
}

/** Now and then a shard loses its workspace, or is asked about the past, as after a takeover or a rewind. */
function growOnShards(training: Training, parts: readonly Uint32Array[], random: Prng) {
  const fresh = (rows: Uint32Array): ShardWorkspace => new ShardWorkspace(training, rows, rows);
  const shards = parts.map(fresh);
  const asked: Parameters<ShardWorkspace["histograms"]>[] = [];
  let trees: Tree[] = [];
  for (let round = 0; round < training.hyperparameters.rounds; round++) {
    let level: Level = { growth: beginRound(training, trees), parents: null };
    while (!isGrown(level.growth)) {
      const { growth, parents } = level;
      asked.push([structuredClone(trees), growth]);
      const victim = random.nextBelow(2 * shards.length);
      if (victim < shards.length && random.nextUnit() < 0.5) shards[victim] = fresh(parts[victim] ?? NO_ROWS);
      else shards[victim]?.histograms(...(asked[random.nextBelow(asked.length)] ?? [trees, growth]));
      const answers = shards.map((shard) => shard.histograms(trees, growth));
      level = chooseSplits(training, growth, addInAnyOrder(answers, random), parents);
    }
    trees = [...trees, ...level.growth.trees];
  }
  return { trees, loss: addLosses(shards.map((shard) => shard.validationLoss(trees))) };
}

describe("sharding", () => {
  it("changes no bit of the model or of its loss", async () => {
    const cases = fc.record({
      seed: fc.nat(),
      rows: fc.integer({ min: 1, max: 250 }),
      classes: fc.constantFrom(0, 0, 2, 4),
      shards: fc.integer({ min: 1, max: 20 }),
      scale: fc.constantFrom(1e-9, 1, 1e15),
      outlier: fc.constantFrom(1, -1e9),
      settings: fc.record({
        depth: fc.integer({ min: 1, max: 8 }),
        minLeafRows: fc.integer({ min: 1, max: 8 }),
        l2: fc.constantFrom(0, 1),
        rowShare: fc.constantFrom(0.5, 1),
        columnShare: fc.constantFrom(0.3, 1),
        classWeights: fc.constantFrom("none" as const, "balanced" as const),
      }),
    });
    const property = fc.property(cases, ({ seed, rows, classes, shards, scale, outlier, settings }) => {
      const frame = mixedFrame(seed, rows, classes);
      if (classes === 0) frame.y.set(frame.y.map((y, row) => y * scale * (row === 0 ? outlier : 1)));
      const hyperparameters = unsampled({ ...settings, rounds: 3, seed });
      const all = rowsFrom(0, rows);
      const alone = fitBoosting(frame, all, NO_ROWS, hyperparameters);
      const random = createPrng("shards", seed);
      const mixed = Uint32Array.from(shuffled(all, random));
      const owners = all.map(() => random.nextBelow(shards));
      const parts = Array.from({ length: shards }, (_, shard) =>
        mixed.filter((row) => owners[row] === shard),
      );
      const training = prepareTraining(frame, mixed, hyperparameters);
      const { trees, loss } = growOnShards(training, parts, random);
      expect(JSON.parse(JSON.stringify(modelOf(training, trees)))).toEqual(alone);
      expect(loss).toEqual(new ShardWorkspace(training, all, NO_ROWS).trainingLoss(trees));
    });
    await fc.assert(property, { numRuns: 40 });
  });

  it("follows a fork to other trees of the same number", () => {
    const frame = mixedFrame(1, 200, 0);
    const rows = rowsFrom(0, 200);
    const training = prepareTraining(frame, rows, unsampled({}));
    const used = new ShardWorkspace(training, rows, NO_ROWS);
    for (const learningRate of [0.1, 0.5]) {
      const { trees } = fitBoosting(frame, rows, NO_ROWS, unsampled({ rounds: 2, learningRate }));
      const growth = beginRound(training, trees);
      const fresh = new ShardWorkspace(training, rows, NO_ROWS);
      expect(used.histograms(trees, growth)).toEqual(fresh.histograms(trees, growth));
    }
  });

  it("grows the same trees for 100 classes in one batch and in several", () => {
    const mixed = mixedFrame(2, 1_100, 100);
    const frame = { ...mixed, columns: [1, 2, 3].flatMap(() => mixed.columns) };
    const rows = rowsFrom(0, frame.rows);
    // Leaves of this size end every tree above either depth.
    const both = [3, 12].map((depth) => unsampled({ rounds: 2, depth, minLeafRows: 300 }));
    expect(both.map((settings) => batchSizeOf(prepareTraining(frame, rows, settings)))).toEqual([100, 93]);
    const [together, apart] = both.map((settings) => fitBoosting(frame, rows, NO_ROWS, settings));
    expect(apart).toEqual(together);
  });
});

describe("fixed point", () => {
  const count = 2 ** 20 - 1;
  const rows = new Uint32Array(count).map((_, row) => row);
  const column = numberColumn(new Float32Array(count));

  it.each([
    ["residuals far beyond the limit", 0, 1e300],
    ["the largest Hessians", 2, 0],
    ["the largest gradients", 2, 50],
  ])("keeps the sums of a million rows below 2⁵³ with %s", (_, classes, score) => {
    const y = new Float64Array(count).fill(classes === 0 ? 1e15 : 1, 0, 3);
    const settings = unsampled({ classWeights: "balanced" });
    const training = prepareTraining(frameOf([column], y, classes), rows, settings);
    const trees = [{ ...(beginRound(training, []).trees[0] as Tree), value: [score] }];
    const { sums } = new ShardWorkspace(training, rows, NO_ROWS).histograms(
      trees,
      beginRound(training, trees),
    );
    expect([...sums].map(Number.isSafeInteger)).toEqual([true, true]);
    expect(Math.max(...sums)).toBeGreaterThan(2 ** 50);
    expect(rowsIn(sums[1] as number, training.rowLimit)).toBe(count);
  });
});

it("gives the pinned models", () => {
  const fingerprints = [0, 2, 5].map((classes) => {
    const settings = { ...DEFAULT_HYPERPARAMETERS, rounds: 8 };
    const model = fitBoosting(
      mixedFrame(7, 1_500, classes),
      rowsFrom(0, 1_200),
      rowsFrom(1_200, 1_500),
      settings,
    );
    return createHash("sha256").update(JSON.stringify(model)).digest("hex").slice(0, 16);
  });
  expect(fingerprints).toMatchInlineSnapshot(`
    [
      "3c0c67483135acd0",
      "2853cd089facb09d",
      "1e98729ea6f2e663",
    ]
  `);
});
