import { expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { getDataset } from "#mabeam/agents/core/index.ts";
import { readAgentStates, readAgents, readPredictions } from "#mabeam/platform/index.ts";
import { describeIncident } from "#testing/testkit/incident-words.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { readTrainedClasses, takeTogetherSample } from "./readings.ts";
import { openTogether } from "./testkit/open.ts";

function at(run, seconds) {
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return takeTogetherSample(run.world.nodes);
}

/** Whole seconds of sharing until the mean accuracy is 85%; undefined if ten are not enough. */
function secondsTo85(seed) {
  const run = openTogether(seed, ["at 3 s: start sharing models"]);
  expect(at(run, 3).accuracy).toBeLessThanOrEqual(0.31);
  return [1, 2, 3, 4, 5, 6, 7, 8, 9, 10].find((seconds) => at(run, 3 + seconds).accuracy >= 0.85);
}

test("on nine seeds in ten, the agents read 85% within 10 s of sharing", { timeout: 600_000 }, () => {
  const seeds = testSeeds([2], 10);
  const seconds = seeds.map(secondsTo85);
  console.info(`seconds to 85% from seed ${seeds[0]}: ${seconds.map((one) => one ?? "over 10").join(", ")}`);
  expect(seconds.filter((one) => one !== undefined).length).toBeGreaterThanOrEqual(0.9 * seeds.length);
});

test("only sharing teaches an agent other digits, and a killed agent keeps them", {
  timeout: 300_000,
}, () => {
  const run = openTogether(1, ["at 3 s: start sharing models", "at 12 s: stop sharing models"]);
  const { nodes } = run.world;
  const digitsRead = (agent) =>
    readPredictions(nodes, agent).confusion.flatMap((row, digit) => (row[digit] > 0 ? [digit] : []));
  const digitsInRows = (agent) =>
    [...new Set(getDataset(nodes[0], readAgentStates(nodes).get(agent).spec.config.dataset).labels)].sort();

  expect(at(run, 2.9).sharing).toBe("not_started");
  expect(readTrainedClasses(nodes).agent_04).toEqual([3, 4, 6]);
  for (const [agent, digits] of Object.entries(readTrainedClasses(nodes)))
    expect([digitsInRows(agent), digitsRead(agent)]).toEqual([digits, digits]);

  at(run, 10);
  const before = readAgents(nodes)[3];
  giveInput(run.world, { kind: "kill_process", target: before.pid });
  const together = at(run, 12);
  expect(readAgents(nodes)[3]).toMatchObject({ restarts: 1, status: "running" });
  expect(readAgents(nodes)[3].tasks).toBeGreaterThan(before.tasks);
  expect(digitsInRows("agent_04")).toEqual([3, 4, 6]);
  expect(digitsRead("agent_04").length).toBeGreaterThan(7);
  expect(together.accuracy).toBeGreaterThan(0.8);
  expect(together.aloneAccuracy).toBeCloseTo(0.3, 1);

  const stopped = at(run, 15);
  expect(stopped.sharing).toBe("stopped");
  expect(stopped.accuracy).toBeLessThan(together.accuracy - 0.15);
  expect(describeIncident(run)).toMatch(
    /stopped the sharing.* fell from 8\d% to [3-6]\d%.* forgot .* Not fixed yet/,
  );
  giveInput(run.world, { kind: "start_sharing", target: "network" });
  at(run, 18);
  expect(describeIncident(run)).toMatch(/stopped the sharing.* the score recovered at .* share their models/);
});
