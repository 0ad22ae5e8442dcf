// Every criterion can fail: with one of its flags off alone, and with one of its seeded bugs while all flags are on.

import { describe, expect, test } from "vitest";
import { FLAGS, HOT_CALLS, LAST_STAGE } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { CRITERIA } from "./criteria/all.ts";
import type { Configuration, Criterion, Readings } from "./criteria/criterion.ts";
import { evaluate, jobKey, planJobs } from "./measure/evaluate.ts";
import { runJob } from "./measure/job.ts";

/** Two criteria of each phase. */
const PHASE_EXAMPLES = [
  ...["backend_delegation", "monitors_restart", "cast_instead_of_call", "cqrs_reads"],
  ...["primitives_supervised", "test_cleanup", "distributed_supervision", "automated_alerts"],
];

const host = { resources: optionsFor("platform", 1).resources };
const results = new Map<string, Readings>();

function isMet(criterion: Criterion, configuration: Configuration): boolean | undefined {
  for (const job of planJobs([criterion], configuration, 1))
    if (!results.has(jobKey(job))) results.set(jobKey(job), runJob(job, host));
  return evaluate(criterion, configuration, 1, results)?.met;
}

describe("on seed 1", { timeout: 180_000 }, () => {
  test.each(CRITERIA)("$id is met at the last stage", (criterion) => {
    expect(isMet(criterion, { stage: LAST_STAGE, flags: {} })).toBe(true);
  });

  test.each(FLAGS)("$id off alone fails the criteria that depend on it", ({ id }) => {
    const dependents = CRITERIA.filter(({ flags }) => flags.includes(id));
    expect(dependents).not.toEqual([]);
    const stillMet = dependents.filter((one) => isMet(one, { stage: LAST_STAGE, flags: { [id]: false } }));
    expect(stillMet.map((one) => one.id)).toEqual([]);
  });

  test.each(
    CRITERIA.flatMap((criterion) =>
      (criterion.defects ?? []).map((bug) => ({ id: criterion.id, bug, criterion })),
    ),
  )("$id catches $bug", ({ criterion, bug }) => {
    expect(isMet(criterion, { stage: LAST_STAGE, flags: {}, defects: [bug] })).toBe(false);
  });

  test("curing only the busiest caller and the barrier does not meet call_reduction", () => {
    const criterion = CRITERIA.find(({ id }) => id === "call_reduction") as Criterion;
    const cured = ["parallel_health_checks", "barrier_counter"];
    const flags = Object.fromEntries(HOT_CALLS.map(({ id }) => [id, cured.includes(id)]));
    expect(isMet(criterion, { stage: LAST_STAGE, flags })).toBe(false);
  });

  test.each(CRITERIA.filter(({ id }) => PHASE_EXAMPLES.includes(id)))(
    "$id is fixed by its phase",
    (criterion) => {
      const stages = [0, Number(criterion.phase) - 1, Number(criterion.phase)];
      expect(stages.map((stage) => isMet(criterion, { stage, flags: {} }))).toEqual([false, false, true]);
    },
  );
});
