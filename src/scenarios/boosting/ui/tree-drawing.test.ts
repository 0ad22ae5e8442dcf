import { expect, test } from "vitest";
import { createPrng } from "#beam/base/index.ts";
import { gridOf } from "./shard-cards.tsx";
import { edgeTo, layOutTree, pathTo } from "./tree-drawing.tsx";

/** Breadth first; below the root a node is split with this chance. */
function randomTree(depth: number, chance: number): readonly number[] {
  const random = createPrng(depth);
  const levels = [0];
  const left: number[] = [];
  for (const [node, level] of levels.entries()) {
    const isSplit = level < depth && (node === 0 || random.nextUnit() < chance);
    left.push(isSplit ? levels.length : 0);
    if (isSplit) levels.push(level + 1, level + 1);
  }
  return left;
}

const CASES = [1, 3, 7, 12].flatMap((depth) =>
  [0.7, 1].flatMap((chance) => [247, 378].map((width) => ({ depth, chance, width }))),
);

test.each(CASES)(
  "depth $depth, split chance $chance, width $width: nothing overlaps or leaves the area",
  (one) => {
    const { depth, chance, width } = one;
    const left = randomTree(depth, chance);
    const focus = left.findLastIndex((child) => child > 0);
    const { nodes, height } = layOutTree({ left, focus, depth }, width, 200);
    expect(nodes.map(({ node }) => node)).toEqual([...left.keys()]);
    const faults = nodes.filter((node, at) => {
      const before = nodes[at - 1];
      const isOutside =
        node.x - node.width / 2 < 0 || node.x + node.width / 2 > width || node.y + height / 2 > 200.001;
      if (isOutside || before === undefined) return isOutside;
      return before.y === node.y
        ? before.x + before.width / 2 >= node.x - node.width / 2
        : node.y - before.y < height;
    });
    expect(faults).toEqual([]);
    const path = pathTo(left, focus);
    expect(path[0]).toBe(0);
    expect(path.filter((node) => nodes[node]?.width === 0)).toEqual([]);
  },
);

test("no edge passes behind a label", () => {
  const left = randomTree(4, 1);
  const { nodes, height } = layOutTree({ left, focus: 3, depth: 4 }, 247, 200);
  const points = nodes.map(edgeTo).flatMap((edge) =>
    edge.slice(1).flatMap((to, at) => {
      const from = edge[at] ?? to;
      return [0.1, 0.3, 0.5, 0.7, 0.9].map((t) => ({
        x: from.x + t * (to.x - from.x),
        y: from.y + t * (to.y - from.y),
      }));
    }),
  );
  const hidden = points.filter(({ x, y }) =>
    nodes.some((node) => Math.abs(x - node.x) < node.width / 2 && Math.abs(y - node.y) < height / 2),
  );
  expect([points.length > 0, hidden]).toEqual([true, []]);
});

test("twenty shards have a card each, and more than fit are counted", () => {
  expect(gridOf(1, 306, 372)).toEqual({ columns: 1, rows: 1, cells: 1 });
  expect(gridOf(20, 306, 372).cells).toBe(20);
  expect(gridOf(180, 306, 372)).toEqual({ columns: 4, rows: 6, cells: 24 });
});
