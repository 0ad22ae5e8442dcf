// @module-tag slow
// The console as hosts use it: entries are inputs, and the transcript is read from the nodes.

import { beforeAll, describe, expect, test } from "vitest";
import { readTranscript } from "#analysis/console/transcript.ts";
import type { Run } from "#analysis/run/run.ts";
import { markPlace } from "#analysis/timeline/checkpoint.ts";
import { Timeline } from "#analysis/timeline/timeline.ts";
import { openTemporaryFile } from "#api/node/temporary-file.ts";
import { runScenario } from "#api/run-scenario.ts";
import { isConsoleProcess } from "#beam/kernel/index.ts";
import { consoleRuntime, ENTRY_LENGTH_MAX } from "#beam/world/console.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { openHost } from "#testing/testkit/host-fixture.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { DiskCache } from "./checkpoint-cache/disk-cache.ts";
import { loadConsole } from "./load-console.ts";
import { RunHost } from "./run-host.ts";

const ALL = Number.POSITIVE_INFINITY;
const SCENARIO = "consensus-five";

const counter = (reply: string): string => `defmodule Counter do
  use GenServer
  def init(n), do: {:ok, n}
  def handle_call(:next, _from, n), do: {:reply, ${reply}, n + 1}
  def value, do: ${JSON.stringify(reply)}
end`;

beforeAll(loadConsole);

function started(): Run {
  const run = openRun(SCENARIO, 1);
  run.advance(500_000, ALL);
  return run;
}

const linesOf = ({ world }: Run, node = 0) => readTranscript(world.nodes, world.nodes[node]).lines;

/** What the console of the target then adds to its transcript, without the entry. */
function act(run: Run, action, forUs = 20_000): string {
  const node = Number(action.target.slice(1)) - 1;
  const known = new Set(linesOf(run, node).map(({ id }) => id));
  expect(giveInput(run.world, action)).toMatchObject({ ok: true });
  run.advance(run.world.nowUs + forUs, ALL);
  const added = linesOf(run, node).filter(({ id, kind }) => !known.has(id) && kind !== "entry");
  return added.map(({ text }) => text.trimEnd()).join("\n");
}

const enter = (run: Run, text: string, target = "n1", forUs?: number): string =>
  act(run, { kind: "console", target, text }, forUs);

test("a later ExUnit.run() runs the tests that were defined since the previous one", () => {
  const run = started();
  expect(enter(run, "ExUnit.start(autorun: false); ExUnit.run()")).toContain("0 tests, 0 failures");
  enter(run, 'defmodule SumTest do use ExUnit.Case; test "adds", do: assert(1 + 1 == 3) end');
  expect(enter(run, "ExUnit.run()")).toContain("1 test, 1 failure");
  expect(enter(run, "ExUnit.run()")).toContain("0 tests, 0 failures");
});

const statuses = (run: Run) => linesOf(run).flatMap(({ status }) => status ?? []);

