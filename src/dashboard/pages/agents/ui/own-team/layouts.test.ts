// The layouts of the Map and of the messages' texts: nothing covers anything else, and equal input gives equal places.

import { describe, expect, test } from "vitest";
import { type Point, pointOn } from "../../../../parts/picture/geometry.ts";
import type { LaneMessage, MapLink } from "../../view/own-team/assigns.ts";
import { layOutGraph } from "./graph-layout.ts";
import { fitGraph, routeAround } from "./map-places.ts";
import { placeLabels } from "./message-labels.ts";

const range = (length: number): number[] => Array.from({ length }, (_, at) => at);

test.each([10, 40])(
  "a network of %i agents always gets the same places, within the canvas and apart",
  (count) => {
    const links = range(count - 1).flatMap((at): MapLink[] => [
      [at, at + 1],
      ...(at % 3 === 0 && at + 7 < count ? [[at, at + 7] as const] : []),
    ]);
    const layout = layOutGraph(count, links, null);
    expect(layOutGraph(count, links, null)).toEqual(layout);
    for (const canvas of [
      { width: 650, height: 280 },
      { width: 340, height: 420 },
    ]) {
      const { places, radius } = fitGraph(range(count).map(String), layout, canvas);
      const points = [...places.values()];
      expect(radius).toBeGreaterThanOrEqual(6);
      for (const [at, { x, y }] of points.entries()) {
        expect(Math.min(x, y, canvas.width - x, canvas.height - y)).toBeGreaterThanOrEqual(radius);
        for (const other of points.slice(0, at))
          expect(Math.hypot(other.x - x, other.y - y)).toBeGreaterThanOrEqual(2 * radius);
      }
    }
  },
);

test("a link bends around an agent in its way, by the same curve in both directions", () => {
  const [a, b, c] = [0, 70, 200].map((x) => ({ x, y: x / 2 })) as [Point, Point, Point];
  const placed = { places: new Map(Object.entries({ a, b, c })), radius: 16 };
  const path = routeAround(a, c, placed);
  for (const { x, y } of range(51).map((at) => pointOn(path, at / 50)))
    expect(Math.hypot(x - b.x, y - b.y)).toBeGreaterThan(20);
  expect(pointOn(routeAround(c, a, placed), 0.5)).toEqual(pointOn(path, 0.5));
  expect(routeAround(a, b, placed).bend).toBe(0);
});

test("a rare text gets the only place, and no text stands beside the arrow of another", () => {
  const label = (texts: readonly string[], xs: readonly number[], right: number) => {
    const times = { receivedUs: 9, isLost: false, isCurrent: false };
    const messages = texts.map((text, at) => ({
      id: `${at}`,
      from: "a",
      to: "b",
      kind: text,
      text,
      sentUs: at,
      ...times,
    }));
    const paths = xs.map((x) => ({ from: { x, y: 0 }, to: { x, y: 60 } }));
    return placeLabels(messages, paths, { left: 0, right, lines: [30] });
  };
  expect(label(["attack", "attack", "retreat"], [0, 2, 4], 60).map(({ text }) => text)).toEqual(["retreat"]);
  // At the right of its arrow, the first text would end 6 units before the second arrow.
  expect(label(["attack", "retreat"], [100, 148], 300)[0]?.x).toBeLessThan(100);
});

describe("the texts of arrows that are close together", () => {
  /** Each arrow is its id and the coordinates of its ends. */
  const label = (arrows: readonly (readonly number[])[], lines: readonly number[], right = 400) => {
    const rest = { from: "a", to: "b", kind: "elect", receivedUs: 9, isLost: false, isCurrent: false };
    const messages = arrows.map(([id], at) => ({
      id: `${at}`,
      text: `{:elect, ${id}}`,
      sentUs: at,
      ...rest,
    }));
    const paths = arrows.map(([, x = 0, y = 0, toX = 0, toY = 0]) => ({
      from: { x, y },
      to: { x: toX, y: toY },
    }));
    return placeLabels(messages, paths, { left: 0, right, lines });
  };

  test.each([
    [400, "{:elect, 162} and {:elect, 195}"],
    [160, "2 messages"],
  ])("overlapping arrows have all their texts or their count, in a width of %i", (right, text) => {
    const arrows = [162, 195].map((id, at) => [id, 10 + 9 * at, 0, 65, 17]);
    expect(label(arrows, [8], right).map((one) => one.text)).toEqual([text]);
  });

  test("an agent's name is not shown without its tag", () => {
    const message = { id: "0", from: "a", to: "b", kind: "coordinator", text: "{:coordinator, :agent_05}" };
    const times = { sentUs: 0, receivedUs: 9, isLost: false, isCurrent: false };
    const paths = [{ from: { x: 10, y: 0 }, to: { x: 10, y: 60 } }];
    expect(placeLabels([{ ...message, ...times }], paths, { left: 0, right: 100, lines: [30] })).toEqual([]);
  });

  test("a text does not stand where another arrow is nearer", () => {
    // Both arrows begin at x = 100, and the short one lies to the right of the long one.
    const labels = label(
      [
        [7, 100, 200, 140, 0],
        [129, 100, 183, 125, 200],
      ],
      [191],
    );
    expect(labels.map(({ text, isLeft }) => [text, isLeft])).toEqual([["{:elect, 129}", false]]);
  });
});

test("the marks of a grid leave room for the links between its rows", () => {
  const layout = layOutGraph(49, [], 7);
  const { places, radius } = fitGraph(range(49).map(String), layout, { width: 650, height: 250 }, true);
  expect((places.get("7")?.y ?? 0) - (places.get("0")?.y ?? 0) - 2 * radius).toBeGreaterThanOrEqual(10);
});

test("no text of a crowded diagram covers another, and the current message has its whole text", () => {
  const messages = range(40).map((at): LaneMessage => {
    const times = { sentUs: at, receivedUs: at + 1, isLost: false, isCurrent: at === 20 };
    return { id: `${at}`, from: "a", to: "b", kind: "bid", text: `{:bid, ${at}}`, ...times };
  });
  // The arrows come in four groups, with room for a text between them.
  const xs = messages.map((_, at) => 9 * at + 80 * Math.floor(at / 10));
  const paths = xs.map((x) => ({ from: { x, y: 0 }, to: { x: x + 5, y: 60 } }));
  const labels = placeLabels(messages, paths, { left: 0, right: 700, lines: [20, 40] });
  expect(labels.map(({ text }) => text)).toContain("{:bid, 20}");
  expect(labels.length).toBeGreaterThan(2);
  for (const one of labels)
    expect(
      labels.filter(({ x, y, width }) => y === one.y && x < one.x + one.width && one.x < x + width),
    ).toEqual([one]);
});
