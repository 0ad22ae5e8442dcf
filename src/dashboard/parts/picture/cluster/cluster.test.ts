// The sides of a partition, and what a stroke across straight links cuts.
import { expect, test } from "vitest";
import type { PictureNode } from "#analysis/cluster/picture-data.ts";
import { onEllipse } from "../geometry.ts";
import { actionOf, incompleteCut, sidesOf } from "./cuts.ts";

const points = [0, 1, 2, 3, 4].map((index) => onEllipse({ x: 300, y: 210 }, { x: 200, y: 150 }, index, 5));
const belowFirst = (toX: number) => ({ a: { x: 0, y: 110 }, b: { x: toX, y: 110 } });

test("a stroke across all links of a node is one partition", () => {
  expect(actionOf(belowFirst(600), points, [])).toEqual({ kind: "partition", target: "n1", group: ["n1"] });
});

test("a stroke that stops short cuts only what it crosses, and the hint names the rest", () => {
  expect(actionOf(belowFirst(300), points, [])).toMatchObject({
    kind: "cut_links",
    links: ["n1-n4", "n1-n5"],
  });
  const nodes = points.map(() => ({ status: "up" }) as PictureNode);
  const cutsOf = (others: readonly number[]) => others.map((other) => [0, other] as const);
  expect(incompleteCut({ nodes, cuts: cutsOf([3, 4]) })).toEqual({ bridges: [1, 2], group: [0] });
  expect(incompleteCut({ nodes, cuts: cutsOf([1, 2, 3, 4]) })).toBeUndefined();
});

const cutOff = (group: readonly number[], count: number) =>
  Array.from({ length: count }, (_, a) => a).flatMap((a) =>
    group.flatMap((b) => (group.includes(a) ? [] : [[Math.min(a, b), Math.max(a, b)] as const])),
  );

test("a partition has two sides, and an incomplete cut has one", () => {
  expect(sidesOf(5, cutOff([0, 3], 5).slice(1))).toHaveLength(1);
  const sides = sidesOf(5, cutOff([0, 3], 5));
  expect(sides).toEqual([
    [0, 3],
    [1, 2, 4],
  ]);
});
