// The rows of the cluster picture neither overlap nor leave their container, and a stroke cuts what it seems to cut.
import { describe, expect, test } from "vitest";
import { pointOn } from "../geometry.ts";
import { chooseCutAction, isCut, listLinks, sidesOf } from "./cuts.ts";
import { NOTE_HEIGHT } from "./notes.tsx";
import {
  fitQueue,
  isLinkStruck,
  layoutRows,
  placeAgents,
  placeRowNotes,
  type RowLayout,
  routeLink,
} from "./row-layout.ts";
import type { Note } from "./wording.ts";

const SERVICE = { hasRequests: true, hasQueue: true };
const KINDS = [SERVICE, { hasRequests: true, hasQueue: false }, { hasRequests: false, hasQueue: false }];
const NOTES: readonly Note[] = [
  { tone: "accent", text: "leader", short: "leader" },
  { tone: "bad", text: "agents 11, 12 down", short: "agents down" },
  { tone: "vote", text: "trying the number of workers 128", short: "the number of workers 128" },
  { tone: "bad", text: "100% fail", short: "100% fail" },
];

const cutOff = (group: readonly number[], count: number) =>
  listLinks(count).filter(([a, b]) => group.includes(a) !== group.includes(b));

const isAscending = (...values: readonly number[]) =>
  values.every((value, at) => at === 0 || value >= values[at - 1] - 1e-6);

/** The names of the rules that a layout breaks. */
function brokenRules(layout: RowLayout, hasRequests: boolean, agentCount: number): readonly string[] {
  const { width, height, left, right, ys, rowHeight, contentHeight, clients, headY } = layout;
  const { queue, work, agents, notes, node } = layout;
  const rows = ys.toSorted((a, b) => a - b).flatMap((y) => [y - rowHeight / 2, y + rowHeight / 2]);
  const requests = hasRequests
    ? [queue.left, queue.right - 12, queue.right, work.left, work.right - 36, work.right]
    : [];
  const nameLeft = node.x - node.radius - (node.isNameInside ? 0 : 28);
  const { points, radius } = placeAgents(layout, agentCount);
  const placed = placeRowNotes(layout, NOTES.slice(0, 2), NOTES.slice(2));
  const edges = placed.toReversed().flatMap(({ at, width }) => [at.x, at.x + width]);
  const rules = {
    rows: isAscending(7, headY, headY + 7, ...rows, height),
    borders: layout.borders.every(({ y }) => ys.every((row) => Math.abs(y - row) > rowHeight / 2)),
    columns: isAscending(
      0,
      left,
      ...requests,
      agents.left,
      agents.right,
      notes.left,
      notes.right,
      nameLeft,
      node.x + node.radius,
      right,
    ),
    node: isAscending(3, node.radius, contentHeight / 2, rowHeight / 2),
    links:
      pointOn(routeLink(layout, ys.indexOf(Math.min(...ys)), ys.indexOf(Math.max(...ys))), 0.5).x + 5 <=
      width,
    clients:
      !hasRequests ||
      (isAscending(0, clients.y, clients.y + clients.height, layout.isNarrow ? headY - 7 : height) &&
        (layout.isNarrow || clients.x + clients.width < left)),
    agents: points.every(
      ({ x, y }, at) =>
        isAscending(agents.left, x - radius, x + radius, agents.right) &&
        isAscending(Math.abs(y) + radius, contentHeight / 2) &&
        points.slice(0, at).every((other) => isAscending(2 * radius, Math.hypot(x - other.x, y - other.y))),
    ),
    trouble: placed.some(({ tone }) => tone === "bad"),
    notes: layout.isDense
      ? edges.every((x) => isAscending(notes.left - 1, x, notes.right))
      : isAscending(left, ...edges, right) &&
        placed.every(({ at: { y } }) =>
          isAscending(
            headY + 6,
            Math.min(...ys) + y,
            Math.min(...ys) + y + NOTE_HEIGHT,
            Math.min(...ys) - contentHeight / 2,
          ),
        ),
  };
  return Object.entries(rules).flatMap(([rule, holds]) => (holds ? [] : rule));
}

