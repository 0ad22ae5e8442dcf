// What recharts draws from our data.
// @vitest-environment happy-dom
import { act, cleanup, fireEvent, render } from "@testing-library/react";
import type { ReactNode } from "react";
import { afterEach, describe, expect, test, vi } from "vitest";
import { type ChartData, LINEAR_FROM_ZERO, type XyData } from "../chart-types.ts";
import { createChartCursor } from "../cursor.ts";
import { fitAxis } from "../fit-axis.ts";
import { BarPlot, LightRowPlot, LightTimePlot, RowPlot, TimePlot, XyPlot } from "./index.ts";

afterEach(cleanup);

const SIZE = { width: 468, height: 162 };
const DATA: ChartData = {
  timeS: [0, 1, 2, 3, 4],
  lines: [{ id: "a", label: "a", values: [0, 10, null, 20, 40] }],
  bands: [],
  marks: [],
  scale: LINEAR_FROM_ZERO,
  spanS: null,
  axisCharsMin: 0,
  stepped: false,
};

async function draw(plot: ReactNode) {
  const { container } = await act(async () => render(plot));
  const all = (selector: string) => [...container.querySelectorAll(selector)];
  return {
    all,
    lines: () => all(".recharts-line-curve").map((path) => path.getAttribute("d")),
    texts: (selector: string) => all(`${selector} text`).map((text) => text.textContent),
  };
}

/** The coordinates of a path's corners, with -1 before each stretch. */
function cornersOf(path: string): number[] {
  let [x, y] = [0, 0];
  return [...path.matchAll(/([MLHV])([\d.]+)(?:[ ,]([\d.]+))?/g)].flatMap(([, command, a, b]) => {
    [x, y] = command === "H" ? [+a, y] : command === "V" ? [x, +a] : [+a, +b];
    return command === "M" ? [-1, x, y] : [x, y];
  });
}

function drawTime(over: Partial<ChartData>, cursor = createChartCursor("test")) {
  return draw(<TimePlot {...SIZE} data={{ ...DATA, ...over }} unit="ms" cursor={cursor} isPointed={false} />);
}

test.each<Partial<ChartData>>([
  {},
  { stepped: true },
  { marks: [{ id: "crash", atS: 1, label: "n1 down", faultUntilS: 3 }] },
  {
    lines: [{ id: "a", label: "a", values: [2, 10, 100, 50, 900] }],
    scale: { ...LINEAR_FROM_ZERO, kind: "log" },
  },
  {
    lines: [{ id: "a", label: "a", values: [93, 97, 91, 95, 96] }],
    scale: { ...LINEAR_FROM_ZERO, zeroBased: false },
  },
])("the light renderer has the line and the texts of its plot (%#)", async (over) => {
  const plot = await drawTime(over);
  const sketch = await draw(<LightTimePlot {...SIZE} data={{ ...DATA, ...over }} unit="ms" />);
  const line = cornersOf(sketch.all(".plot-line")[0].getAttribute("d"));
  expect(line).toEqual(cornersOf(plot.lines()[0]).map((value) => expect.closeTo(value, 0)));
  expect(sketch.texts("svg").sort()).toEqual(plot.texts("svg").sort());
});

test.each([false, true])(
  "the light renderer has the line of a row's plot (stepped: %s)",
  async (isStepped) => {
    const points = [0, 0.5, null, 1, 0.5].map((y, index) => ({ x: index / 4, y }));
    const props = {
      ...SIZE,
      isStepped,
      lines: [{ name: "a", colour: "red", dash: "none", isFilled: true, points }],
    };
    const [plot] = (await draw(<RowPlot {...props} />)).all(".recharts-area-curve");
    const [sketch] = (await draw(<LightRowPlot {...props} />)).all("path[fill=none]");
    expect(cornersOf(sketch.getAttribute("d"))).toEqual(cornersOf(plot.getAttribute("d")));
  },
);