describe("a console", () => {
  test("keeps variables and directives, but nothing of an entry that fails", () => {
    const run = started();
    expect(enter(run, "x = 2; alias String, as: S; import Enum, only: [sum: 1]; require Integer")).toBe(
      "Integer",
    );
    expect(enter(run, 'x = 3; alias List, as: S; raise "no"')).toBe(
      "** (RuntimeError) no\n    iex:2: (file)",
    );
    expect(enter(run, '{x, S.upcase("é"), sum([1, 2]), Integer.is_odd(x)}')).toBe('{2, "É", 3, false}');
    expect(enter(run, "|> elem(1)")).toBe('"É"');
    expect(enter(run, "send self, v(1); flush")).toBe("Integer\n:ok");
    expect(enter(run, 'IO.puts("ran")\nmissing(1)')).toMatch(
      /^\*\* \(CompileError\).*iex:7: undefined function missing\/1/,
    );
    expect(enter(run, ":fresh_atom") + enter(run, 'String.to_existing_atom("fresh" <> "_atom")')).toBe(
      ":fresh_atom:fresh_atom",
    );
  });

  test("inspects and kills TypeScript processes, here and on other nodes", () => {
    const run = started();
    const pid = run.world.nodes[0].names.get("consensus");
    expect(enter(run, `pid(0, ${pid.serial}, 0) == Process.whereis(:consensus)`)).toBe("true");
    expect(enter(run, "Supervisor.which_children(:root)")).toContain(`#PID<0.${pid.serial}.0>, :worker`);
    expect(enter(run, "{is_map(:sys.get_state(:consensus)), :root in Process.registered()}")).toBe(
      "{true, true}",
    );
    enter(run, "Process.exit(Process.whereis(:consensus), :kill)");
    expect(run.world.nodes[0].names.get("consensus").serial).toBeGreaterThan(pid.serial);
    expect(enter(run, ":rpc.call(hd(Node.list()), IO, :inspect, [1])", "n1", 200_000)).toBe("1\n1");
  });

  test("gives each node its own modules, and running servers the newest", () => {
    const run = started();
    for (const node of ["n1", "n2"])
      enter(run, `${counter(`:${node}`)}\nGenServer.start(Counter, 0, name: :c)`, node);
    const both = "for node <- [:n1, :n2, :n1], do: GenServer.call({:c, node}, :next)";
    expect(enter(run, both, "n3", 300_000)).toBe("[:n1, :n2, :n1]");
    expect(enter(run, "Counter.value()", "n3")).toContain("UndefinedFunctionError");
    expect(enter(run, counter("n"))).toContain("warning: redefining module Counter");
    expect(enter(run, both, "n3", 300_000)).toBe("[2, :n2, 3]");
    expect(run.checks.firstViolation).toBeUndefined();
  });

  test("takes what is tried out for no orphan, and nests modules beside variables", () => {
    const run = openRun("supervision-basics", 1);
    enter(run, "{:ok, agent} = Agent.start(fn -> 1 end); Application.started_applications()", "n1", 500_000);
    enter(run, "defmodule A do defmodule B do def b, do: 2 end end");
    expect(enter(run, "dbg(A.B.b() + Agent.get(agent, & &1))")).toContain("Agent.get(agent, & &1) #=> 3");
    expect(run.world.scenario.checkers.map(({ id }) => id)).toContain("no_orphan");
    expect(run.checks.firstViolation).toBeUndefined();
  });

  test("queues entries behind one that waits, until it is interrupted", () => {
    const run = started();
    enter(run, "x = 1");
    expect(enter(run, "receive do: (:never -> x)") + enter(run, "x + 1")).toBe("");
    expect(statuses(run)).toEqual(["done", "running", "queued"]);
    expect(act(run, { kind: "interrupt_console", target: "n1" })).toBe("** (EXIT) interrupted\n2");
    enter(run, "f = fn f -> send(self(), 1); receive do: (1 -> f.(f)) end; f.(f)", "n1", 50);
    expect(act(run, { kind: "interrupt_console", target: "n1" })).toBe("** (EXIT) interrupted");
  });

  test("stops an endless loop with its line", () => {
    const run = started();
    enter(run, "x = 1");
    const loop = "defmodule Loop do\n  def run, do: run()\nend\nLoop.run()";
    expect(enter(run, loop, "n1", 1_000_000)).toMatch(
      /^\*\* \(EXIT\) .*endless loop.*\n +iex:3: Loop.run\/0$/,
    );
    expect(enter(run, "x")).toBe("1");
  });

  test("starts afresh after an exit signal or a restart, and says so", () => {
    const run = started();
    enter(run, `x = 1; ${counter("n")}`);
    expect(enter(run, "Process.exit(self(), :kill)")).toMatch(
      /exited with reason: killed\nThis is a new console/,
    );
    expect(enter(run, "{binding(), Counter.value()}")).toBe('{[], "n"}');
    enter(run, "Process.sleep(:infinity)");
    act(run, { kind: "crash_node", target: "n1" });
    expect(giveInput(run.world, { kind: "console", target: "n1", text: "1" }).error).toContain("n1 is down");
    act(run, { kind: "restart_node", target: "n1" });
    expect(enter(run, "Code.loaded?(Counter)")).toMatch(/^n1 has restarted.*\nfalse$/);
    expect(statuses(run)).toEqual(["done", "done", "done", "lost", "done"]);
  });

  test("completes modules, functions, variables and registered names", () => {
    const run = started();
    const complete = (text: string) => consoleRuntime().complete(run.world.nodes[0], text);
    expect(complete("x = Enum.map_j")).toEqual({ prefix: "map_j", choices: ["map_join"] });
    enter(run, `flumph = 1; ${counter("n")}; alias Counter, as: Cow`);
    expect(
      ["flu", "Cou", "Cow.v", "f(:cons", "Task.Superviso", ":elixir_", "map.flu"].map(
        (text) => complete(text).choices,
      ),
    ).toEqual([["flumph", "flush"], ["Counter"], ["value"], [":consensus"], ["Supervisor"], [], []]);
  });
});

