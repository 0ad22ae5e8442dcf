// @module-tag slow

import { expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { createView, loadView, loadViewExtensions } from "#worker/views/index.ts";
import { clusterAction } from "./cluster-action.ts";
import { clusterOutcome } from "./cluster-page.tsx";

const DRIVING = { playing: false, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

async function pressed(scenario: string, seconds: number, parameters = {}) {
  const run = openRun(scenario, 1, optionsFor(scenario, 1, parameters));
  await Promise.all([loadView("cluster"), loadViewExtensions({ scenario })]);
  const view = createView("cluster");
  run.advance(1_000_000, Number.POSITIVE_INFINITY);
  giveInput(run.world, clusterAction(view.render(run, DRIVING, {})).action);
  run.advance(seconds * 1e6, Number.POSITIVE_INFINITY);
  const assigns = view.render(run, DRIVING, {});
  return { ...clusterOutcome(assigns), next: clusterAction(assigns).label };
}

test("on the platform, the primary button moves the minority's agents and leaves stale copies", async () => {
  expect(await pressed("platform", 8, { agentsPerNode: 1, taskEveryMs: 1_000 })).toEqual({
    tone: "warning",
    text: "n4 and n5 are cut off. 5 of 5 agents are running, 2 of them away from home. 2 stale copies are fenced: still training, but unable to vote or save.",
    next: "Heal all links",
  });
});

test("with leases, the minority runs nothing", async () => {
  expect((await pressed("cluster-services", 12)).text).toMatch(
    /^6 links are cut\..* 6 of 6 jobs are running; n4 and n5 cannot run any/,
  );
});
