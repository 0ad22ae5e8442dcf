// @module-tag slow

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { runSeed } from "#analysis/campaign/seed-run.ts";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { scenarioOfElixir } from "./load-elixir.ts";
import { playTeam } from "./testkit/play-team.ts";

const application = (functions: string): string => `defmodule Db do
  use Agent
  def start_link(_), do: Agent.start_link(fn -> :up end, name: Db)
  def set(status), do: (IO.puts("#{node()} #{status}"); Agent.update(Db, fn _ -> status end))
end
defmodule Sim do
  use MABEAM.Simulation, nodes: 2
  def children, do: [Db]
  ${functions}
end`;
const DB_DOWN = "def fault_db_down, do: Db.set(:down)\n  def cure_db_down, do: Db.set(:up)";

async function play(text: string, plan: string, seconds = 6) {
  const played = await playTeam(text, { plan });
  played.run.advance(seconds * 1e6, Number.POSITIVE_INFINITY);
  const spans = played.run.faults.map(({ label, fromUs, toUs }) => [
    label,
    Math.round(fromUs / 1e6),
    toUs && Math.round(toUs / 1e6),
  ]);
  return { ...played, spans, statuses: outcomesOf(played.run).map(({ status }) => status) };
}

it("a fault and its cure run on every node, and are one fault of the record", async () => {
  const { output, spans, run } = await play(application(DB_DOWN), "at 1 s: fault db_down for 2 s");
  expect(output).toEqual(["n1 down", "n2 down", "n1 up", "n2 up"]);
  expect(spans).toEqual([["db down", 1, 3]]);
  expect(run.faults[0]).toMatchObject({ began: "Db down", cure: { title: "End: db down" } });
});

it("a node that starts during the fault gets it, and one that is down at the cure does not", async () => {
  const plan = `at 1 s: crash n1 for 1 s
    at 1.5 s: fault db_down for 3 s
    at 3 s: crash n2 for 2 s`;
  const { output } = await play(application(DB_DOWN), plan);
  expect(output).toEqual(["n2 down", "n1 down", "n1 up"]);
});

it.each([
  [["n1"], ["n1 down"]],
  [
    ["n1", "n2"],
    ["n1 down", "n2 down"],
  ],
])("a lasting fault outlasts a restart of %j, until its cure", async (crashed, again) => {
  const plan = ["at 1 s: fault db_down for 3 s", ...crashed.map((node) => `at 2 s: crash ${node} for 1 s`)];
  const { output, spans } = await play(application(DB_DOWN), plan.join("\n"));
  expect(output).toEqual(["n1 down", "n2 down", ...again, "n1 up", "n2 up"]);
  expect(spans[0]).toEqual(["db down", 1, 4]);
});

it.each([
  ["fault db_down for 1 s", DB_DOWN, ["n1 down", "n2 down", "n1 up", "n2 up"], ["done", "done"]],
  ["fault hit", "def fault_hit, do: Db.set(:hit)", ["n1 hit", "n2 hit"], ["done"]],
])("%s at 0 s waits for the application", async (action, functions, printed, ended) => {
  const slow = `${functions}\n  def slow, do: (Process.sleep(if node() == :n1, do: 50, else: 300); :ignore)`;
  const text = application(slow).replace("[Db]", "[%{id: :slow, start: {Sim, :slow, []}}, Db]");
  const { output, statuses } = await play(text, `at 0 s: ${action}`, 2);
  expect([output, statuses]).toEqual([printed, ended]);
});

it.each([
  ["alone", ""],
  ["on the platform", "def request, do: :ok\n def platform_feature, do: [per_second: 5, within_ms: 100]"],
])("actions on a process at 0 s wait for an application that runs %s, in their order", async (_, more) => {
  const text = application(`def slow, do: (Process.sleep(300); :ignore)\n${more}`).replace(
    "[Db]",
    "[Db, %{id: :slow, start: {Sim, :slow, []}}]",
  );
  const plan = "at 0 s: kill n1:Db\nat 0 s: suspend n2:Db for 102 ms\nat 0 s: kill n2:Sim";
  const { run, violation } = await play(text, plan, 1);
  const outcomes = outcomesOf(run).toSorted((a, b) => a.number - b.number);
  expect(outcomes.map(({ status }) => status)).toEqual(["done", "done", "skipped", "done"]);
  expect([outcomes.every(({ atUs }) => atUs > 300_000), violation()]).toEqual([true, undefined]);
});

