// @module-tag slow
/** A console can read every TypeScript process and send it anything, without stopping the run. */

import { expect, it } from "vitest";
import { readTranscript } from "#analysis/console/transcript.ts";
import { defineScenario } from "#api/define-scenario.ts";
import { defineServer, namedServer, reply, started } from "#beam/otp/index.ts";
import { Session, SMALL } from "./testkit/session.ts";
import { DEFINE_STRANGE, READ_STATES } from "./testkit/sweeps.ts";

const ODD = { weights: Float32Array.of(1, 0.5), gap: [undefined], loss: Number.NaN, row: { $list: [1] } };

const odd = defineServer("odd", {
  init: () => started(ODD),
  handleCall: (_ctx, request, _from, state) => reply(request === "get" ? state : request.toFixed(), state),
});
const scenario = defineScenario({ id: "odd", modules: [odd], children: [namedServer("odd")] });

it.each([
  ["platform", { ...SMALL, nodes: 1 }, 30],
  ["partition-3-2", undefined, 10],
  ["objective", undefined, 2],
])("reads the state of every server in %s", (id, parameters, serversMin) => {
  const [count, unequal] = new Session(id, parameters).wait(700).type(READ_STATES).match(/\d+/g).map(Number);
  expect(count).toBeGreaterThanOrEqual(serversMin);
  expect(unequal).toBe(0);
});

it("shows what Elixir has no value for, and crashes a server that throws", () => {
  const session = new Session("objective", undefined, { scenario, parameters: {} }).wait(1);
  expect(session.type(":sys.get_state(:odd)")).toBe(
    "%{gap: {nil}, loss: :nan, row: [1], weights: [1.0, 0.5]}",
  );
  expect(session.type("GenServer.call(:odd, :get)")).toMatch(/loss: :nan.*weights: \[1.0, 0.5\]/);
  expect(session.type('GenServer.call(:odd, "text")')).toContain("(EXIT) {:badarg");
  expect(session.wait(10).type("GenServer.call(:odd, 7)")).toBe(':"7"');
});

const CRASH = 'try do GenServer.call(:odd, "text") catch :exit, {reason, _} -> reason end';
const WATCHER = `defmodule Watcher do
  def init(owner), do: {:ok, {owner, Process.monitor(:odd)}}
  def handle_info({:DOWN, _, _, _, reason}, {owner, _} = state), do: send(owner, reason) && {:noreply, state}
end; GenServer.start(Watcher, self())`;

it.each([
  ["a call", CRASH],
  [
    "a monitor",
    `Process.monitor(:odd); ${CRASH}; receive do: ({:DOWN, _, _, _, {_, []} = reason} -> reason)`,
  ],
  [
    "a mailbox",
    `Process.flag(:trap_exit, true); Process.link(Process.whereis(:odd)); ${CRASH}; Process.sleep(1)
     {:messages, [{:EXIT, _, reason}]} = Process.info(self(), :messages); reason`,
  ],
  ["handle_info", `${WATCHER}; ${CRASH}; receive do: (reason -> reason)`],
])("gives the error of a TypeScript server an empty stack trace in %s", (_where, entry) => {
  const session = new Session("objective", undefined, { scenario, parameters: {} }).wait(1);
  expect(session.type(entry)).toBe("{:badarg, []}");
});

it("gives the error of a failed start an empty stack trace", () => {
  const session = new Session("consensus-five").wait(100);
  expect(session.type("GenServer.start(:agent, 1)")).toBe("{:error, {{:badfun, 1}, []}}");
  const spec = "%{id: :x, start: {GenServer, :start_link, [:agent, 1]}}";
  expect(session.type(`elem(elem(Supervisor.start_child(:root, ${spec}), 1), 0)`)).toBe("{{:badfun, 1}, []}");
});

it("still stops at a JavaScript exception before the first entry", () => {
  const faulty = defineServer("odd", { init: () => started(ODD.missing.field) });
  const broken = defineScenario({ id: "odd", modules: [faulty], children: [namedServer("odd")] });
  const inputs = [{ atUs: 1_000_000, action: { kind: "console", target: "n1", text: "1" } }];
  expect(() =>
    new Session("objective", undefined, { scenario: broken, parameters: {}, inputs }).wait(1),
  ).toThrow(TypeError);
});

