// @module-tag slow

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, afterEach, beforeEach, expect, it, vi } from "vitest";
import { provideScenario } from "#catalog/load-scenario.ts";
import { captureOutput } from "#testing/testkit/capture-output.ts";
import { main } from "../main.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-ex-unit-"));
beforeEach(() => {
  vi.stubEnv("MABEAM_CALLER_DIR", folder);
  vi.stubEnv("TMPDIR", folder);
});
afterEach(() => void vi.unstubAllEnvs());
afterAll(() => rmSync(folder, { recursive: true }));

const cli = (command: string) =>
  captureOutput(() => main(command.split(" "))).finally(() => provideScenario(undefined));

const caseOf = (name: string, body: string): string =>
  `defmodule ${name} do\nuse ExUnit.Case\n${body}\nend\n`;

const FILES = {
  "race_test.exs": readFileSync("examples/race_test.exs", "utf8"),
  "shop/mix.exs": `defmodule Shop.MixProject do
    use Mix.Project
    def project, do: [app: :shop]
    def application, do: [mod: {Shop, []}]
  end`,
  "shop/config/config.exs": "import Config\nconfig :shop, stock: if(config_env() == :test, do: 3, else: 0)",
  "shop/lib/shop.ex": `defmodule Shop do
    def start(_, _), do: Agent.start_link(fn -> Application.fetch_env!(:shop, :stock) end, name: Shop)
    @doc """
        iex> stock = Shop.stock()
        iex> stock + 1
        4

        iex> Shop.stock()
        5
    """
    def stock, do: Agent.get(Shop, & &1)
  end`,
  "shop/test/support/limits.ex": "defmodule Limits do\ndef least, do: 3\nend",
  "shop/test/test_helper.exs": "3 = Shop.stock()\nExUnit.start(exclude: [:slow])",
  "shop/test/doc_test.exs": caseOf("DocTest", "doctest Shop"),
  "shop/test/shop_test.exs": caseOf(
    "ShopTest",
    `test "takes one", do: assert(Agent.get_and_update(Shop, &{&1, &1 - 1}) == Limits.least())
    describe "group" do
      @tag :slow
      test "slow", do: IO.puts("slow ran")
      @tag :skip
      test "skipped", do: flunk()
    end`,
  ),
  "scripts/one.ex": "defmodule One do\ndef value, do: 1\nend",
  "scripts/a.exs": `Code.require_file("one.ex", __DIR__)\n${caseOf("Same", 'test "a", do: 1 = One.value()')}`,
  "scripts/b.exs": caseOf("Same", 'test "b", do: :ok'),
  "bad/empty_test.exs": caseOf("Empty", ""),
  "bad/syntax_test.exs": caseOf("Syntax", 'test "a", do: (1'),
  "bad/skipped_test.exs": caseOf("Skipped", '@tag :skip\ntest "a", do: :ok'),
  "bad/loading_test.exs": `raise "no database"\n${caseOf("Loading", 'test "a", do: :ok')}`,
};
for (const [file, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), text);
}

it("reports a race with its interleaving, a command that repeats it, and a journal that replays it", async () => {
  const { code, stdout } = await cli("test race_test.exs --save race.json");
  expect([code, stdout]).toEqual([1, expect.stringContaining("\n2 tests, 1 failure\n")]);
  expect(stdout).toMatch(/left: {2}1\n +right: 2\n +stacktrace:\n +race_test\.exs:38: \(test\)/);
  expect(stdout).toMatch(
    /(#PID<0[\d.]+> Task +race_test\.exs:15 +:ets\.lookup\(:counters, :hits\) → \[hits: 0\]\s+){2}/,
  );

  const again = await cli(`${/reproduce: mabeam (.*)/.exec(stdout)?.[1]} --json`);
  const { failed, excluded, tests } = JSON.parse(again.stdout);
  const { hash } = JSON.parse(readFileSync(join(folder, "race.json"), "utf8"));
  expect([again.code, failed, excluded, tests[1].runs, tests[1].failure.hash]).toEqual([1, 1, 1, 1, hash]);

  const replay = await cli("run --input race.json --allow-code --json");
  expect([replay.code, JSON.parse(replay.stdout)]).toMatchObject([
    1,
    {
      hash,
      hashMatchesJournal: true,
      invariants: [
        { id: "tests_pass", violation: expect.stringContaining("left: 1; right: 2; at race_test.exs:38") },
      ],
    },
  ]);
});

it("starts a project's application for each run, with its configuration, helper, support files and doctests", async () => {
  const { code, stdout } = await cli("test shop --seeds 3 --json");
  const { tests } = JSON.parse(stdout);
  expect([code, tests.map(({ title, status, runs }) => `${title}: ${status} ${runs}`)]).toEqual([
    1,
    [
      "doctest Shop.stock/0 (1) (DocTest): passed 3",
      "doctest Shop.stock/0 (2) (DocTest): failed 1",
      "test takes one (ShopTest): passed 3",
      "test group slow (ShopTest): excluded 0",
      "test group skipped (ShopTest): skipped 0",
    ],
  ]);
  expect(tests[1].failure.message).toContain("lib/shop.ex:8");
  const replay = await cli(`run --input ${tests[1].failure.journal} --allow-code --json`);
  expect(JSON.parse(replay.stdout)).toMatchObject({ scenario: "elixir-tests", hashMatchesJournal: true });
});

it.each([
  ["shop/test/shop_test.exs", "3 runs)\n2 tests, 0 failures, 1 skipped (1 excluded)"],
  ["shop/test/shop_test.exs:4", "1 run)\n2 tests, 0 failures, 1 skipped (1 excluded)"],
  ["shop/test/shop_test.exs:6", "slow ran"],
  ["shop --only slow", "1 test, 0 failures (4 excluded)"],
  ["scripts", "2 tests, 0 failures"],
  ["scripts/a.exs", "1 test, 0 failures"],
])("chooses the tests of %s", async (words, expected) => {
  expect(await cli(`test ${words} --seeds 3`)).toMatchObject({
    code: 0,
    stdout: expect.stringContaining(expected),
  });
});

it.each([
  ["bad/empty_test.exs", 2, "found no ExUnit test"],
  ["bad/syntax_test.exs", 2, "syntax_test.exs:"],
  ["bad/skipped_test.exs", 2, "no test ran"],
  ["race_test.exs:1", 2, "no test ran"],
  ["absent_test.exs", 2, "no such file"],
  ["race_test.exs --seeds 0", 2, "--seeds must be"],
  ["bad/loading_test.exs", 1, "(RuntimeError) no database"],
])("does not pass %s", async (words, exitCode, cause) => {
  const { code, stdout, stderr } = await cli(`test ${words}`);
  expect([code, stdout + stderr]).toEqual([exitCode, expect.stringContaining(cause)]);
});
