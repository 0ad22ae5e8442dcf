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