const HOLDERS = `defmodule Db do
  use GenServer
  def start_link(_), do: GenServer.start_link(Db, nil, name: Db)
  def init(_), do: (:ets.new(:flags, [:public, :named_table]); {:ok, 0})
  def handle_call(:get, _, delay), do: {:reply, delay + :ets.info(:flags, :size), delay}
  def handle_cast({:add, more}, delay), do: {:noreply, delay + more}
end
defmodule Front do
  use GenServer
  def start_link(_), do: GenServer.start_link(Front, nil, name: Front)
  def init(_), do: {:ok, nil}
  def handle_cast(message, state), do: (GenServer.cast(Db, message); {:noreply, state})
end
defmodule Poller do
  use GenServer
  def start_link(_), do: GenServer.start_link(Poller, nil, name: Poller)
  def init(_), do: {:ok, nil, 5}
  def handle_info(:timeout, state), do: {:noreply, state, 5}
end
defmodule Busy do
  use GenServer
  def start_link(_), do: GenServer.start_link(Busy, nil, name: Busy)
  def init(_), do: (:ets.new(:counts, [:public, :named_table]); :timer.send_interval(1, :tick); {:ok, 0})
  def handle_info(:tick, n), do: (:ets.insert(:counts, {:n, n}); Process.put(:n, n); {:noreply, n + 1})
  def handle_call(:get, _, n), do: {:reply, n, n}
  def handle_cast(message, n), do: (GenServer.cast(Db, message); {:noreply, n})
end
defmodule Sim do
  use MABEAM.Simulation, nodes: 1
  def children, do: [Db, Front, Poller, Busy]
  def fault_asking, do: (GenServer.call(Busy, :get); Process.sleep(5); GenServer.cast(Busy, {:add, 1}))
  def cure_asking, do: GenServer.cast(Db, {:add, -1})
  def fault_task, do: Task.await(Task.async(fn -> Process.sleep(30); GenServer.cast(Db, {:add, 1}) end))
  def cure_task, do: GenServer.cast(Db, {:add, -1})
  def workload, do: (Process.sleep(1000); IO.puts(GenServer.call(Db, :get)); workload())
  def fault_cast, do: GenServer.cast(Db, {:add, 1})
  def cure_cast, do: GenServer.cast(Db, {:add, -1})
  def fault_forwarded, do: GenServer.cast(Front, {:add, 1})
  def cure_forwarded, do: GenServer.cast(Front, {:add, -1})
  def fault_table, do: :ets.insert(:flags, {:down})
  def cure_table, do: :ets.delete(:flags, :down)
  def fault_blocking, do: (GenServer.cast(Db, {:add, 1}); Process.sleep(:infinity))
  def cure_blocking, do: GenServer.cast(Db, {:add, -1})
end`;

it.each([
  ["cast", "Db"],
  ["forwarded", "Db"],
  ["table", "Db"],
  ["blocking", "Db"],
  ["cast", "Front"],
  ["forwarded", "Front"],
  ["blocking", "Poller"],
  ["cast", "Busy"],
  ["blocking", "Busy"],
  ["asking", "Busy"],
  ["asking", "Db"],
  ["task", "Db"],
])("the fault %s is in effect exactly once until its cure, if %s is killed twice", async (fault, victim) => {
  const plan = `at 0.5 s: fault ${fault} for 3 s\nat 1.5 s: kill n1:${victim}\nat 2.5 s: kill n1:${victim}`;
  const { output, violation } = await play(HOLDERS, plan, 4.5);
  expect([output, violation()]).toEqual([["1", "1", "1", "0"], undefined]);
});

it("a server that a fault has suspended is suspended again after its restart", async () => {
  const text = application(`def fault_hang, do: (IO.puts(node()); :sys.suspend(Db))
    def cure_hang, do: :sys.resume(Db)`);
  expect((await play(text, "at 1 s: fault hang\nat 2 s: kill n2:Db", 3)).output).toEqual(["n1", "n2", "n2"]);
});

it.each([
  "Agent.update(Db, fn state -> Process.put(:down, true); state end)",
  "Agent.cast(Db, fn _ -> Process.sleep(:infinity) end)",
  "Agent.update(Db, fn _ -> :down end); Agent.get(Db, & &1)",
  "Process.sleep(50); Agent.update(Db, fn _ -> :down end)",
])("the server of “%s” holds the fault, also after a rewind", async (code) => {
  const text = application(`def fault_it, do: (IO.puts(node()); ${code})\n def cure_it, do: :ok`);
  const { run, output } = await play(text, "at 1 s: fault it\nat 2 s: kill n2:Db", 1.0005);
  const during = run.capture();
  run.advance(3e6, Infinity);
  run.restore(during);
  run.advance(3e6, Infinity);
  expect(output).toEqual(["n1", "n2", "n2", "n2"]);
});

