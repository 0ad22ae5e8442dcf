/** Scenarios built on the platform share its processes, but each has its own samples and role state. */

import { expect, test } from "vitest";
import { FEATURE_VIEWS } from "../../catalog/generated/views.ts";
import { SCENARIOS } from "../../catalog/scenarios.ts";
import { openRun } from "../../dev/testkit/sim/open-run.ts";
import { createView, loadView, loadViewExtensions } from "./index.ts";

const DRIVING = { playing: true, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };
const VIEWS = Object.values(FEATURE_VIEWS).flatMap(({ views = {} }) => Object.keys(views));
const PRESETS = SCENARIOS.filter(({ features }) => features !== undefined);

test.each(PRESETS)("the view of every feature renders a run of $id", async ({ id, features }) => {
  await Promise.all([loadViewExtensions({ scenario: id, features }), ...VIEWS.map(loadView)]);
  const run = openRun(id, 42);
  for (const atUs of [0, 2_000_000]) {
    run.advance(atUs, Number.POSITIVE_INFINITY);
    for (const name of VIEWS)
      expect.soft(() => createView(name).render(run, DRIVING, {}), `${name} at ${atUs} µs`).not.toThrow();
  }
});
