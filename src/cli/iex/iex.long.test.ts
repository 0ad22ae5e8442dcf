// A session in processes that have not loaded Elixir, or compiled its entries.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { runBinary } from "#testing/testkit/binary.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-iex-"));
afterAll(() => rmSync(folder, { recursive: true }));

const LINES = `defmodule Twice do
  defmacro of(code), do: quote(do: 2 * unquote(code))
end
require Twice
x = 21
:sys.replace_state(:config_server, fn _ -> nil end)
Foundation.Config.get()
:erpc.call(List.last(Node.list()), fn -> Twice.of(x) end)
`;

test.each(["platform", "examples/gen-server.ts"])("a session on %s replays to its hash", async (scenario) => {
  const journal = join(folder, "session.json");
  const lines = scenario === "platform" ? LINES : "6 * 7";
  expect(await runBinary(["iex", scenario, "--save", journal], { input: lines })).toMatchObject({
    exitCode: 0,
    stdout: expect.stringMatching(/42\n$/),
  });
  const { stdout } = await runBinary(["run", "--input", journal, "--allow-code", "--json"]);
  expect(JSON.parse(stdout).hashMatchesJournal).toBe(true);
});

test("says what could not be checked or summarised after an entry", async () => {
  const journal = join(folder, "unreadable.json");
  const entry = ":sys.replace_state(:consensus, fn _ -> nil end); :sys.suspend(:consensus)";
  const small = ["--set", "nodes=3", "--set", "agentsPerNode=1"];
  const { stderr } = await runBinary(["iex", ...small, "--save", journal], { input: entry });
  expect(stderr).toContain("was not fully checked");
  const { stdout } = await runBinary(["run", "--input", journal, "--allow-code", "--summary"]);
  expect(stdout).toMatch(/was not fully checked.*there is no summary/s);
});

test.each(["sum.exs", "sum.ex"])("ExUnit.run() at the prompt runs the tests of %s once", async (name) => {
  const file = join(folder, name);
  writeFileSync(file, 'defmodule SumTest do\nuse ExUnit.Case\ntest "adds", do: assert(1 + 1 == 3)\nend\n');
  const { stdout } = await runBinary(["iex", file], { input: "ExUnit.run()\nExUnit.run()\n" });
  expect(stdout.match(/failures: \d/g)).toEqual(["failures: 1", "failures: 0"]);
});
