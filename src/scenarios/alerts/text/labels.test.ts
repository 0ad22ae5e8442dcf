// Rule titles are hashed, so they keep their released wording in state and get their display text from the labels.

import { expect, test } from "vitest";
import { narrate } from "#analysis/narration/narrate.ts";
import { Run } from "#analysis/run/run.ts";
import { ensure, SECOND_US } from "#beam/base/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { scenarioSeries } from "#worker/views/scenario-series.ts";
import { alertsOf } from "#worker/views/telemetry-view.ts";

test("rules, alerts, chart lines and narration show the labels", () => {
  const run = new Run(optionsFor("wake-me", 1, { lookEveryS: 1, windowS: 5, lightMs: 1 }));
  run.advance(8 * SECOND_US, Number.POSITIVE_INFINITY);
  const { rules, open } = ensure(alertsOf(run), "wake-me has alerts");
  expect([rules[0]?.title, open[0]?.title]).toEqual(["p99 latency", "p99 latency"]);
  expect(scenarioSeries(run, run.samples)["slowest"]?.limits).toHaveProperty(["low threshold (light)"]);
  const raised = ensure(
    run.domain.since(0).find(({ name }) => name === "alerts.raised"),
    "an alert fired",
  );
  expect(narrate(raised, String, "operator", run.world.scenario.messages)?.text).toContain("p99 latency");
});
