// The drawing of a chart: what the frame says, at the place the frame says.
// @vitest-environment happy-dom
import { cleanup, render } from "@testing-library/react";
import { afterEach, describe, expect, test } from "vitest";
import { type ChartData, LINEAR_FROM_ZERO } from "./chart-types.ts";
import { Plot } from "./plot.tsx";
import { plotFrame, xToPx, yToPx } from "./plot-frame.ts";

afterEach(cleanup);

const DATA: ChartData = {
  timeS: [0, 1, 2, 3, 4],
  lines: [{ id: "a", label: "a", values: [0, 10, null, 20, 40] }],
  bands: [{ id: "spread", label: "all", low: [0, 5, 5, 5, 5], high: [1, 15, 15, 25, 45] }],
  marks: [],
  scale: LINEAR_FROM_ZERO,
  spanS: null,
  axisCharsMin: 0,
  stepped: false,
};

function draw(data: ChartData) {
  const frame = plotFrame(data, 400, 160);
  const { container } = render(<Plot data={data} frame={frame} />);
  const paths = [...container.querySelectorAll("path")].map((path) => path.getAttribute("d") ?? "");
  const texts = [...container.querySelectorAll("text")].map((text) => text.textContent);
  return { frame, paths, texts };
}

describe("Plot", () => {
  test("writes the ticks of both axes, values before times", () => {
    expect(draw(DATA).texts).toEqual(["0", "20", "40", "60", "0 s", "2 s", "4 s"]);
  });

  test("draws a line through its samples and leaves a gap where there is none", () => {
    const { frame, paths } = draw(DATA);
    const [first, second] = (paths[1] ?? "").split("M").slice(1);
    expect(first).toBe(`${xToPx(frame, 0)},${yToPx(frame, 0)}L${xToPx(frame, 1)},${yToPx(frame, 10)}`);
    expect(second).toBe(`${xToPx(frame, 3)},${yToPx(frame, 20)}L${xToPx(frame, 4)},${yToPx(frame, 40)}`);
  });

  test("closes a band along its lower edge, behind the lines", () => {
    const { frame, paths } = draw(DATA);
    expect(paths).toHaveLength(2);
    expect(paths[0]).toContain(`L${xToPx(frame, 4)},${yToPx(frame, 5)}`);
    expect(paths[0]).toMatch(/Z$/);
  });

  test("lets a value hold until the next one when the chart is stepped", () => {
    const { frame, paths } = draw({ ...DATA, bands: [], stepped: true });
    expect(paths[0]).toContain(
      `L${xToPx(frame, 1)},${yToPx(frame, 0)}L${xToPx(frame, 1)},${yToPx(frame, 10)}`,
    );
  });
});