it("a lasting fault that kills a process is not called again for that restart", async () => {
  const text = application(`def fault_kill, do: (Db.set(:hit); Process.exit(Process.whereis(Db), :kill))
    def cure_kill, do: :ok`);
  expect((await play(text, "at 1 s: fault kill for 2 s")).output).toEqual(["n1 hit", "n2 hit"]);
});

it("a fault without a cure is over at once, and a cure without a fault is named with its line", async () => {
  const text = application("def fault_crash, do: Db.set(:hit)\n  def cure_flood, do: :ok");
  const { output, spans, run } = await play(text, "at 1 s: fault crash");
  expect(output).toEqual(["n1 hit", "n2 hit"]);
  expect(spans).toEqual([["crash", 1, 1]]);
  expect(run.world.scenario.loadNotes).toEqual([
    "team.ex:10: cure_flood/0 is never called, because there is no fault_flood/0",
  ]);
  await expect(play(text, "at 1 s: fault crash for 1 s")).rejects.toThrow("has no duration");
});

it("a function that blocks runs until the cure", async () => {
  const text = application(`def fault_flood, do: (Db.set(:hit); Process.sleep(700); fault_flood())
    def cure_flood, do: :ok`);
  const { output, spans } = await play(text, "at 1 s: fault flood for 1 s");
  expect(output).toHaveLength(4);
  expect(spans).toEqual([["flood", 1, 2]]);
});

it("a function that raises breaks the invariant, unless another fault came first", async () => {
  const text = application('def fault_bad, do: raise("oops")\n  def cure_bad, do: :ok');
  expect((await play(text, "at 1 s: fault bad")).violation()).toMatch(
    /^application_runs: on n1, fault_bad\/0 failed: .*oops.*team\.ex:9/s,
  );
  const excused = await play(text, "at 1 s: kill n1:Db\nat 2 s: fault bad for 1 s");
  expect([excused.violation(), excused.statuses]).toEqual([undefined, ["done", "refused", "skipped"]]);
});

it("functions that the file uses for something else are no actions, and a built-in name stays", async () => {
  const text = application(`def fault_rate, do: 0.1
    def cure_time, do: 5
    def fault_tolerant?, do: true
    def workload, do: IO.puts(fault_rate() * __MODULE__.cure_time())
    def fault_registry, do: :ok
    def cure_registry, do: :ok`);
  const { actions = [], loadNotes } = await scenarioOfElixir({ fileName: "app.ex", text });
  expect(actions.map(({ kind }) => kind)).toEqual(["fault_registry", "cure_fault_registry"]);
  expect(loadNotes).toEqual([]);
});

it("a fault that the file injects by itself stays the file's own, with its cure", async () => {
  const text = application(`${DB_DOWN}
    def fault_rate, do: 0.1
    def fault_total, do: 2 * fault_rate()
    def fault_share, do: 0.5
    defp fault_delay(ms), do: round(ms * fault_share())
    def fault_leak, do: :ok
    def cure_leak, do: :ok
    def workload, do: (fault_db_down(); Process.sleep(fault_delay(100)); cure_db_down(); fault_total(); fault_leak())`);
  const { run, output } = await play(text, "", 1);
  expect(output).toEqual(["n1 down", "n2 down", "n1 up", "n2 up"]);
  expect(run.world.scenario.actions).toBeUndefined();
  expect(run.world.scenario.loadNotes).toEqual([
    expect.stringMatching(/^team.ex:16: cure_leak\/0 is never called, because your code calls fault_leak/),
  ]);
});

it("a campaign draws the fault, and cures it before it judges liveness", async () => {
  const text = application(`${DB_DOWN}
    def invariant_recovers, do: not healthy_for?(500) or Enum.all?(states(Db), &(elem(&1, 1) == :up))
    def workload, do: :ok`);
  const scenario = await scenarioOfElixir({ fileName: "app.ex", text });
  const setup = { scenario, parameters: { nodes: 2 }, resources: {}, defects: [] };
  const times = { faultsUs: 3e6, healthyUs: 3e6, meanGapUs: 300_000 };
  const outcomes = [1, 2, 3, 4, 5, 6].map((seed) => runSeed({ ...setup, ...times, seed }));
  expect(outcomes.flatMap(({ violation }) => violation ?? [])).toEqual([]);
  expect(outcomes.flatMap(({ faults }) => faults.map(({ action }) => action.kind))).toContain(
    "fault_db_down",
  );
});

it("the job queue's fault works on the platform", async () => {
  const text = readFileSync("examples/job-queue.ex", "utf8");
  const { spans, violation } = await play(text, "at 1 s: fault mail_provider_down for 1 s", 3);
  expect([spans, violation()]).toEqual([[["mail provider down", 1, 2]], undefined]);
});
