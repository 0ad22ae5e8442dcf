// The geometry of the cluster picture, and what a stroke across it cuts.
import { expect, test } from "vitest";
import type { PictureNode } from "../../../analysis/cluster/picture-data.ts";
import { actionOf, incompleteCut, sidesOf } from "./cuts.ts";
import { layoutAgents, layoutCluster, layoutLanes, layoutNotes, NOTE_HEIGHT } from "./layout.ts";

test.each([
  [660, 300],
  [760, 480],
  [350, 330],
])("in %i × %i, up to 21 nodes lie inside and apart", (width, height) => {
  for (let count = 1; count <= 21; count++) {
    const { points, radius } = layoutCluster({ width, height }, count, true);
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

const { points } = layoutCluster({ width: 600, height: 400 }, 5);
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

test.each([
  [650, 320],
  [780, 460],
  [350, 300],
])(
  "in %i × %i, each of up to 20 nodes has a lane that passes no other node, also in a partition",
  (width, height) => {
    for (let count = 1; count <= 20; count++)
      for (const group of count < 4 ? [[]] : [[], [0, 3]]) {
        const { points, radius, lanes } = layoutLanes(
          { width, height },
          sidesOf(count, cutOff(group, count)),
        );
        for (const [index, { x, y }] of points.entries()) {
          expect(Math.min(x - lanes.batchLeft - lanes.batchWidth, y, width - x, height - y)).toBeGreaterThan(
            radius,
          );
          for (const other of points.slice(0, index)) {
            expect(Math.abs(y - other.y)).toBeGreaterThan(radius);
            expect(Math.hypot(x - other.x, y - other.y)).toBeGreaterThan(2 * radius);
          }
        }
      }
  },
);

test("the sides of a partition move apart, and an incomplete cut moves nothing", () => {
  expect(sidesOf(5, cutOff([0, 3], 5).slice(1))).toHaveLength(1);
  const sides = sidesOf(5, cutOff([0, 3], 5));
  expect(sides).toEqual([
    [0, 3],
    [1, 2, 4],
  ]);
  const size = { width: 780, height: 460 };
  const rows = layoutLanes(size, sides).points.map(({ y }) => y);
  expect(rows[1] - rows[3]).toBeGreaterThan(1.5 * (rows[3] - rows[0]));
  const ring = layoutCluster({ width: 460, height: 460 }, 5, false, sides).points;
  const apart = (a: number, b: number) => Math.hypot(ring[a].x - ring[b].x, ring[a].y - ring[b].y);
  expect(Math.min(apart(0, 1), apart(0, 4), apart(3, 1), apart(3, 4))).toBeGreaterThan(1.5 * apart(0, 3));
});

test("on a phone every node has room for a note, clear of the queues and of the other nodes", () => {
  const layout = layoutLanes({ width: 346, height: 330 }, [[0, 1, 2, 3, 4]]);
  const { points, radius, lanes } = layout;
  const note = { text: "rolled back to 12", short: "back to 12" };
  const placed = layoutNotes(
    layout,
    points.map(() => [note]),
  );
  expect(placed).toHaveLength(points.length);
  for (const [own, { at, width }] of placed.entries()) {
    expect(at.x).toBeGreaterThan(lanes.batchLeft + lanes.batchWidth);
    for (const { x, y } of points.toSpliced(own, 1)) {
      const across = Math.max(at.x - x, 0, x - at.x - width);
      expect(Math.hypot(across, Math.max(at.y - y, 0, y - at.y - NOTE_HEIGHT))).toBeGreaterThan(radius);
    }
  }
});

test("on a phone a wide note is moved off the queues", () => {
  const layout = layoutLanes({ width: 346, height: 330 }, [[0, 1, 2, 3, 4]]);
  const { points, lanes } = layout;
  const note = { text: "stopped answering", short: "stopped answering" };
  const leftmost = points.findIndex(({ x }) => points.every((other) => x <= other.x));
  const [placed] = layoutNotes(
    layout,
    points.map((_, node) => (node === leftmost ? [note] : [])),
  );
  expect(placed.at.x).toBeGreaterThan(lanes.batchLeft + lanes.batchWidth);
});
