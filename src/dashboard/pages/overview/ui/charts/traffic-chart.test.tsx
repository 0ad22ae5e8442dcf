// What the charts shade and name, on made-up seconds.

import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { PictureWidth } from "../../../../parts/picture/picture.tsx";
import { segmentsCross } from "../../../../parts/picture/segments.ts";
import { keepBeyond } from "../../../shared/ui/line-plot.tsx";
import { TrafficChart } from "./traffic-chart.tsx";

const CALM = { sent: 100, succeeded: 100, late: 0, failed: 0, capacity: 400, agreedCapacity: 400 };

function draw(changes, trials = []): string {
  const seconds = changes.map((change, at) => ({ ...CALM, ...change, atS: at + 1 }));
  return renderToStaticMarkup(
    <PictureWidth value={960}>
      <TrafficChart {...{ seconds, trials }} spanS={[0, 8]} />
    </PictureWidth>,
  );
}

function heightOfOverload(markup: string): number {
  const [, path] = /line-plot-overload" d="([^"]*)/.exec(markup);
  const points = [...path.matchAll(/[ML]([\d.]+) ([\d.]+)/g)].map(([, x, y]) => [x, Number(y)]);
  return Math.max(...points.flatMap(([x, y]) => points.map(([x2, y2]) => (x === x2 ? y2 - y : 0))));
}

test("the capacity is that of the agreed values, and holds while all nodes are on trial", () => {
  expect(draw([{}, { capacity: 190 }])).toContain("capacity 400");
  expect(draw([{}, { capacity: 900, agreedCapacity: null }])).toContain("capacity 400");
  expect(draw([{}, { capacity: 900, agreedCapacity: 900 }])).toContain("capacity 900");
});

test("overload covers only the requests that were not answered", () => {
  const surge = (succeeded) => draw([{}, {}, { sent: 1000, succeeded }, {}]);
  expect(surge(1000)).not.toContain("overload");
  expect(heightOfOverload(surge(880)) / heightOfOverload(surge(400))).toBeCloseTo(120 / 600, 1);
  expect(heightOfOverload(surge(0))).toBeCloseTo(heightOfOverload(surge(400)), 0);
});

test("a dip that a trial causes is named by that trial", () => {
  const trials = [
    { value: 8, span: [0.2, 0.9] },
    { value: 1, span: [1.5, 3.5] },
  ];
  const dip = [{}, { capacity: 190 }, { capacity: 190 }, {}];
  expect(draw(dip, trials)).toMatch(/line-plot-trial.*>trial of 1</);
  expect(draw(dip, [...trials, { value: 4, span: [1.5, 3.5] }])).toContain(">trial<");
  expect(draw([{}, { capacity: 390 }, {}], trials)).not.toContain("trial");
});

test("no line crosses the label of a trial, wherever the capacity goes beside it", () => {
  for (const capacity of [200, 420, 440, 470, 900]) {
    const beside = { capacity, agreedCapacity: capacity };
    const markup = draw([beside, beside, { capacity: 190 }, beside, beside, beside]);
    const [x, y] = /<text x="([\d.]+)" y="([\d.]+)"[^>]*>trial</.exec(markup).slice(1).map(Number);
    for (const [, path] of markup.matchAll(/data-line="[^"]*" d="([^"]*)/g)) {
      const corners = [...path.matchAll(/([\d.]+) ([\d.]+)/g)].map(([, a, b]) => ({ x: +a, y: +b }));
      const diagonals = [-6, 6].map((dy) => ({ a: { x, y: y + dy }, b: { x: x + 26, y: y - dy } }));
      for (const [at, b] of corners.slice(1).entries())
        expect(diagonals.some((diagonal) => segmentsCross(diagonal, { a: corners[at], b }))).toBe(false);
    }
  }
});

test("only the part of a line beyond its limit is kept, and no crossing is invented in a gap", () => {
  const points = [
    [1, 50],
    [2, 150],
    [5, 50],
  ];
  expect(keepBeyond(points, { value: 100 }, 1)).toEqual([
    [1, 100],
    [1.5, 100],
    [2, 150],
    [5, 100],
  ]);
  expect(keepBeyond(points, { value: 100, isMinimum: true }, 1)).toEqual([
    [1, 50],
    [1.5, 100],
    [2, 100],
    [5, 50],
  ]);
});
