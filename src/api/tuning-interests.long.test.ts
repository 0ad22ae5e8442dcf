// The example with two interests, through the API: its vote, and an operator's changes of speakers and limits.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { briefLines } from "#cli/summary-brief.ts";
import { summarizePlatform } from "#mabeam/platform/index.ts";
import { runScenario } from "./run-scenario.ts";
import { runTuning } from "./testkit/tuning.ts";
import { loadCode } from "./user-code/load.ts";

const scenario = loadCode({ fileName: "own.ts", text: readFileSync("examples/own-interests.ts", "utf8") });
/** Three agents for `fresh` and two for `disk`, with training that is cheap to simulate. */
const parameters = {
  ...{ nodes: 5, agentsPerNode: 1 },
  ...{ examplesPerTask: 16, initialHiddenUnits: 4, taskEveryMs: 1_000, trialEveryTasks: 1_000 },
};

async function tune(until: string, faults: readonly string[] = []) {
  const { run, report, violations, currentOf } = await runTuning(scenario, { until, faults, parameters });
  expect([violations, report.refused, report.pending]).toEqual([[], [], []]);
  return { run, world: run.world, size: currentOf("buffer_size"), ...summarizePlatform(run.world.nodes) };
}

test("the majority shrinks the buffer until the minority's limit vetoes it", async () => {
  const { run, world, size, proposals } = await tune("30s");
  // A buffer of 5 rows would write 0.2 times for each, and the limit is 0.18.
  expect(size).toSatisfy((rows: number) => rows >= 6 && rows <= 8);
  expect(proposals.find(({ decidedBy }) => decidedBy === "veto")).toMatchObject({
    outcome: "rejected",
    ballots: [
      { interest: "fresh", for: ["agent_01", "agent_03", "agent_05"] },
      { interest: "disk", against: ["agent_02", "agent_04"], isVeto: true },
    ],
  });
  expect(briefLines(run, summarizePlatform(world.nodes)).join("\n")).toMatch(
    /vetoed\n {4}"Few writes": .* rises from .* the limit of 0.18/,
  );
});

test("an agent that moves to the other interest turns the majority", async () => {
  const { size, interests } = await tune("20s", ["at 1 s: let agent_01 speak for disk"]);
  expect(interests?.map(({ agents }) => agents.length)).toEqual([2, 3]);
  expect(size).toBeGreaterThan(16);
});

test("a tighter limit is restored against the majority", async () => {
  const { size, interests, proposals } = await tune("20s", ["at 1 s: set the limit of disk to 0.04"]);
  expect(interests?.[1]).toMatchObject({ limit: 0.04, isPastLimit: false });
  expect(size).toBeGreaterThanOrEqual(25);
  expect(proposals).toContainEqual(
    expect.objectContaining({ decidedBy: "limit", outcome: "accepted", for: 2 }),
  );
});

test("unknown interests and agents are refused by name", async () => {
  const faults = ["let agent_01 speak for dsk", "set the limit of frsh to 1", "remove the limit of discs"];
  const options = { until: "3s", parameters };
  const { refused } = await runScenario(scenario, {
    ...options,
    faults: faults.map((one) => `at 1 s: ${one}`),
  });
  expect(refused.map(({ reason }) => reason).sort()).toEqual([
    'there is no interest "discs"; this run has fresh and disk',
    'there is no interest "dsk"; this run has fresh and disk',
    'there is no interest "frsh"; this run has fresh and disk',
  ]);
  await expect(
    runScenario(scenario, { ...options, faults: "at 1 s: let agnt_01 speak for disk" }),
  ).rejects.toThrow(/agnt_01/);
});
