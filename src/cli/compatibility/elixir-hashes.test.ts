/**
 * A hash covers the frames of waiting processes and every table row that they have read, so an edit of the Elixir library can
 * change it for users' stored runs. These hashes are from release c27d7183.
 */

import { afterEach, expect, it } from "vitest";
import { provideScenario } from "../../catalog/load-scenario.ts";
import { runCli } from "../../dev/testkit/released.ts";

afterEach(() => provideScenario(undefined));

it.each([
  ["waiting.ex --until 300ms --set nodes=1", "d7ae1ed06b600d68"],
  ["waiting.ex --until 2s --set nodes=1", "f1e365d26647e49f"],
  ["waiting_test.exs --until 150ms --seed 4", "3f336109fa98fc0d"],
])("run %s keeps its hash without an edition", async (line, hash) => {
  const { stdout } = await runCli("run", ...`src/cli/compatibility/fixtures/${line} --json`.split(" "));
  expect(JSON.parse(stdout).hash).toBe(hash);
});
