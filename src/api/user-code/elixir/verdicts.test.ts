// @module-tag slow
/** The verdict of one run of an application: failing calls, crashes that no fault caused, and children without a local process. */

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { replaySeed } from "#analysis/campaign/seed-run.ts";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { scenarioOfElixir } from "./load-elixir.ts";

const fixture = (name: string): string =>
  readFileSync(`src/api/user-code/elixir/fixtures/${name}.ex`, "utf8");

async function optionsOf(text: string) {
  const scenario = await scenarioOfElixir({ fileName: "app.ex", text });
  const parameters = { nodes: scenario.nodes };
  return { scenario, parameters, seed: 1, resources: {}, defects: [] };
}

/** The second half runs twice, with a rewind in between, and must end alike. */
async function verdictOf(text: string, plan = "") {
  const run = new Run({ ...(await optionsOf(text)), inputs: plan === "" ? [] : scriptOf(plan) });
  run.advance(6_500_000, Infinity);
  const middle = run.capture();
  run.advance(13_000_000, Infinity);
  const [state] = run.checks.states();
  run.restore(middle);
  run.advance(13_000_000, Infinity);
  expect(run.checks.states()[0]).toEqual(state);
  return { violation: state.violation?.text, warning: state.warning, isUp: run.world.nodes[0].up };
}

async function campaignCheckerOf(text: string, plan: string) {
  const phases = { faultsUs: 3_000_000, healthyUs: 4_000_000, meanGapUs: 250_000 };
  return replaySeed({ ...(await optionsOf(text)), ...phases }, scriptOf(plan)).violation?.checker;
}

const KILL = "at 1 s: kill n1:Store";

it.each([
  ["stale-pid", KILL, /^on n1, the workload keeps failing in a healthy cluster: .*no process/],
  ["missing-reply", "", /keeps failing.*GenServer.call\(Queue.*time out/],
  ["linked-task", "", /keeps failing.*ArithmeticError.*app.ex:\d+/],
])("the workload of %s fails the run", async (name, plan, expected) => {
  expect((await verdictOf(fixture(`buggy/${name}`), plan)).violation).toMatch(expected);
});

it.each([
  ["rest-for-one", KILL],
  ["reconnect", KILL],
  ["remote-calls", "at 1 s: cut off n2 for 8 s"],
])("the calls of %s may fail for a while", async (name, plan) => {
  expect((await verdictOf(fixture(`correct/${name}`), plan)).violation).toBeUndefined();
});

it("names the crashes that no fault caused, but none during a fault or through a link", async () => {
  const text = fixture("buggy/unexpected-message");
  expect((await verdictOf(text)).warning).toEqual({
    summary: "4 crashes that no fault caused",
    details: [
      expect.stringMatching(
        /^Session crashed 4 times, first on n1 at 6.* s: .*FunctionClauseError.*app.ex:7$/,
      ),
    ],
  });
  expect((await verdictOf(text, "at 1 s: cut n1-n2")).warning).toBeUndefined();
  expect((await verdictOf(fixture("buggy/linked-task"))).warning.details).toHaveLength(1);
});

it("a killed Registry stops its parent", async () => {
  expect(await verdictOf(fixture("correct/rooms"), "at 1 s: kill n1:Names")).toEqual({ isUp: false });
});

const sharedChild = (onTaken: string): string => `defmodule Sim do
  use MABEAM.Simulation, nodes: 2
  def children, do: [%{id: :one, start: {Sim, :start, []}}]
  def start do
    if node() == :n2, do: Process.sleep(100)
    case Agent.start_link(fn -> Process.register(self(), Store) end, name: {:global, :one}) do
      {:error, {:already_started, pid}} -> ${onTaken}
      started -> started
    end
  end
end`;

it.each([
  [":ignore", undefined],
  ["Process.link(pid) && {:ok, pid}", undefined],
  ["{:ok, pid}", "converges_children"],
])("a campaign judges a child that answers :already_started with %s", async (onTaken, expected) => {
  expect(await campaignCheckerOf(sharedChild(onTaken), KILL)).toBe(expected);
});

it("a campaign waits for a slow restart, but not for one that hangs", async () => {
  const [slow, plan] = [fixture("correct/slow-start"), "at 2900 ms: kill n1:Database"];
  expect(await campaignCheckerOf(slow, plan)).toBeUndefined();
  const hanging = slow
    .replace("Process.sleep(1500)", "if Process.whereis(:workload), do: Process.sleep(:infinity)")
    .replace("GenServer.call(Database, :query)", "");
  expect(await campaignCheckerOf(hanging, plan)).toBe("converges_children");
});

it("a campaign waits for calls that time out after its healthy phase", async () => {
  expect(await campaignCheckerOf(fixture("buggy/missing-reply"), "at 1 s: kill n1:Queue")).toBe(
    "application_runs",
  );
});

const simulation = (body: string): string => `defmodule Sim do
  use MABEAM.Simulation, nodes: 2
  def children, do: [Supervisor.child_spec({Task, fn -> :ok end}, restart: :transient)]
  def workload do
    ${body}
  end
end`;

it("calls that fail on one node only fail the run, and a child that finishes is no crash", async () => {
  const { violation, warning } = await verdictOf(
    simulation("if node() == :n2, do: GenServer.call(Absent, 1)"),
  );
  expect(violation).toMatch(/^on n2, the workload keeps failing/);
  expect(warning?.details.join() ?? "").not.toContain("Task");
});

it("crashes at the same moment do not count the processes that follow them", async () => {
  const text = simulation(`for n <- 1..3 do
      spawn(fn -> spawn_link(fn -> Process.sleep(100); raise "no #{n}" end); Process.sleep(:infinity) end)
    end`);
  expect((await verdictOf(text)).warning.summary).toBe("6 crashes that no fault caused");
});
