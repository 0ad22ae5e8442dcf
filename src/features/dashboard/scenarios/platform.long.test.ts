// The platform's claims over many seeds and faults: it learns, it degrades gracefully, and it breaks no invariant.

import { expect, test } from "vitest";
import { runSeed } from "../../../analysis/campaign/seed-run.ts";
import { Run } from "../../../analysis/run/run.ts";
import { todaysSeeds } from "../../../dev/testkit/rotation.ts";
import { PHASES } from "../../../dev/testkit/sim/bug-seeds.ts";
import { optionsFor } from "../../../dev/testkit/sim/open-run.ts";
import { scriptOf } from "../../../engine/world/fault-script.ts";
import { readServices, summarizePlatform, takePlatformSample } from "../../../platform/cluster/index.ts";

const SECOND = 1_000_000;
const ALL = Number.POSITIVE_INFINITY;
const TIMEOUT_MS = 900_000;

test(
  "in at least 19 of 20 seeds the team reaches 93% within 60 s and beats the control",
  () => {
    const results = Array.from({ length: 20 }, (_, i) => {
      const run = new Run({ ...optionsFor("platform", i + 1, {}), isLean: true, checks: false });
      run.advance(60 * SECOND, ALL);
      const { accuracy, baselineAccuracy } = summarizePlatform(run.world.nodes);
      return { seed: i + 1, accuracy: accuracy ?? 0, baseline: baselineAccuracy ?? 1 };
    });
    const misses = results.filter(({ accuracy, baseline }) => accuracy < 0.93 || accuracy <= baseline);
    expect(misses.length, JSON.stringify(misses)).toBeLessThanOrEqual(1);
  },
  TIMEOUT_MS,
);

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
  run.advance(3 * SECOND, ALL);
  const before = takePlatformSample(run.world.nodes).tasks;
  run.advance(13 * SECOND, ALL);
  return takePlatformSample(run.world.nodes).tasks - before;
}

const undisturbed = open("");
const usualTasks = tasksDuringOutage(undisturbed);
const services = [...new Set(readServices(undisturbed.world.nodes).map(({ name }) => name))];
const outages = services.flatMap((service) => [`suspend NODE:${service} for 10 s`, `kill NODE:${service}`]);

test("the outages cover every service", () => {
  expect(services).toHaveLength(18);
});

test.each(outages)(
  "%s, on every node: training keeps four fifths of its rate, and health returns",
  (outage) => {
    const lines = undisturbed.world.nodes.map(({ name }) => `at 3 s: ${outage.replace("NODE", name)}`);
    const run = open(lines.join("\n"));
    expect(tasksDuringOutage(run)).toBeGreaterThanOrEqual(0.8 * usualTasks);
    run.advance(20 * SECOND, ALL);
    const { health, orphans, alerts } = summarizePlatform(run.world.nodes);
    expect([health, orphans, run.checks.firstViolation]).toEqual([1, 0, undefined]);
    expect(alerts.filter(({ resolvedAtUs }) => resolvedAtUs === null)).toEqual([]);
  },
  TIMEOUT_MS,
);

test(
  "random faults break no invariant",
  () => {
    for (const seed of todaysSeeds(20, 4))
      expect(
        runSeed({ ...optionsFor("platform", seed), defects: [], ...PHASES }).violation,
        `seed ${seed}`,
      ).toBeUndefined();
  },
  TIMEOUT_MS,
);
