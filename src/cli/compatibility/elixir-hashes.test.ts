/**
 * A hash covers the frames of waiting processes and every table row that they have read, so an edit of the Elixir library can
 * change it for users' stored runs. The hashes of the commands are from release c27d7183.
 */

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { afterEach, expect, it } from "vitest";
import { provideScenario } from "../../catalog/load-scenario.ts";
import { runCli } from "../../dev/testkit/released.ts";
import { scriptOf } from "../../engine/world/fault-script.ts";
import { World } from "../../engine/world/world.ts";
import { scenarioOfElixir } from "../../user-code/elixir/load-elixir.ts";

afterEach(() => provideScenario(undefined));

it.each([
  ["waiting.ex --until 300ms --set nodes=1", "d7ae1ed06b600d68"],
  ["waiting.ex --until 2s --set nodes=1", "f1e365d26647e49f"],
  ["waiting_test.exs --until 150ms --seed 4", "3f336109fa98fc0d"],
])("run %s keeps its hash in edition 1", async (line, hash) => {
  const { stdout } = await runCli(
    "run",
    ...`src/cli/compatibility/fixtures/${line} --set edition=1 --json`.split(" "),
  );
  expect(JSON.parse(stdout).hash).toBe(hash);
});

it("a run of a cluster keeps the hash of release 290687c3 in edition 3", async () => {
  const line = "run src/cli/compatibility/fixtures/cluster.ex --until 3s --set edition=3 --json";
  expect(JSON.parse((await runCli(...line.split(" "))).stdout).hash).toBe("232a93e3c5594be2");
});

const FAULTS = "at 500 ms: cut off n3 for 2 s\nat 3500 ms: kill n1:root";

it.each([
  ["cluster.ex", 1, FAULTS, "695d0f2a3ea4e032"],
  ["cluster.ex", 2, FAULTS, "a9043aef2660070b"],
  ["cluster_test.exs", 2, "", "c75d7dbc8178f7d2"],
])("%s keeps its hash after every event in edition %i", async (fileName, edition, plan, expected) => {
  const text = readFileSync(`src/cli/compatibility/fixtures/${fileName}`, "utf8");
  const scenario = {
    ...(await scenarioOfElixir({ fileName, text })),
    script: plan === "" ? [] : scriptOf(plan),
  };
  const digest = createHash("sha256");
  for (const seed of plan === "" ? [1, 2, 3, 4, 5, 6] : [1]) {
    const world = new World({ scenario, seed, parameters: { edition }, resources: {} });
    while (world.runUntil(4_000_000, 1) === 1) digest.update(world.hash());
  }
  expect(digest.digest("hex").slice(0, 16)).toBe(expected);
});

it("keeps the hash that 0.4.0 gave to entries which call functions of edition 4", async () => {
  const line =
    "waiting.ex --until 300ms --set nodes=1 --set edition=3 --json --allow-code --faults src/cli/compatibility/fixtures/later-functions.plan";
  const { stdout } = await runCli("run", ...`src/cli/compatibility/fixtures/${line}`.split(" "));
  expect(JSON.parse(stdout).hash).toBe("767e1dddd396bd1c");
});

const TESTS_TWICE =
  "waiting.ex --set nodes=1 --allow-code --faults src/cli/compatibility/fixtures/tests-twice.plan";

it.each([
  [`${TESTS_TWICE} --until 150ms`, "7f45e0d35ae73c1d"],
  [`${TESTS_TWICE} --until 300ms`, "ca54f5b843a85d1b"],
  ["waiting_test.exs --seed 4 --until 150ms", "7aff025694986635"],
  ["waiting_test.exs --seed 4 --until 20s", "5309d76e7ed0f1f7"],
])("run %s keeps the hash of 0.5.0 in edition 4", async (line, hash) => {
  const { stdout } = await runCli(
    "run",
    ...`src/cli/compatibility/fixtures/${line} --set edition=4 --json`.split(" "),
  );
  expect(JSON.parse(stdout).hash).toBe(hash);
});
