// The geometry of the ring, the sides of a partition, and what a stroke across straight links cuts.
import { expect, test } from "vitest";
import type { PictureNode } from "../../../analysis/cluster/picture-data.ts";
import { actionOf, incompleteCut, sidesOf } from "./cuts.ts";
import { layoutAgents, layoutRing } from "./ring-layout.ts";

test.each([
  [660, 300],
  [760, 480],
  [350, 330],
])("in %i × %i, up to 21 nodes lie inside and apart", (width, height) => {
  for (let count = 1; count <= 21; count++) {
    const { points, radius } = layoutRing({ width, height }, sidesOf(count, []));
    expect(points).toHaveLength(count);
    for (const [index, { x, y }] of points.entries()) {
      expect(Math.min(x, y, width - x, height - y)).toBeGreaterThan(radius);
      for (const other of points.slice(0, index))
        expect(Math.hypot(x - other.x, y - other.y)).toBeGreaterThan(2 * radius);
    }
  }
});

test("any number of agents stays inside its node", () => {
  for (let count = 1; count <= 60; count++) {
    const { points, radius } = layoutAgents(50, count);
    for (const { x, y } of points) expect(Math.hypot(x, y) + 0.866 * radius).toBeLessThan(50);
  }
});

const { points } = layoutRing({ width: 600, height: 400 }, sidesOf(5, []));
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

test("the sides of a partition move apart, and an incomplete cut moves nothing", () => {
  expect(sidesOf(5, cutOff([0, 3], 5).slice(1))).toHaveLength(1);
  const sides = sidesOf(5, cutOff([0, 3], 5));
  expect(sides).toEqual([
    [0, 3],
    [1, 2, 4],
  ]);
  const ring = layoutRing({ width: 460, height: 460 }, sides).points;
  const apart = (a: number, b: number) => Math.hypot(ring[a].x - ring[b].x, ring[a].y - ring[b].y);
  expect(Math.min(apart(0, 1), apart(0, 4), apart(3, 1), apart(3, 4))).toBeGreaterThan(1.5 * apart(0, 3));
});
