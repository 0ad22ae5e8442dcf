// Which subsystems Telemetry shows, and what its sparklines hold.
import { expect, test } from "vitest";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { createTelemetryView } from "./telemetry-view.ts";

const DRIVING = { playing: true, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

function telemetryAt(scenario: string, seconds: number) {
  const run = openRun(scenario, 1);
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  return createTelemetryView().render(run, DRIVING, {});
}

test("a single node has no network section", () => {
  const { subsystems } = telemetryAt("supervision-basics", 2);
  expect(subsystems.map(({ title }) => title)).toEqual(["Runtime"]);
});

test("every chart and card is in one subsystem, and a counter's trend adds up to its value", () => {
  const { subsystems, series, cards } = telemetryAt("learning-cluster", 3);
  expect(subsystems[0]).toMatchObject({ title: "Agents", seriesIds: ["accuracy"] });
  expect(subsystems.flatMap(({ seriesIds }) => seriesIds).sort()).toEqual(Object.keys(series).sort());
  expect(subsystems.flatMap(({ cardIds }) => cardIds).sort()).toEqual(cards.map(({ id }) => id).sort());
  for (const id of ["agents.tasks", "network.sent"]) {
    const card = cards.find((one) => one.id === id);
    expect(card?.trend).toHaveLength(3);
    expect(card?.value).toBeGreaterThan(0);
    expect(card?.trend.reduce((sum: number, growth) => sum + (growth ?? 0), 0)).toBe(card?.value);
  }
});
