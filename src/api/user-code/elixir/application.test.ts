// @module-tag slow

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { tellRecord } from "#analysis/narration/tell-record.ts";
import { Run } from "#analysis/run/run.ts";
import { successorOf } from "#analysis/run/successor.ts";
import type { Context, Module } from "#beam/kernel/index.ts";
import * as otp from "#beam/otp/index.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { explainReason } from "#dashboard/pages/supervisors/view/exit-reasons.ts";
import { createSupervisionView } from "#dashboard/pages/supervisors/view/supervision-view.ts";
import { bundleOf } from "#elixir/project/bundle.ts";
import { exampleProject } from "#worker/diagnosis/examples.ts";
import { EXAMPLE_PROJECTS } from "#worker/user-code.ts";
import { domainRow } from "#worker/views/domain-rows.ts";
import { inspectProcess } from "#worker/views/inspect-process.ts";
import { runScenario } from "../../run-scenario.ts";
import { scenarioOfElixir } from "./load-elixir.ts";

const load = (text: string): Promise<Scenario> => scenarioOfElixir({ fileName: "app.ex", text });

function open(scenario: Scenario, checks = true): Run {
  const parameters = { nodes: scenario.nodes };
  return new Run({ scenario, seed: 1, parameters, resources: {}, inputs: [], defects: [], checks });
}

async function violationsOf(scenario: Scenario, faults = ""): Promise<string[]> {
  const { invariants } = await runScenario(scenario, { until: "6s", faults });
  return invariants.flatMap(({ id, violation }) => (violation === null ? [] : `${id}: ${violation}`));
}

const COUNTER = `defmodule My.Counter do
  use GenServer
  defstruct count: 0, secret: "hidden"
  def start_link(_), do: GenServer.start_link(__MODULE__, %__MODULE__{}, name: __MODULE__)
  def init(state), do: {:ok, state}
  def handle_call({:add, n}, _from, state), do: {:reply, :ok, %{state | count: state.count + n}}
end
`;

const simulation = (body: string, step = "GenServer.call(My.Counter, {:add, 1})"): string => `${COUNTER}
defmodule Sim do
  use MABEAM.Simulation, nodes: 2
  def workload, do: (${step}; Process.sleep(500); workload())
  ${body}
end`;

const MONOTONIC = `def invariant_monotonic(highest) do
    count = with %{n1: counter} <- states(My.Counter), do: counter.count, else: (_ -> highest)
    if highest && count < highest, do: {:error, "fell from #{highest}"}, else: {:ok, count}
  end`;

it("the example projects have titles of their own", async () => {
  const titles: string[] = [];
  for (const name of EXAMPLE_PROJECTS) titles.push((await scenarioOfElixir(exampleProject(name))).title);
  expect(titles).toEqual(["shop", "shop-repaired", "singleton", "singleton-repaired"]);
});

it("the replicated example holds until a partition", async () => {
  const scenario = await load(readFileSync("examples/replicated-app.ex", "utf8"));
  expect(await violationsOf(scenario)).toEqual([]);
  expect(await violationsOf(scenario, "at 1 s: cut off n1")).toEqual([
    expect.stringMatching(/^no_ticket_is_sold_twice: ticket \d+ was sold by n1 and n2$/),
  ]);
});

it.each([
  ["crash My.Counter", ["monotonic: fell from 3"]],
  ["fail handler of My.Counter 1 times", ["monotonic: fell from 3"]],
  ["kill n2:My.Counter", []],
  ["crash node n1 for 1 s", ["monotonic: fell from 3"]],
])("a plan names Elixir processes, and an invariant has a memory: %s", async (fault, violations) => {
  expect(await violationsOf(await load(simulation(MONOTONIC)), `at 1.2 s: ${fault}`)).toEqual(violations);
});

it("an invariant is evaluated only when what it read has changed, and leaves the run alone", async () => {
  const scenario = await load(simulation(MONOTONIC.replace("count =", 'IO.puts("x"); count =')));
  const [checked, bare] = [open(scenario), open(scenario, false)];
  for (const run of [checked, bare]) run.advance(2_200_000, Number.POSITIVE_INFINITY);
  expect(checked.world.hash()).toBe(bare.world.hash());
  // Once at the start, and once for each of five calls on two nodes.
  expect(checked.checks.states().find(({ id }) => id === "monotonic")?.checked).toBe(11);
});