it("lists a supervisor's children as Elixir does", () => {
  const session = new Session("platform", { ...SMALL, nodes: 1 }).wait(100);
  expect(session.type("List.keyfind(Supervisor.which_children(:foundation), :config_server, 0)")).toMatch(
    /^\{:config_server, #PID<0\.\d+\.0>, :worker, \[:config_server\]\}$/,
  );
  expect(session.type("Supervisor.count_children(:foundation)")).toBe(
    "%{active: 7, specs: 7, supervisors: 1, workers: 6}",
  );
});

it.each([
  ["GenServer.call(:foundation, :get)", "no function clause matching in :supervisor.handle_call/3"],
  ["GenServer.cast(:foundation, :bump)", "no function clause matching in :supervisor.handle_cast/2"],
  ["send(:foundation, :poll)", "Supervisor received unexpected message: :poll"],
  ["Supervisor.stop(:foundation, :tired)", "GenServer :foundation terminating\n** (stop) :tired"],
])("a supervisor reports %s as Elixir's does", (entry, report) => {
  const session = new Session("platform", { ...SMALL, nodes: 1 }).wait(100);
  session.type(entry);
  const { nodes } = session.wait(50).run.world;
  const texts = readTranscript(nodes, nodes[0]).lines.map(({ text }) => text);
  expect(texts.filter((text) => text.includes("[error]"))).toEqual([expect.stringContaining(report)]);
  expect(texts.join()).not.toMatch(/\$stack|bySlot/);
});

it("refuses a state that a supervisor could not work with", () => {
  const session = new Session("consensus-five").wait(100);
  expect(session.type(":sys.replace_state(:root, fn _ -> nil end)")).toContain("is not supported");
  expect(session.type("elem(:sys.get_state(:root), 0)")).toBe(":state");
});

it("goes on after strange messages to every server, and after unreadable states", () => {
  const session = new Session("platform", { ...SMALL, nodes: 2 }).wait(700);
  const { run } = session;
  const [target] = run.world.nodes;
  run.goOn();
  session.type(DEFINE_STRANGE, 1);
  const names = [...target.names.keys()].filter((name) => name !== "rex");
  const entries = [
    ...["agent_01", "consensus", "variables"].map(
      (name) => `:sys.replace_state({:${name}, :n1}, fn _ -> nil end); Process.sleep(300); :sent`,
    ),
    ...names.map((name) => `strange.({:${name}, :n1}, 6)`),
  ];
  let crashes = 0;
  run.onDomainEvent = ({ data }) => {
    if (data?.reason?.[0] === "badarg") crashes++;
  };
  for (const entry of entries) {
    if (!target.up) run.world.take({ kind: "restart_node", target: "n1" });
    expect(session.wait(target.up ? 1 : 500).type(entry, 1), entry).toBe(":sent");
  }
  expect(crashes).toBeGreaterThan(3);
});

it("does not show an invariant as holding once it has met a state that it cannot read", () => {
  const session = new Session("consensus-five").wait(1_000);
  const { run } = session;
  const incomplete = () => run.checks.states().filter(({ isIncomplete }) => isIncomplete);
  session.type("1");
  const before = run.capture();
  expect(incomplete()).toEqual([]);
  session.type(":sys.replace_state(:consensus, fn _ -> nil end); Process.sleep(300)");
  expect(incomplete()).toContainEqual(
    expect.objectContaining({
      isApplicable: false,
      whyIdle: expect.stringContaining("could not read a state on n1"),
    }),
  );
  expect(incomplete().map(({ id }) => id)).not.toContain("no_orphan");
  run.restore(before);
  expect(incomplete()).toEqual([]);
});

it("does not take an inherited member for a module's function", () => {
  const session = new Session("consensus-five").wait(100);
  const spec = "%{id: :x, start: {:dynamic_supervisor, :constructor, []}}";
  expect(session.type(`GenServer.call(:root, {:start_child, ${spec}})`)).toMatch(/^\{:error, .*:undef,/);
});

it.each([
  [[], undefined],
  [["supervisor_forgets_sibling"], "permanent_children_run"],
  [["supervisor_spares_siblings"], "restart_group"],
])("excuses only the children that were stopped or restarted on request, with %o", (defects, checker) => {
  const session = new Session("supervision-basics", { poisonPerMille: 0 }, { defects }).wait(100);
  session.type(`child = fn parent, id -> parent |> Supervisor.which_children() |> List.keyfind(id, 0) |> elem(1) end
    {all, rest} = {child.(:root, :one_for_all), child.(:root, :rest_for_one)}
    Supervisor.terminate_child(all, :c)
    Supervisor.terminate_child(all, :a)
    Supervisor.restart_child(all, :a)
    Supervisor.start_child(all, %{id: :d, start: {:erlang, :apply, [fn -> :ignore end, []]}})
    spawn(fn -> :ok end)`);
  expect(session.wait(10).run.checks.firstViolation).toBeUndefined();
  session.type("Process.exit(child.(rest, :a), :kill)");
  expect(session.wait(100).run.checks.firstViolation?.checker).toBe(checker);
});
