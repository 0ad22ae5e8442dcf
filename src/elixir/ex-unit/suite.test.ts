// @module-tag slow

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { Node, restoreSnapshot, takeSnapshot } from "#beam/kernel/index.ts";
import { failureIn, loadElixir, OPERATION_EVENT, runScript, TEST_NODE, TestSuite } from "../index.ts";

const elixir = await loadElixir();

function suiteOf(text: string): TestSuite {
  const files = [{ file: "a_test.exs", text }];
  return new TestSuite(elixir.compileProject(files, { environment: "test" }), files);
}

const caseOf = (body: string): string => `defmodule ATest do\nuse ExUnit.Case\n${body}\nend`;
const seedsTo = (last: number): number[] => Array.from({ length: last }, (_, index) => index + 1);

const races = suiteOf(readFileSync("src/elixir/ex-unit/fixtures/races_test.exs", "utf8"));
const tests = races
  .list({ include: [], exclude: [] }, 1)
  .listed.map(({ title }, index) => [title, index + 1] as const);
const failingSeed = (number: number, seeds: number): number | undefined =>
  seedsTo(seeds).find((seed) => races.run(number, seed).failure !== undefined);

describe("races", () => {
  const racy = tests.filter(([title]) => title.startsWith("test racy"));
  const corrected = tests.filter(([title]) => title.startsWith("test corrected"));

  it("has each race with its correction", () => expect([racy.length, corrected.length]).toEqual([25, 31]));

  it.each(racy)("%s fails within 100 seeds, and again with that seed", (_, number) => {
    const seed = failingSeed(number, 100) as number;
    expect(seed).toBeDefined();
    expect(races.run(number, seed).failure).toMatch(/a_test\.exs:\d+|EXIT from/);
  });

  it.each(corrected)("%s passes", (_, number) => expect(failingSeed(number, 8)).toBeUndefined());

  it.each(racy.filter(([title]) => /agent|restart|stops after/.test(title)))(
    "%s has the same run with a log of its operations, and with a restore at every step",
    (_, number) => {
      const seed = failingSeed(number, 100) as number;
      const logged = (restores: boolean) => {
        const node = new Node({ index: 0, seed, code: races.loggingCodeOf(), ...TEST_NODE });
        const operations: unknown[] = [];
        let failure: string | undefined;
        node.onEmit = (event, data) => {
          failure ??= failureIn(event, data);
          if (event === OPERATION_EVENT) operations.push(data);
        };
        node.boot(races.boot(number, seed), 0);
        while (failure === undefined && node.step()) if (restores) restoreSnapshot(node, takeSnapshot(node));
        return { failure, operations };
      };
      const plain = logged(false);
      expect([plain.failure, plain.operations.length > 3]).toEqual([races.run(number, seed).failure, true]);
      expect(logged(true)).toEqual(plain);
    },
  );
});

it.each([
  ["assert 1 == 2", "** the assertion fails", "a_test.exs:8"],
  ['raise "no"', "** raises RuntimeError", "a_test.exs:8"],
  ["receive do: (:never -> :ok)", "** times out", "a_test.exs:8"],
  ["spawn_link(fn -> exit(:no) end); Process.sleep(9)", "** exits", ""],
])("the log names unregistered processes, and ends where the test fails by %s", (code, operation, place) => {
  const suite = suiteOf(
    `${caseOf(`test "fails" do
      on_exit(fn -> :ets.new(:cleanup, []) end)
      {:ok, server} = GenServer.start(Order, 0)
      Task.await(Task.async(fn -> GenServer.call(server, :get) end))
      spawn(fn -> Process.set_label(:helper); :ets.new(:own, []) end); Process.sleep(1)
      ${code}
    end`)}
    defmodule Order do
      def init(state), do: {:ok, state}
      def handle_call(:get, _, state), do: {:reply, state, state}
    end`,
  );
  const node = new Node({ index: 0, seed: 1, code: suite.loggingCodeOf(), ...TEST_NODE });
  const logged = [];
  let failure: string | undefined;
  node.onEmit = (event, data) => {
    failure ??= failureIn(event, data);
    if (event === OPERATION_EVENT) logged.push({ ...data, process: data.process.replace(/^\S+ ?/, "") });
  };
  node.boot(suite.boot(1, 1), 0);
  while (failure === undefined && node.step());
  expect(logged.map(({ process }) => process)).toEqual(expect.arrayContaining(["Task", "Order", ":helper"]));
  expect(logged.at(-1)).toEqual({ process: "test", operation, place });
});

it("limits the pauses of one process, so that it finishes during a sleep of 1 ms", () => {
  const suite = suiteOf(
    caseOf(`test "sleeps" do
      table = :ets.new(:table, [:public])
      spawn(fn -> for key <- 1..1000, do: :ets.insert(table, {key}) end)
      Process.sleep(1)
      assert :ets.info(table, :size) == 1000
    end`),
  );
  expect(seedsTo(8).flatMap((seed) => suite.run(1, seed).failure ?? [])).toEqual([]);
});

it("fails a test that waits for ever, and says which tests depend on the seed", () => {
  const suite = suiteOf(
    caseOf(`test "waits", do: receive(do: (:never -> :ok))
      @tag timeout: :infinity
      test "has no timeout", do: Process.sleep(:infinity)
      test "halts", do: System.halt(3)
      test "computes", do: assert(Enum.sum(1..3) == 6)
      test "draws", do: :rand.uniform()
      test "sleeps", do: Process.sleep(59_000)`),
  );
  const runs = seedsTo(6).map((number) => suite.run(number, 1));
  expect(runs.slice(0, 3).map(({ failure }) => failure)).toEqual([
    expect.stringMatching(/timed out after 60000ms.*a_test\.exs:3/s),
    expect.stringContaining("deadlock"),
    expect.stringContaining("System.halt(3)"),
  ]);
  expect(runs.slice(3).map(({ failure, dependsOnSeed }) => [failure, dependsOnSeed])).toEqual([
    [undefined, false],
    [undefined, true],
    [undefined, true],
  ]);
});

it("runs the tests of a script when it ends, with ExUnit's report and exit code", () => {
  const text = `ExUnit.start()\n${caseOf('test "a", do: assert(1 + 1 == 3)\ntest "b", do: :ok')}`;
  let printed = "";
  const code = runScript(elixir.compile({ file: "a.exs", text }), {
    write: (_, bytes) => (printed += bytes),
  });
  expect(code).toBe(2);
  expect(printed).toContain(`  1) test a (ATest)
     a.exs:4
     Assertion with == failed
     code:  assert 1 + 1 == 3
     left:  2
     right: 3
     stacktrace:
       a.exs:4: (test)
`);
  expect(printed).toMatch(/\n2 tests, 1 failure\n$/);
});
