// A session in processes and threads that have not loaded Elixir, or compiled its entries.

import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";

const folder = mkdtempSync(join(tmpdir(), "mabeam-iex-"));
afterAll(() => rmSync(folder, { recursive: true }));

const mabeam = (args: readonly string[], input = "") =>
  spawnSync(process.execPath, ["tools/cli.mjs", ...args], { input, encoding: "utf8" });

const LINES = `defmodule Twice do
  defmacro of(code), do: quote(do: 2 * unquote(code))
end
require Twice
x = 21
:erpc.call(List.last(Node.list()), fn -> Twice.of(x) end)
`;

test.each(["platform", "examples/gen-server.ts"])("a session on %s replays to its hash", (scenario) => {
  const journal = join(folder, "session.json");
  const lines = scenario === "platform" ? LINES : "6 * 7";
  expect(mabeam(["iex", scenario, "--save", journal], lines)).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/42\n$/),
  });
  for (const workers of scenario === "platform" ? ["1", "2"] : ["1"]) {
    const { stdout } = mabeam(["run", "--input", journal, "--allow-code", "--workers", workers, "--json"]);
    expect(JSON.parse(stdout).hashMatchesJournal).toBe(true);
  }
});
