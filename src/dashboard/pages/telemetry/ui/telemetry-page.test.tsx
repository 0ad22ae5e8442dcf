// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, within } from "@testing-library/react";
import { afterEach, describe, expect, test, vi } from "vitest";
import { telemetryFixture } from "#testing/testkit/assigns/telemetry.ts";
import type { MetricCard, TelemetryAssigns } from "#worker/assigns/views.ts";
import { seriesData } from "../../../parts/charts/series-chart.tsx";
import { metricStat } from "./all-metrics.tsx";
import { PageComponent } from "./telemetry-page.tsx";

afterEach(cleanup);

function renderPage(assigns: TelemetryAssigns) {
  render(
    <PageComponent
      assigns={assigns}
      selection={null}
      select={vi.fn()}
      act={vi.fn()}
      params={{}}
      setParams={vi.fn()}
      drawTimeUs={() => 0}
      playing={true}
      theme="light"
    />,
  );
}

function openMetrics(): void {
  const details = screen.getByText("All metrics").parentElement as HTMLDetailsElement;
  details.open = true;
  fireEvent(details, new Event("toggle"));
}

function card(over: Partial<MetricCard>): MetricCard {
  return {
    id: "m",
    title: "M",
    kind: "gauge",
    value: 1,
    unit: "ms",
    hint: "",
    quantiles: null,
    trend: [],
    ...over,
  };
}

const plain = (text: string | null | undefined) => (text ?? "").replaceAll("\u00a0", " ");

test.each([
  [{ kind: "counter", value: 1_234_567, unit: "messages" }, "1 234 567 messages"],
  [{ value: 12.345 }, "12.3 ms"],
  [{ value: null }, "–"],
] as const)("the metric %j is written as %s", (over, text) => {
  expect(plain(metricStat(card(over)).value)).toBe(text);
});

describe("the telemetry page", () => {
  test("opens on all charts, and lists the cards by subsystem on request", () => {
    renderPage(telemetryFixture());
    const parts = () =>
      [...document.querySelectorAll("h2, figure, ul")].map(
        (part) => part.getAttribute("aria-label") ?? part.textContent,
      );
    expect(parts()).toEqual(["Commit latency", "Messages handled", "Queued messages"]);
    openMetrics();
    expect(parts().slice(3)).toEqual(["Consensus", "Consensus metrics", "Runtime", "Runtime metrics"]);
  });

  test("gives each card a sparkline, and a histogram its quantiles", () => {
    renderPage(telemetryFixture());
    openMetrics();
    const cards = within(screen.getByRole("list", { name: "Consensus metrics" })).getAllByRole("listitem");
    expect(cards.map((one) => plain(one.textContent))).toEqual([
      "Commit latency11.2 msmedian · p90 19.8 ms · p99 204 ms",
      "Validation accuracy–Not measured yet.",
    ]);
    expect(document.querySelectorAll(".sparkline")).toHaveLength(6);
  });

  test("says when the first sample will come", () => {
    renderPage({ subsystems: [], cards: [], timeS: [], series: {}, alerts: null, incident: null });
    expect(screen.getByText("No metrics yet")).toBeDefined();
  });
});

test("a series keeps the order and the gaps of its lines", () => {
  const series = { id: "s", title: "S", unit: "ms", lines: { n1: [1, null], n2: [3, 4] } };
  expect(seriesData(series, [0, 1]).lines).toEqual([
    { id: "n1", label: "n1", values: [1, null] },
    { id: "n2", label: "n2", values: [3, 4] },
  ]);
});