test.each([
  ["a phone", 346, 330],
  ["a small phone", 300, 400],
  ["the room beside the inspector", 520, 320],
  ["a low window", 700, 276],
  ["a figure", 700, 340],
  ["a laptop", 800, 570],
  ["a wide screen", 1400, 900],
])("in %s, up to 20 rows with all their parts lie inside and apart", (_, width, height) => {
  const broken: string[] = [];
  for (let count = 1; count <= 20; count++)
    for (const group of count < 4 ? [[]] : [[], [0, 3]])
      for (const kind of KINDS)
        for (const agentsPerNode of [2, 10]) {
          const sides = sidesOf(count, cutOff(group, count));
          const layout = layoutRows({ width, height }, sides, { ...kind, agentsPerNode });
          // After a partition, a node may run the agents of others too.
          for (const rule of brokenRules(layout, kind.hasRequests, agentsPerNode + group.length))
            broken.push(
              `${rule}: ${count} nodes on ${sides.length} sides, ${agentsPerNode} agents, kind ${KINDS.indexOf(kind)}`,
            );
        }
  expect(broken).toEqual([]);
});

test.each([
  [346, 330],
  [700, 276],
])("in %i × %i, five nodes keep their names inside, and agents of 24 px", (width, height) => {
  const layout = layoutRows({ width, height }, sidesOf(5, []), { ...SERVICE, agentsPerNode: 2 });
  expect(layout.node.isNameInside).toBe(true);
  expect(placeAgents(layout, 2).radius).toBeGreaterThanOrEqual(12);
});

test("a queue of any length fits its column, with a cell for each request while there is room", () => {
  for (const count of [1, 5, 20])
    for (const width of [300, 800]) {
      const layout = layoutRows({ width, height: 330 }, sidesOf(count, []), { ...SERVICE, agentsPerNode: 2 });
      for (const places of [1, 48, 500, 100_000]) {
        const { lines, side, perCell } = fitQueue(layout, places);
        const columns = Math.ceil(places / perCell / lines);
        expect(isAscending(columns * side, layout.queue.right - layout.queue.left)).toBe(true);
        expect(isAscending(3 * lines, side * lines, layout.contentHeight)).toBe(true);
        if (places <= 48 && count <= 5) expect(perCell).toBe(1);
      }
    }
});

describe("a stroke", () => {
  const strike = (cuts, place: (layout: RowLayout) => readonly [number, number, number, number]) => {
    const layout = layoutRows({ width: 800, height: 570 }, sidesOf(5, cuts), {
      ...SERVICE,
      agentsPerNode: 2,
    });
    const [ax, ay, bx, by] = place(layout);
    const stroke = { a: { x: ax, y: ay }, b: { x: bx, y: by } };
    const struck = listLinks(5).filter(([a, b]) => !isCut(cuts, a, b) && isLinkStruck(layout, stroke, a, b));
    return chooseCutAction(5, cuts, struck);
  };
  const between = (ys: readonly number[], a: number, b: number) => (ys[a] + ys[b]) / 2;

  test("between two rows is a partition, wherever it ends", () => {
    for (const endX of [400, 720, 800])
      expect(strike([], ({ ys }) => [300, between(ys, 2, 3) - 8, endX, between(ys, 2, 3) + 8])).toEqual({
        kind: "partition",
        target: "n4",
        group: ["n4", "n5"],
      });
  });

  test("follows the rows' order in a partition", () => {
    const action = strike(cutOff([1, 3], 5), ({ ys }) => [200, between(ys, 2, 4), 500, between(ys, 2, 4)]);
    expect(action).toMatchObject({ kind: "partition", group: ["n5"] });
  });

  test("beside a node's name cuts that node off", () => {
    expect(strike([], ({ ys, right }) => [right + 8, ys[2] - 30, right + 8, ys[2] + 30])).toMatchObject({
      kind: "partition",
      group: ["n3"],
    });
  });

  test("across one arc cuts one link", () => {
    const action = strike([], (layout) => {
      const { x, y } = pointOn(routeLink(layout, 0, 4), 0.5);
      return [x - 5, y, x + 5, y];
    });
    expect(action).toMatchObject({ kind: "cut_links", links: ["n1-n5"] });
  });

  test("that is a slip, runs down the rows or passes above them cuts nothing", () => {
    expect(strike([], ({ ys }) => [300, between(ys, 2, 3), 320, between(ys, 2, 3)])).toBeUndefined();
    expect(strike([], ({ ys }) => [300, ys[0], 360, ys[4]])).toBeUndefined();
    expect(strike([], () => [200, 5, 600, 5])).toBeUndefined();
  });
});
