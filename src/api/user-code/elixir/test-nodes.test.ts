// @module-tag slow
/** ExUnit tests that start nodes: what real nodes do, rewinding, and the limits. */

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { World } from "#beam/world/world.ts";
import { DEADLOCK, loadElixir, TEST_EVENTS } from "#elixir/index.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { compileTests, testScenario } from "./test-scenario.ts";

const elixir = await loadElixir();
const suiteOf = (text: string) => compileTests(elixir, [{ file: "a_test.exs", text }]);
const oneTest = (body: string) =>
  suiteOf(
    `defmodule ATest do\nuse ExUnit.Case\n@tag timeout: :infinity\ntest "a" do\nNode.start(:main)\n${body}\nend\nend`,
  );
const recorded = suiteOf(readFileSync("src/elixir/ex-unit/fixtures/nodes_test.exs", "utf8"));

function runAll(suite, parameters) {
  const scenario = testScenario(suite, "a_test.exs");
  const options = { scenario, seed: 1, parameters, resources: {} };
  const run = new Run(options);
  const passedUs: number[] = [];
  run.onDomainEvent = ({ name, atUs }) => name === TEST_EVENTS.passed && passedUs.push(atUs);
  while (!run.stopped && run.world.step());
  return { options, world: run.world, passedUs, violation: run.checks.firstViolation?.text };
}

it.each(testSeeds([1, 2, 3], 20))("what passes on real nodes passes under seed %i", (seed) => {
  const runs = recorded.tests.map((_, index) => recorded.run(index + 1, seed));
  expect(runs.flatMap(({ failure, unsupported }) => failure ?? unsupported)).toEqual([]);
  expect(runs.map(({ peers }) => peers)).toEqual([1, 2, 1, 1, 2, 1, 1, 2, 2, 5]);
});

it("a peer lacks the code of test files as a real one does", () => {
  const suite = suiteOf(readFileSync("src/elixir/ex-unit/fixtures/peer-code_test.exs", "utf8"));
  const runs = suite.tests.map((_, index) => suite.run(index + 1, 1));
  expect(runs.map(({ failure, unsupported }) => failure ?? unsupported)).toEqual([[], [], [], []]);
  const closure = oneTest("assert :erpc.call(elem(:peer.start_link(), 2), fn -> 1 end) == 1");
  expect(runAll(closure, {}).violation).toMatch(/undef/i);
});

it("a killed Registry stops its parent under some schedules", () => {
  const suite = oneTest(`Process.flag(:trap_exit, true)
    {:ok, top} = Supervisor.start_link([{Registry, keys: :unique, name: Rooms}], strategy: :one_for_one)
    Process.exit(Process.whereis(Rooms), :kill)
    refute_receive {:EXIT, ^top, :shutdown}, 200`);
  const survived = [1, 2, 3, 4, 5, 6, 7, 8].map((seed) => suite.run(1, seed).failure === undefined);
  expect(new Set(survived)).toEqual(new Set([true, false]));
});

it("a run does not depend on unused nodes, and rewinds across every start and change of name", () => {
  const { options, world, passedUs, violation } = runAll(recorded, { peers: 5 });
  expect([violation, passedUs.length]).toEqual([undefined, recorded.tests.length]);
  expect(runAll(recorded, {}).passedUs).toEqual(passedUs);
  const rewound = new World(options);
  do {
    const snapshot = rewound.snapshot();
    rewound.runUntil(Infinity, 40);
    rewound.restore(snapshot);
  } while (rewound.runUntil(Infinity, 23) > 0);
  expect(rewound.hash()).toBe(world.hash());
});

it.each([
  [":peer.start_link(); :peer.start_link()", { peers: 1 }, "the parameter peers"],
  [":peer.start_link(); receive do: (:never -> :ok)", {}, DEADLOCK.trim()],
  [':os.cmd(~c"epmd -kill")', {}, ":os.cmd/1 is not supported"],
])("%s fails with %j", (body, parameters, text) => {
  expect(runAll(oneTest(body), parameters).violation).toContain(text);
});

it.each([
  ["a node without a name", "Node.stop(); :peer.start_link()"],
  [
    "connections that :global has dropped",
    `[a, b] = for _ <- 1..2, do: elem(:peer.start_link(), 2)
    Process.sleep(100); :rpc.call(a, Node, :disconnect, [b]); Process.sleep(100)
    assert Node.list() == [a, b]`,
  ],
])("a failure through %s names the flag that prevents it", (_cause, body) => {
  const suite = oneTest(body);
  const [, erl] = /--erl "(.*)"/.exec(suite.run(1, 1).failure);
  expect(runAll(suite, { erl }).passedUs).toHaveLength(1);
});