it.each([
  ["GenServer.call(My.Counter, {:add, 1})", /cannot use processes.*app.ex:12/s],
  ["{:error, servers(My.Counter)}", /\[\{#PID<1\.\d+\.0>, %My.Counter\{count: 0/],
  ["length(up_nodes()) == 2 and now_ms() < 900", /returned false/],
  ["Stream.run(Stream.cycle([1]))", /did not end/],
  [`{:error, ""}`, /invariant_x returned an error without a message/],
  [":yes", /must return :ok or \{:error, message\}, got: :yes/],
])("an invariant that is %s fails", async (body, message) => {
  const violations = await violationsOf(await load(simulation(`def invariant_x, do: ${body}`)));
  expect(violations).toEqual([expect.stringMatching(message)]);
});

it("healthy_for? is false during a fault and for that long after it", async () => {
  const scenario = await load(
    simulation("def invariant_x, do: if(healthy_for?(1200), do: {:error, now_ms()})"),
  );
  expect(await violationsOf(scenario, "at 1 s: cut n1 from n2 for 2 s")).toEqual([
    expect.stringMatching(/^x: 4[2-7]\d\d$/),
  ]);
});

const NOW_MS = "elem(:erlang.statistics(:wall_clock), 0)";
const HEALED = "at 1 s: cut n1 from n2 for 500 ms";

async function violationsIn(text: string, faults: string, nodes = 2) {
  const options = { until: "6s", faults, parameters: { nodes } };
  const { invariants } = await runScenario(await load(text), options);
  return invariants.flatMap(({ violation }) => violation ?? []);
}

it.each([
  ["goes on after the heal", "1200..9000", HEALED, true],
  ["ends soon after the heal", "1200..2500", HEALED, false],
  ["comes once, as a lost request's timeout does", "4900..5050", HEALED, false],
  ["lasts as long as the fault", "1200..9000", "at 1 s: cut n1 from n2", false],
  ["follows a fault of the disk", "1200..9000", "at 1 s: disk of n1 is full", false],
])("a crash of the workload that %s", async (_what, span, faults, fails) => {
  const text = simulation("", `(if ${NOW_MS} in ${span}, do: raise("two owners"))`);
  expect(await violationsIn(text, faults)).toEqual(
    fails ? [expect.stringMatching(/healthy cluster.*two owners/s)] : [],
  );
});

it("an invariant reads a setting that changes", async () => {
  const invariant = "def invariant_x, do: if(size = Application.get_env(:p, :size), do: {:error, size})";
  const text = simulation(invariant, `(if ${NOW_MS} > 900, do: Application.put_env(:p, :size, 2))`);
  expect(await violationsIn(text, "")).toEqual(["2"]);
});

it.each([
  ["configure p.size = 7", "size 7"],
  ["cut n1 from n2 for 100 ms", "healthy cluster"],
])("on the platform, the plan %j violates: %s", async (line, violation) => {
  const text = simulation(
    `def platform_feature, do: [settings: ["p.size": [initial: 2, min: 1, max: 9]]]
    def invariant_x, do: if(Application.get_env(:p, :size) == 7, do: {:error, "size 7"})`,
    `(if ${NOW_MS} > 1200, do: raise("two owners"))`,
  );
  const parameters = { nodes: 3, agentsPerNode: 1, tuning: "off" };
  const options = { until: "4s", faults: `at 1 s: ${line}`, parameters };
  const { invariants } = await runScenario(await load(text), options);
  expect(invariants.flatMap((one) => one.violation ?? [])).toEqual([expect.stringContaining(violation)]);
});

it.each([
  ["beside the clients' node", { with: "serving" }, "", true, "[:n1, :n2, :n3]"],
  ["while a link flaps", {}, "at 100 ms: flap n1-n2 every 100 ms, 20 times", false, null],
  ["while a link is cut", {}, "at 100 ms: cut n1 from n2", false, null],
])("healthy_for? on the platform, %s", async (_what, set, faults, applicable, violation) => {
  const text = simulation(`def platform_feature, do: []
    def invariant_x, do: if(healthy_for?(500), do: {:error, up_nodes()})`);
  const parameters = { nodes: 3, agentsPerNode: 1, ...set };
  const { invariants } = await runScenario(await load(text), { until: "1s", faults, parameters });
  const own = invariants.find(({ id }) => id === "x");
  expect([own.applicable !== false, own.violation]).toEqual([applicable, violation]);
});

it("an invariant that reads a setting waits while the only node restarts", async () => {
  const text = simulation(`def children, do: (Application.put_env(:p, :size, 2); [My.Counter])
    def invariant_x, do: Application.fetch_env!(:p, :size) == 2`);
  expect(await violationsIn(text, "at 1 s: crash node n1 for 1 s", 1)).toEqual([]);
});

it("an invariant about time fails in an idle cluster too", async () => {
  const idle = simulation(
    "def invariant_x, do: if(healthy_for?(3000), do: {:error, now_ms()})",
    "Process.sleep(:infinity)",
  );
  const { invariants } = await runScenario(await load(idle), { until: "6s" });
  expect(invariants.at(-1)?.violation).toMatch(/^3[0-3]\d\d$/);
});

it.each([
  [500, "", true],
  [5000, "", false],
  [500, "at 0.9 s: crash n2", false],
])(
  "in a run of 1 s, an invariant behind healthy_for?(%i) with %j is applicable: %s",
  async (ms, faults, applicable) => {
    const scenario = await load(
      simulation(`def invariant_x, do: not healthy_for?(${ms}) or up_nodes() != []`),
    );
    const { invariants } = await runScenario(scenario, { until: "1s", faults });
    expect(invariants.at(-1)?.applicable ?? true).toBe(applicable);
  },
);

it("an invariant that finds nothing does not count as holding", async () => {
  const run = open(await load(simulation("def invariant_x, do: tables(:none) == %{}")));
  run.advance(100_000, Number.POSITIVE_INFINITY);
  expect(run.checks.states()[1]?.whyIdle).toBe("tables(:none) found nothing on any node");
});

it.each([
  ["the application has not started on all nodes", COUNTER.replace("{:ok, state}", "Process.sleep(5000)")],
  [
    "the tests have not finished",
    `defmodule ATest do
      use ExUnit.Case
      test "a", do: :ok
      test "b", do: Process.sleep(5000)
      test "c", do: flunk()
    end`,
  ],
])("nothing counts as holding while %s", async (whyIdle, text) => {
  const run = open(await load(text));
  run.advance(1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.states()).toMatchObject([{ whyIdle }]);
});

it.each([
  [COUNTER.replace("{:ok, state}", "{:ok, state.none}"), /could not start.*KeyError.*app.ex:5/s],
  [
    simulation("", "GenServer.cast(My.Counter, :x); Process.sleep(1); GenServer.cast(My.Counter, :x)"),
    /exited: shutdown/,
  ],
  [simulation("", "1 = node()"), /workload crashed.*MatchError.*app.ex:11/s],
  [
    `${COUNTER}defmodule App do
      use Application
      def start(_, _), do: Supervisor.start_link([A.Repo, My.Counter, {PubSub, name: A.Bus}], strategy: :one_for_one)
    end`,
    /on n1, the code of these children is missing: A.Repo, PubSub$/,
  ],
  ["IO.puts(1)\nSystem.halt(3)", /halted with status 3/],
])("a failure without any fault breaks application_runs (%#)", async (text, message) => {
  expect(await violationsOf(await load(text))).toEqual([expect.stringMatching(message)]);
});

it("a node stops with its application, and starts it again with its workload", async () => {
  const body = "def invariant_x, do: now_ms() < 2000 or not match?(%{n1: %{count: 2}}, states(My.Counter))";
  const scenario = await load(simulation(body));
  expect(await violationsOf(scenario, "at 0.7 s: kill n1:root")).toEqual([]);
  expect(await violationsOf(scenario, "at 0.7 s: kill n1:root\nat 3 s: restart node n1")).toHaveLength(1);
});

it("views print values as inspect does, within bounds, and leave the run alone", async () => {
  const text = `${simulation("", "GenServer.call(My.Counter, {:add, if(node() == :n1, do: 1, else: :x)})")}
    defimpl Inspect, for: My.Counter do
      def inspect(%{count: 1}, _opts), do: Stream.run(Stream.cycle([1]))
      def inspect(%{count: 2}, _opts), do: String.duplicate("x", 100_000)
      def inspect(counter, _opts), do: "#Counter<#{counter.count}>"
    end`;
  const scenario = await load(text);
  const [run, unseen] = [open(scenario, false), open(scenario, false)];
  const stateAt = (us: number): string | undefined => {
    run.advance(us, Number.POSITIVE_INFINITY);
    const target = String(run.world.nodes[0]?.names.get("Elixir.My.Counter"));
    return inspectProcess({ run, params: {}, timeline: undefined, driving: { playing: false } }, target)
      .sections[0]?.rows[0]?.text;
  };
  expect(stateAt(100_000)).toBe('%{__struct__: My.Counter, count: 1, secret: "hidden"}');
  const crash = run.domain.since(0).find(({ name }) => name === "otp.child_terminated");
  expect(explainReason(crash?.data.reason)).toMatch(/ArithmeticError.* at app.ex:6\.$/);
  const { trace } = run.world.nodes[0];
  const told = Array.from({ length: trace.seq }, (_, seq) => trace.read(seq + 1)).map(
    (record) => record && tellRecord(record, String, "operator", scenario.messages),
  );
  expect(told).toContainEqual(expect.stringMatching(/^handled \{:"\$gen_call", .*\{:add, 1\}\}$/));
  expect(stateAt(600_000)).toHaveLength(2_000);
  expect(stateAt(1_100_000)).toBe("#Counter<3>");
  unseen.advance(1_100_000, Number.POSITIVE_INFINITY);
  expect(run.world.hash()).toBe(unseen.world.hash());
});

it("Elixir and TypeScript processes supervise and call each other", async () => {
  const relay = otp.defineServer<null>("relay", {
    init: () => otp.started(null),
    *handleCall(ctx, n: number) {
      return otp.reply(yield* otp.call(ctx, "Elixir.My.Counter", ["add", 2 * n]), null);
    },
  });
  const children = [
    { id: "counter", start: ["Elixir.My.Counter", "start_link", [null]] },
    { id: "relay", start: ["in_typescript", "start_relay", []] },
  ];
  const tree = otp.defineSupervisor("tree", () => ["ok", [{}, children]]);
  const starts: Module = {
    name: "in_typescript",
    functions: {
      start_link: (ctx: Context) => otp.supervisor.startLink(ctx, "tree", null, { name: "tree" }),
      start_relay: (ctx: Context) => otp.startLink(ctx, "relay", null, { name: "relay" }),
    },
  };
  const body =
    "def children, do: [%{id: :tree, start: {:in_typescript, :start_link, []}, type: :supervisor}]";
  const own = await load(simulation(`${body}\n${MONOTONIC}`, "GenServer.call(:relay, 5)"));
  const scenario: Scenario = { ...own, code: (...given) => [...own.code(...given), relay, tree, starts] };
  for (const name of ["My.Counter", "tree"])
    expect(await violationsOf(scenario, `at 1.2 s: kill n1:${name}`)).toEqual(["monotonic: fell from 30"]);
});

it("an application that reaches an unsupported call does not pass, even if it rescues the error after a fault", async () => {
  const scenario = await load(`defmodule Sim do
  use MABEAM.Simulation
  def workload do
    Process.sleep(3000)
    Port.open(1, 2)
  rescue
    _ -> :ok
  end
end`);
  expect(await violationsOf(scenario, "at 1 s: crash node n3")).toEqual([
    expect.stringMatching(/^application_runs: .*app.ex:5: Port.open\/2 is not supported/),
  ]);
});

const orders = (restart: string): string => `defmodule Order do
  use GenServer, restart: :${restart}
  def start_link(_), do: GenServer.start_link(Order, nil)
  def init(_), do: {:ok, {self(), "#PID<0.1.0>"}}
  def handle_call(:get, _from, state), do: {:reply, :ok, state}
end
defmodule App do
  use Application
  def start(_, _) do
    Agent.start(fn -> 0 end, name: Audit)
    Supervisor.start_link([{DynamicSupervisor, name: Orders}], strategy: :one_for_one)
  end
end
defmodule Sim do
  use MABEAM.Simulation, nodes: 1
  def workload do
    {:ok, order} = DynamicSupervisor.start_child(Orders, Order)
    GenServer.call(order, :get)
    Process.sleep(200)
    if Process.alive?(order), do: GenServer.stop(order)
    workload()
  end
end`;

/** A run in which the fifth order is open, and the four before it were stopped. */
async function openOrders(restart: string) {
  const run = open(await load(orders(restart)), false);
  const view = createSupervisionView();
  const lookAfter = (us: number) => {
    run.advance(run.world.nowUs + us, Number.POSITIVE_INFINITY);
    const assigns = view.render(run, { playing: false }, {});
    return { ...assigns, orders: Object.values(assigns.rows).filter(({ depth }) => depth === 3) };
  };
  const kill = (target: string) => giveInput(run.world, { kind: "kill_process", target, reason: "kill" });
  const [first] = lookAfter(100_000).orders;
  const [fifth] = lookAfter(800_000).orders;
  return { run, lookAfter, kill, first, fifth };
}

it("the preview of a DynamicSupervisor's exit restarts none of its children", async () => {
  const { run, lookAfter, fifth } = await openOrders("transient");
  const [at] = Object.entries(lookAfter(0).rows).find(([, { depth }]) => depth === 2) ?? [];
  const { preview } = createSupervisionView().render(run, { playing: false }, { at });
  expect([preview.marks[at], preview.marks[fifth.id]]).toEqual(["restarts", "stops"]);
});

it("a dynamic child counts its own restarts, and is not the successor of another", async () => {
  const { run, lookAfter, kill, first, fifth } = await openOrders("transient");
  expect(fifth).toMatchObject({ id: expect.stringMatching(/Order 5$/), label: "Order", lives: 1 });
  kill(fifth.pid);
  const { orders, restart, orphanNames } = lookAfter(10_000);
  expect(orders).toMatchObject([{ id: fifth.id, lives: 2, restarts: 1 }]);
  expect(restart.steps.map(({ kind, row }) => [kind, row])).toEqual([
    ["exited", fifth.id],
    ["restarted", fifth.id],
  ]);
  expect([first, fifth].map(({ pid }) => successorOf(run, pid))).toEqual([undefined, orders[0].pid]);
  expect(Object.values(orphanNames)).toEqual(["Audit"]);
  kill("n1:Orders");
  expect(lookAfter(200_000).orders).toMatchObject([{ id: first.id, lives: 1 }]);
});

it("the next dynamic child is no restart of a temporary one that was killed", async () => {
  const { lookAfter, kill, fifth } = await openOrders("temporary");
  kill(fifth.pid);
  const { orders, restart } = lookAfter(200_000);
  expect(orders).toMatchObject([{ id: expect.stringMatching(/Order 6$/), lives: 1 }]);
  expect(restart.steps.map(({ kind }) => kind)).toEqual(["exited"]);
});

it("the inspector writes pids in one way", async () => {
  const { run, fifth } = await openOrders("transient");
  const context = { run, params: {}, timeline: undefined, driving: { playing: false } };
  const { sections, why } = inspectProcess(context, fifth.pid);
  const [state, ...others] = sections.flatMap(({ rows }) => rows.map(({ text }) => text));
  expect(state).toBe(`{${fifth.pid}, "#PID<0.1.0>"}`);
  expect(others).toContainEqual(expect.stringMatching(/gen_call", \{<n1\.\d+>/));
  expect(JSON.stringify(why)).not.toContain("#PID");
});

it("the causes of a process that ran before its start signal lead past its spawn", async () => {
  const { run, fifth } = await openOrders("transient");
  const { why } = inspectProcess({ run, params: {}, driving: { playing: false } }, fifth.pid);
  expect(why.steps[3]).toMatchObject({ text: "started running", cause: expect.stringMatching(/^n1#/) });
  expect(why.steps.at(-2)).toMatchObject({ kind: "boot" });
});

it("the events of tests are listed under ExUnit", async () => {
  const event = { atUs: 0, node: 0, seq: 1, name: "exunit.finished", data: {} };
  expect(domainRow(open(await load(COUNTER), false), event, "operator").kind).toBe("ExUnit");
});

const ORDERS = `${COUNTER}
defmodule My.Order do
  use GenServer
  def start_link(id), do: GenServer.start_link(__MODULE__, id, name: {:via, Registry, {My.Registry, id}})
  def init(id), do: {:ok, id}
end
defmodule Sim do
  use MABEAM.Simulation, nodes: 2
  def children, do: [{Registry, keys: :unique, name: My.Registry}, My.Counter, {DynamicSupervisor, name: My.Orders}]
  def workload do
    DynamicSupervisor.start_child(My.Orders, {My.Order, 1})
    Process.sleep(2000)
    Process.register(self(), My.Late)
    Process.sleep(:infinity)
  end
end`;

it("a plan is told the registered names as Elixir writes them, and the pid of a child without one", async () => {
  const scenario = await load(ORDERS);
  const skipped = async (target: string) =>
    (await runScenario(scenario, { until: "2s", faults: `at 1 s: crash ${target}` })).skipped[0]?.reason;
  await expect(skipped("n2:My.Countr")).rejects.toThrow(/"n2:My.Countr"; the nearest is "n2:My.Counter"$/);
  expect(await skipped("n2:Counter")).toMatch(/the nearest is "n2:My.Counter"$/);
  await expect(skipped("n2:My.Lat")).rejects.toThrow('or "n2:My.Late" if a process takes that name later');
  expect(await skipped("n2:Sim")).toMatch(/the nearest is "n2:My\.\w+"$/);
  const reason = await skipped("n2:My.Order");
  expect(reason).toMatch(/^no process is registered as "n2:My.Order"; name a running My.Order by its pid: </);
  expect(await skipped(reason.split(" ").at(-1))).toBeUndefined();
});

it.each([
  [3, false],
  [4, true],
])("%i kills of its partition end a Registry: %s", async (kills, ends) => {
  // Stored journals have the partition's former name.
  const inputs = [50_000, 100_000, 150_000, 200_000].slice(0, kills).map((atUs) => ({
    atUs,
    action: { kind: "kill_process", target: "n1:Elixir.My.Registry.partition", reason: "kill" } as const,
  }));
  const parameters = { nodes: 1 };
  const run = new Run({ scenario: await load(ORDERS), seed: 1, parameters, resources: {}, inputs });
  run.advance(300_000, Number.POSITIVE_INFINITY);
  const gaveUp = run.domain
    .since(0)
    .some(
      ({ name, data }) =>
        name === "otp.restart_intensity_reached" && data.id === "Elixir.My.Registry.PIDPartition0",
    );
  expect([run.skipped, gaveUp]).toEqual([[], ends]);
});

it("missing code is known as data: children after the start, and packages also after a compile error", async () => {
  const scenario = await load(`defmodule App do
    use Application
    def start(_, _), do: Supervisor.start_link([A.Repo, {PubSub, name: A.Bus}], strategy: :one_for_one)
  end`);
  const run = open(scenario);
  run.advance(100_000, Number.POSITIVE_INFINITY);
  expect(run.checks.states()[0].violation.missingChildren).toEqual(["A.Repo", "PubSub"]);
  const mix = `defmodule A.MixProject do
    use Mix.Project
    def project, do: [app: :a, version: "0.1.0", deps: [{:ecto, "~> 3.0"}]]
  end`;
  const files = [
    { file: "mix.exs", text: mix },
    { file: "lib/a.ex", text: "defmodule A, do: def(a, do: b)" },
  ];
  await expect(load(bundleOf(files))).rejects.toMatchObject({ missingPackages: ["ecto"] });
});
