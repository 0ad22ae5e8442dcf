// The platform's claims: it learns, it degrades gracefully, and it breaks no invariant.

import { expect, test } from "vitest";
import { runSeed } from "#analysis/campaign/seed-run.ts";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { readServices, summarizePlatform, takePlatformSample } from "#mabeam/platform/index.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { PHASES } from "#testing/testkit/sim/bug-seeds.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { missesAmong } from "../testkit/team-accuracy.ts";

const ALL = Number.POSITIVE_INFINITY;
const TIMEOUT_MS = 900_000;

test("the team reaches 93% within 60 s and beats the control", () => {
  expect(missesAmong([1])).toEqual([]);
});

function open(plan: string): Run {
  const inputs = plan === "" ? [] : scriptOf(plan);
  return new Run({
    ...optionsFor("platform", 1, { agentsPerNode: 1, trialEveryTasks: 0 }),
    inputs,
    isLean: true,
  });
}

/** Tasks finished from 3 s to 13 s. */
function tasksDuringOutage(run: Run): number {
  run.advance(3 * SECOND_US, ALL);
  const before = takePlatformSample(run.world.nodes).tasks;
  run.advance(13 * SECOND_US, ALL);
  return takePlatformSample(run.world.nodes).tasks - before;
}

const undisturbed = open("");
const usualTasks = tasksDuringOutage(undisturbed);
const services = [...new Set(readServices(undisturbed.world.nodes).map(({ name }) => name))];
const outages = services.flatMap((service) => [`suspend NODE:${service} for 10 s`, `kill NODE:${service}`]);

test("the outages cover every service", () => {
  expect(services).toHaveLength(20);
});

test.each(outages)(
  "%s, on every node: training keeps four fifths of its rate, and health returns",
  (outage) => {
    const lines = undisturbed.world.nodes.map(({ name }) => `at 3 s: ${outage.replace("NODE", name)}`);
    const run = open(lines.join("\n"));
    expect(tasksDuringOutage(run)).toBeGreaterThanOrEqual(0.8 * usualTasks);
    run.advance(20 * SECOND_US, ALL);
    const { health, orphans, alerts } = summarizePlatform(run.world.nodes);
    expect([health, orphans, run.checks.firstViolation]).toEqual([1, 0, undefined]);
    expect(alerts.filter(({ resolvedAtUs }) => resolvedAtUs === null)).toEqual([]);
  },
  TIMEOUT_MS,
);

test.each(testSeeds([1], 10))(
  "random faults break no invariant (seed %i)",
  (seed) => {
    expect(runSeed({ ...optionsFor("platform", seed), defects: [], ...PHASES }).violation).toBeUndefined();
  },
  TIMEOUT_MS,
);