describe("a run with entries", () => {
  test("is the same when it is restored at every step, although a module changes under a waiting process", () => {
    const run = started();
    enter(run, counter("n"));
    enter(
      run,
      "spawn(fn -> first = Counter.value(); Process.sleep(30); IO.inspect({first, Counter.value()}) end)",
    );
    expect(enter(run, counter("-n"))).toContain('{"n", "-n"}');
    const again = openRun(SCENARIO, 1, { inputs: run.world.givenInputs() });
    again.advance(500_000, ALL);
    while (again.world.nextTimeUs() <= run.world.nowUs && again.step()) again.restore(again.capture());
    expect([again.world.hash(), linesOf(again)]).toEqual([run.world.hash(), linesOf(run)]);
  });

  test("continues from disk, where its processes still belong to the console", () => {
    const run = started();
    enter(run, counter("n"));
    enter(
      run,
      "{:ok, pid} = GenServer.start(Counter, 7, name: :counter); next = fn -> GenServer.call(pid, :next) end",
    );
    const { branch } = new Timeline({ run });
    const cache = new DiskCache({ open: openTemporaryFile, clock: () => 0 });
    expect(cache.isDue(branch, 0) && cache.add(branch, markPlace(run, 0))).toBe(true);
    const first = [enter(run, "{next.(), next.()}"), run.world.hash()];
    run.restore(branch.stored[0].load().capture);
    cache.close();
    expect(isConsoleProcess(run.world.nodes[0].names.get("counter"))).toBe(true);
    expect([enter(run, "{next.(), next.()}"), run.world.hash()]).toEqual(["{7, 8}", first[1]]);
  });

  test("forgets its entries and modules when it is rewound", () => {
    const run = started();
    const before = run.capture();
    enter(run, counter("n"));
    run.restore(before);
    expect([linesOf(run), enter(run, "Code.loaded?(Counter)")]).toEqual([[], "false"]);
  });

  test("comes from the page or from a plan alike", async () => {
    const page = openHost((options) => new RunHost(options));
    await page.host.open({ scenario: SCENARIO, seed: 1, inputs: [], seekUs: 0, playing: true, speed: 1 });
    const entry = (text) => page.host.act({ kind: "console", target: "n2", text });
    expect((await entry("1".repeat(ENTRY_LENGTH_MAX + 1))).error).toContain("may have 20000 characters");
    expect((await entry(1)).error).toContain("Elixir text");
    const { atUs } = (await entry('IO.puts("# one")\n2')).value;
    page.pass(100);
    const { untilUs, hash } = (await page.host.journal()).value;
    const faults = `at ${atUs} us: evaluate "IO.puts(\\"# one\\")\\n2" on n2`;
    expect((await runScenario(SCENARIO, { seed: 1, until: `${untilUs}us`, faults })).hash).toBe(hash);
  });
});
