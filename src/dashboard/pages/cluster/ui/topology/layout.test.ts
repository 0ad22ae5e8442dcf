import { expect, test } from "vitest";
import { stageProcesses } from "#testing/testkit/assigns/stage.ts";
import type { Point } from "../../../../parts/picture/geometry.ts";
import { layoutNodes, type Size } from "./layout.ts";
import { layoutProcesses } from "./process-layout.ts";

const CANVASES = [
  { width: 1220, height: 560 },
  { width: 720, height: 300 },
  { width: 350, height: 380 },
];

function expectInsideAndApart(centres: readonly Point[], each: Size, room: Size): void {
  const slack = 1e-6;
  const outside = centres.filter(
    ({ x, y }) =>
      Math.min(x, room.width - x) < each.width / 2 - slack ||
      Math.min(y, room.height - y) < each.height / 2 - slack,
  );
  const overlapping = centres.filter((a, i) =>
    centres
      .slice(0, i)
      .some((b) => Math.abs(a.x - b.x) < each.width - slack && Math.abs(a.y - b.y) < each.height - slack),
  );
  expect({ outside, overlapping }).toEqual({ outside: [], overlapping: [] });
}

test.each([1, 2, 3, 4, 5, 7, 12, 50, 101])("%i nodes lie inside the picture and apart", (count) => {
  for (const canvas of CANVASES) {
    const { points, box } = layoutNodes(canvas, count);
    expect(points).toHaveLength(count);
    expectInsideAndApart(points, box, canvas);
  }
});

test("every process is drawn in a cell of its own, or counted", () => {
  const tree = stageProcesses("n1", 0);
  const styles = new Set<string>();
  for (const canvas of CANVASES)
    for (const nodes of [1, 2, 5])
      for (const [listed, processCount] of [
        [1, 1],
        [9, 9],
        [23, 23],
        [40, 40],
        [40, 41],
        [40, 1_000_000],
      ]) {
        const processes = Array.from(
          { length: listed },
          (_, i) => tree[i] ?? { ...tree[1], pid: `<n1.${100 + i}>` },
        );
        const { box } = layoutNodes(canvas, nodes);
        const { cells, cell, more, style } = layoutProcesses({ processes, processCount }, box, null);
        styles.add(style);
        expect(cells.length + (more?.count ?? 0)).toBe(processCount);
        expect(Math.min(cell.width, cell.height)).toBeGreaterThanOrEqual(24);
        expectInsideAndApart(
          [...cells, ...(more ? [more] : [])].map(({ at }) => at),
          cell,
          box,
        );
      }
  expect([...styles].sort()).toEqual(["list", "shapes", "tree"]);
});
