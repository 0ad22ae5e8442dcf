import { describe, expect, test } from "vitest";
import { aggregate } from "./aggregators.ts";
import { dirichletShards } from "./partition.ts";

describe("aggregation of four honest updates and an outlier", () => {
  const vectors = [
    [1, 10],
    [2, 13],
    [3, 11],
    [7, 12],
    [100, -100],
  ].map((one) => new Float32Array(one));
  const by = (rule, chosen = vectors) =>
    aggregate(chosen, { rule, rows: [1, 1, 1, 1, 4].slice(0, chosen.length), assumedAttackers: 1 });

  test.each([
    ["mean", [51.625, -44.25], [1, 1, 1, 1, 1]],
    ["median", [3, 11], [0, 0, 1, 0, 0]],
    ["trimmed_mean", [4, 11], [0.5, 0.5, 1, 1, 0]],
    ["krum", [3, 11], [0, 0, 1, 0, 0]],
    ["multi_krum", [3.25, 11.5], [1, 1, 1, 1, 0]],
  ])("%s", (rule, weights, usedShares) => {
    expect(by(rule)).toEqual({ weights: new Float32Array(weights), usedShares });
    expect(by(rule, vectors.slice(0, 1)).weights).toEqual(vectors[0]);
  });
});

test("Krum scores an update by its n − f − 2 nearest neighbours", () => {
  // With f = 1, one neighbour would choose 0, two choose 11, and three or four choose 9.
  const vectors = [0, 1, 9, 11, 13].map((one) => Float32Array.of(one));
  const options = { rows: [1, 1, 1, 1, 1], assumedAttackers: 1 };
  expect(aggregate(vectors, { ...options, rule: "krum" }).weights).toEqual(Float32Array.of(11));
});

describe("the Dirichlet split", () => {
  const rows = 5_000;
  const features = Float32Array.from({ length: rows }, (_, row) => row);
  const data = {
    rows,
    featureCount: 1,
    classCount: 10,
    features,
    labels: Uint8Array.from(features, (row) => row % 10),
  };

  test.each([0.01, 0.5, 1_000])("gives every row to one shard and leaves none empty at α = %d", (alpha) => {
    const shards = dirichletShards(data, 30, alpha, 1);
    expect(Float32Array.from(shards.flatMap((shard) => [...shard.features])).sort()).toEqual(features);
    expect(Math.min(...shards.map((shard) => shard.rows))).toBeGreaterThanOrEqual(2);
  });

  test.each([0.1, 0.5, 5])("has the variance of Dirichlet(%d)", (alpha) => {
    const shares = Array.from({ length: 20 }, (_, seed) => dirichletShards(data, 10, alpha, seed))
      .flat()
      .flatMap(({ counts }) => counts.map((count) => count / 500));
    const variance = shares.reduce((sum, share) => sum + (share - 0.1) ** 2, 0) / shares.length;
    expect(variance / (0.09 / (10 * alpha + 1))).toBeCloseTo(1, 0.6);
  });
});
