import { expect, test } from "vitest";
import { Checkpoints } from "./checkpoints.ts";

/** The index that is evicted first, from gaps given as [steps, work]. */
function firstEvicted(...gaps) {
  const checkpoints = new Checkpoints();
  let [steps, work] = [0, 0];
  for (const gap of [[0, 0], ...gaps]) {
    [steps, work] = [steps + gap[0], work + gap[1]];
    checkpoints.add({ nowUs: steps, steps, work, bytes: 1 });
  }
  return checkpoints.cheapest().at;
}

test("a garbage collection pause does not keep two close checkpoints", () => {
  expect(firstEvicted([100, 10], [100, 10], [100, 10], [10, 1], [10, 40], [100, 10])).toBe(4);
});

test("checkpoints stay closer together where steps are expensive", () => {
  expect(firstEvicted([50, 100], [50, 100], [100, 10], [100, 10])).toBe(3);
});

test("the unit of work does not change which checkpoint is evicted", () => {
  for (const unit of [0.001, 1, 1_000])
    expect(firstEvicted([60, 100 * unit], [60, 100 * unit], [100, 10 * unit], [100, 10 * unit])).toBe(3);
});

test("a checkpoint from a slower replay does not protect its neighbour from eviction", () => {
  const checkpoints = new Checkpoints();
  for (const [steps, work] of [
    [0, 0],
    [1000, 100],
    [2000, 260],
    [2010, 201],
    [2020, 202],
    [3000, 300],
  ])
    checkpoints.add({ nowUs: steps, steps, work, bytes: 1 });
  expect(checkpoints.cheapest().at).toBe(3);
});
