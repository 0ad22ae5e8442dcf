/** Checkers excuse what the console has started or changed, and nothing else. */

import { describe, expect, it } from "vitest";
import { defineScenario } from "#api/define-scenario.ts";
import { defineServer, namedServer, noreply, started } from "#beam/otp/index.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { loadElixir } from "../index.ts";
import { CALLS_MAX } from "../runtime/execution.ts";
import { createElixirCode } from "../runtime/processes.ts";
import { Session } from "./testkit/session.ts";

/** At 1 s the owner starts a server without a supervisor. */
const { program } = (await loadElixir()).compile({
  file: "owner.ex",
  text: `defmodule Owner do
    use GenServer
    def start_link, do: GenServer.start_link(Owner, nil, name: :owner)
    def init(_) do
      :ets.new(:shared, [:public, :named_table])
      {:ok, Process.send_after(self(), :leak, 1000)}
    end
    def handle_info(:leak, _), do: {:noreply, Agent.start(fn -> 0 end, name: :leaked)}
  end`,
});

const store = defineServer("store", {
  init: () => started(0),
  handleInfo: (_ctx, message) => noreply(message),
});

function open(checkers = []): Session {
  const children = [
    namedServer("store"),
    { id: "rex", start: ["elixir", "start_link", []] },
    { id: "owner", start: ["Elixir.Owner", "start_link", []] },
  ];
  const modules = [store, createElixirCode({ program, callsMax: CALLS_MAX }).get("elixir")];
  // Turns cost no time, because `no_orphan` passes over a process that is busy.
  const scenario = {
    ...defineScenario({ id: "owner", nodes: 2, modules, children, checkers }),
    handlerCostUs: 0,
  };
  return new Session("objective", undefined, { scenario, parameters: {} }).wait(10);
}

describe("no_orphan", () => {
  it.each([
    "Agent.start(fn -> 1 end)",
    "Task.await(Task.async(fn -> Agent.start(fn -> 1 end) end))",
    ":rpc.call(:n2, Agent, :start, [fn -> 1 end])",
  ])("excuses the server of %s, and still finds the scenario's, also after a rewind", (entry) => {
    const session = open();
    const { run } = session;
    expect(session.type(entry)).toMatch(/^\{:ok, #PID/);
    const before = run.capture();
    for (const _pass of [1, 2]) {
      expect(session.wait(500).run.checks.firstViolation).toBeUndefined();
      expect(session.wait(600).run.checks.firstViolation).toMatchObject({
        checker: "no_orphan",
        text: expect.stringContaining(String(run.world.nodes[0].names.get("leaked"))),
      });
      run.restore(before);
    }
  });
});

describe("a checker that throws", () => {
  const look = ({ nowUs }) => {
    if (nowUs >= 1_000_000) throw new Error("cannot read");
  };
  const throwing = { id: "throwing", title: "", source: "", create: () => watch({ memory: [], look }) };

  it.each([
    "x = :new_atom; Process.put(:key, x); IO.puts(x)",
    "{:sys.get_state({:store, :n2}), Supervisor.which_children(:root), :ets.tab2list(:shared)}",
    "Process.exit(Process.whereis(:store), :kill)",
    "{:ok, agent} = Agent.start(fn -> :ets.new(:own, []) end); Agent.get(agent, &:ets.insert(&1, {1}))",
    "Process.send_after(self(), :later, 5); :rpc.call(:n2, Kernel, :node, [])",
  ])("stops the run after %s", (entry) => {
    const session = open([throwing]);
    expect(session.type(entry)).not.toContain("**");
    expect(() => session.wait(1_100)).toThrow("cannot read");
  });

  it.each([
    ":sys.replace_state(:store, fn _ -> nil end)",
    "send({:store, :n2}, :odd)",
    "Process.send_after(:store, :odd, 5)",
    "Process.exit(Process.whereis(:store), %{odd: 1})",
    "Process.unregister(:store)",
    ":ets.insert(:shared, {:odd})",
    "Agent.start(fn -> :odd end, name: :mine)",
  ])("is incomplete after %s, but not once that is rewound", (entry) => {
    const session = open([throwing]);
    const { run } = session;
    session.type("1");
    const before = run.capture();
    expect(session.type(entry)).not.toContain("**");
    const after = session.wait(50).run.capture();
    run.restore(before);
    run.restore(after);
    expect(session.wait(1_100).run.checks.states()[0]).toMatchObject({ id: "throwing", isIncomplete: true });
    run.restore(before);
    expect(() => session.wait(1_100)).toThrow("cannot read");
  });
});
