// @module-tag slow
/** The Telemetry rows of an Elixir program. */

import { expect, it } from "vitest";
import { readResults } from "#analysis/run/results.ts";
import { figureText } from "#dashboard/pages/shared/ui/rows/readings.ts";
import { openIexSession } from "#testing/testkit/iex-session.ts";
import { createTelemetryView } from "../telemetry-view.ts";
import { withMeasurementSeries } from "./measurement-board.ts";

const ALL = Number.POSITIVE_INFINITY;
const { driver } = await openIexSession(
  `Process.sleep(100)
  :telemetry.span([:store], %{}, fn -> {Process.sleep(20), %{}} end)
  :telemetry.execute([:job], %{wait_us: 1500, bytes: 2000, duration: 7, latency: 21_000_123, bytes_per_second: 5, label: "x", timestamp: System.os_time()})
  for n <- [1, 2, 3], do: :telemetry.execute([:cart], %{items: n})
  :rpc.call(hd(Node.list()), :telemetry, :execute, [[:cart], %{items: 10}])
  Process.sleep(2000)
  :telemetry.execute([:cart], %{items: 1})`,
  { parameters: { nodes: 2 } },
);
const { run, timeline } = driver;
timeline.advance(3_500_000, ALL);
const render = (params = {}) => createTelemetryView().render(run, driver.driving(), params, timeline);
const linesOf = (id: string, params = {}) =>
  Object.fromEntries(
    render(params)
      .board.rows.find((row) => row.id === id)
      .lines.map(({ name, values }) => [name, values]),
  );

it("gives each measurement a row and its unit", () => {
  const rows = render().board.rows.filter(({ id }) => !id.startsWith("events:"));
  const figures = rows.map((row) => [
    row.title,
    figureText(row, row.lines[0].values.at(-1)).replace(/\s/, " "),
  ]);
  expect(Object.fromEntries(figures)).toEqual({
    "store.stop.duration": "21.0 ms",
    "job.wait_us": "1.50 ms",
    "job.bytes": "2 kB",
    "job.duration": "7",
    "job.latency": "21.0 ms",
    "job.bytes_per_second": "5",
    "cart.items": "1",
  });
});

it("pools all values of a second over the nodes, and holds them until the next", () => {
  expect(linesOf("cart.items")).toEqual({ mean: [null, 4, 4, 1, 1], max: [null, 10, 10, 1, 1] });
  expect(linesOf("cart.items", { split: "cart.items" })).toEqual({
    n1: [null, 2, 2, 1, 1],
    n2: [null, 10, 10, 10, 10],
  });
  expect(linesOf("events:cart")).toEqual({ events: [null, 4, 0, 1, 1] });
});

it("gives each measurement a result with the figure and the unit of its row, and no chart", () => {
  const results = Object.fromEntries(readResults(run.world).map((one) => [one.id, one]));
  expect(results).toMatchObject({
    "telemetry_measurements/store.stop.duration": { unit: "ms", value: expect.closeTo(21) },
    "telemetry_measurements/job.wait_us": { unit: "ms", value: 1.5 },
    "telemetry_measurements/cart.items": { unit: "", value: 1 },
  });
  expect(render().series).not.toHaveProperty("telemetry_measurements");
});

it("gives Compare a chart with a unit for each measurement", () => {
  const { series, timeS } = render();
  const charts = withMeasurementSeries(run, series);
  expect(timeS).toEqual([0, 1, 2, 3]);
  expect(charts["store.stop.duration"]).toMatchObject({
    unit: "ms",
    lines: { mean: [null, ...Array(3).fill(expect.closeTo(21))] },
  });
});

it("is the same after a seek", () => {
  const { board } = render();
  for (const us of [110_000, 3_500_000]) {
    timeline.seek({ kind: "time", us });
    timeline.goTowards({ kind: "time", us }, ALL);
  }
  expect(render().board).toEqual(board);
});
