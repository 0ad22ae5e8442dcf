import { expect, test } from "vitest";
import { STUDY, windowsOf } from "../testkit/index.ts";
import { loadOnSameNodes } from "./assessment.ts";

test.each([
  ["the only busy node is in a trial", [100, 0, 0, 0, 0], [100, 0, 0, 0, 0], [2, 3, 4], 20],
  ["two idle nodes are", [100, 0, 0, 0, 0], [100, 0, 0, 0, 0], [0, 1, 2], 20],
  ["the busy node's load doubles meanwhile", [100, 0, 0, 0, 0], [200, 0, 0, 0, 0], [0, 1, 2], 40],
  ["an uneven load doubles", [60, 10, 10, 10, 10], [0, 0, 20, 20, 20], [2, 3, 4], 40],
  ["the load moves to another node", [100, 0, 0, 0, 0], [0, 100, 0, 0, 0], [0, 1, 2, 3, 4], 20],
])("the load per node when %s", (_, known, rates, measured, rate) => {
  const readings = windowsOf(
    4,
    rates.map((offered) => ({ offered })),
  ).filter(({ node }) => measured.includes(node));
  expect(loadOnSameNodes(STUDY.load, readings, [0, 1, 2, 3, 4], { ...known }).rate).toBe(rate);
});
