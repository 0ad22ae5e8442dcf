// The alert rows that the page receives, and the thresholds shown beside their metrics.
import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { createTelemetryView } from "./telemetry-view.ts";

const DRIVING = { playing: true, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };
const ALL = Number.POSITIVE_INFINITY;

test("a rule that has called is open, with the event that says why", () => {
  const run = new Run(optionsFor("wake-me", 1, { lightMs: 20 }));
  run.advance(60_000_000, ALL);
  const { alerts, series } = createTelemetryView().render(run, DRIVING, {});
  expect(alerts?.rules.map(({ rule, open }) => [rule, open])).toContainEqual(["light", 1]);
  const light = alerts?.open.find(({ rule }) => rule === "light");
  expect(light).toMatchObject({ target: "n1:alerts", subject: "all", threshold: 20, isSilent: false });
  expect(light?.event).toMatch(/^n1#\d+$/);
  expect(Object.keys(series["slowest"]?.lines ?? {})).toEqual(["p99", "mean of p99s"]);
  expect(series["slowest"]?.limits?.["low threshold (light)"]?.at(-1)).toBe(20);
});

test("a run without rules has no alerts to show", () => {
  expect(createTelemetryView().render(openRun("supervision-basics", 1), DRIVING, {}).alerts).toBeNull();
});