describe("TimePlot", () => {
  test("draws a line through its samples from zero, with a gap where one is missing", async () => {
    const { lines, texts } = await drawTime({});
    expect(lines()).toEqual(["M52,140L152,110M352,80L452,20"]);
    expect(texts(".recharts-yAxis-tick-labels")).toEqual(["0", "10", "20", "30", "40"]);
  });

  test("holds a value until the next sample when stepped", async () => {
    expect((await drawTime({ stepped: true })).lines()[0]).toContain("M52,140L152,140L152,110");
  });

  test("puts a decade halfway between its neighbours on a log axis", async () => {
    const { lines } = await drawTime({
      timeS: [0, 2, 4],
      lines: [{ id: "a", label: "a", values: [0.01, 0.1, 1] }],
      scale: { kind: "log", zeroBased: true, categories: null },
    });
    expect(lines()).toEqual(["M52,140L252,80L452,20"]);
  });

  test("draws bands, dashed ghosts and labelled marks", async () => {
    const { all, texts } = await drawTime({
      bands: [{ id: "b", label: "b", low: [0, 5, 5, 5, 5], high: [1, 15, 15, 25, 40] }],
      ghosts: [{ id: "g", label: "g", values: [1, 2, 3, 4, 5] }],
      marks: [{ id: "m", atS: 2, label: "v2" }],
    });
    expect(all(".recharts-area-area")[0]?.getAttribute("d")).toContain("L452,20L452,125");
    expect(all('.recharts-line-curve[stroke-dasharray="4 3"]')).toHaveLength(1);
    expect(texts("svg")).toContain("v2");
  });

  test("shows the keyboard's cursor", async () => {
    const cursor = createChartCursor("test");
    const { all } = await drawTime({}, cursor);
    await act(async () => cursor.setState({ atS: 1, speaking: "another chart" }));
    expect(all(".recharts-reference-line-line").map((line) => line.getAttribute("x1"))).toEqual(["152"]);
  });
});

test("BarPlot draws bars in proportion", async () => {
  const bars = [
    { label: "a", value: 10 },
    { label: "b", value: 40 },
  ];
  const { all } = await draw(<BarPlot {...SIZE} bars={bars} unit="" />);
  expect(all(".recharts-bar-rectangle path").map((bar) => bar.getAttribute("height"))).toEqual(["30", "120"]);
});

test("XyPlot places dots and lines on the same axes, and reports a clicked dot", async () => {
  const data: XyData = {
    x: { domain: [0, 4] },
    y: { domain: [0, 4] },
    series: [{ id: "s", kind: "line", colour: "red", points: [0, 4].map((x) => ({ x, y: x })) }],
    dots: [{ id: 7, x: 1, y: 2, label: "seven", colour: "red", radiusPx: 3, fillOpacity: 1 }],
  };
  const onPick = vi.fn();
  const { all, lines } = await draw(<XyPlot {...SIZE} data={data} onPick={onPick} />);
  const dot = all("[data-dot]")[0] as Element;
  expect([dot.getAttribute("cx"), dot.getAttribute("cy"), ...lines()]).toEqual([
    "152",
    "80",
    "M52,140L452,20",
  ]);
  fireEvent.click(dot);
  expect(onPick).toHaveBeenCalledWith(7);
});

describe("XyPlot's y axis", () => {
  const drawDots = (values: number[], y: XyData["y"]) => {
    const dots = values.map((value, id) => ({
      id,
      x: id,
      y: value,
      label: "",
      colour: "red",
      radiusPx: 3,
      fillOpacity: 1,
    }));
    return draw(
      <XyPlot
        {...SIZE}
        data={{ x: { domain: [0, values.length] }, y, series: [], dots }}
        onPick={undefined}
      />,
    );
  };

  test("has ticks between values below 1", async () => {
    const { texts } = await drawDots([0.93, 0.96], { domain: [0.93, 0.97] });
    expect(texts(".recharts-yAxis-tick-labels")).toEqual(["0.93", "0.94", "0.95", "0.96", "0.97"]);
    expect(texts(".recharts-xAxis-tick-labels")).toEqual(["0", "1", "2"]);
  });

  test("gives outliers one row, and the other values the rest", async () => {
    const values = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 700, 900];
    const { all, texts } = await drawDots(values, fitAxis(values));
    expect(all("[data-dot]").map((dot) => Math.round(Number(dot.getAttribute("cy"))))).toEqual([
      140, 120, 100, 80, 60, 40, 20, 20,
    ]);
    expect(texts(".recharts-yAxis-tick-labels").at(-1)).toBe(">\u00a00.6");
  });
});
