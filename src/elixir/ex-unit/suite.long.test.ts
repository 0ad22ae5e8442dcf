import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { loadElixir, TestSuite } from "../index.ts";

async function suiteOf(text: string): Promise<TestSuite> {
  const files = [{ file: "a_test.exs", text }];
  return new TestSuite((await loadElixir()).compileProject(files, { environment: "test" }), files);
}

it("fails no corrected race under 100 seeds", async () => {
  const suite = await suiteOf(readFileSync("src/elixir/ex-unit/fixtures/races_test.exs", "utf8"));
  const failed: string[] = [];
  for (const [index, { title }] of suite.list({ include: [], exclude: [] }, 1).listed.entries())
    for (let seed = 1; seed <= 100 && title.startsWith("test corrected"); seed++)
      if (suite.run(index + 1, seed).failure !== undefined) failed.push(`${title}, seed ${seed}`);
  expect(failed).toEqual([]);
}, 120_000);

it("fails a test that never stops making operations, with its line", async () => {
  const suite = await suiteOf(`defmodule ATest do
    use ExUnit.Case
    defp spin, do: Process.whereis(:nobody) || spin()
    test "spins", do: spin()
  end`);
  expect(suite.run(1, 1).failure).toMatch(/endless loop.*a_test\.exs:3/s);
}, 120_000);
