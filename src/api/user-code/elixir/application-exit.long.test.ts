// @module-tag elixir

import { execFileSync } from "node:child_process";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { cardText } from "#analysis/incident/card.ts";
import { incidentCards, incidentTone } from "#analysis/incident/cards.ts";
import { readIncident } from "#analysis/incident/read-incident.ts";
import { readApplicationExits, tellExits } from "#beam/world/application-exits.ts";
import { readClientFigures, readStatus } from "#mabeam/platform/index.ts";
import { playTeam } from "./testkit/play-team.ts";

const NAMES = ["Top", "Inner", "A", "B", "C", "Once"];

const SERVERS = `defmodule Server do
  use GenServer
  def start_link(name), do: GenServer.start_link(__MODULE__, 0, name: name)
  def spec(name, restart \\\\ :permanent), do: %{id: name, start: {Server, :start_link, [name]}, restart: restart}
  def init(total), do: {:ok, total}
  def handle_call(:total, _from, total), do: {:reply, total, total}
  def handle_cast({:add, n}, total), do: {:noreply, total + n}
end`;

const treeOf = (strategy) => `${SERVERS}
defmodule Shop.Application do
  use Application
  def start(_, _) do
    inner = [[Server.spec(B), Server.spec(C, :transient)], [strategy: :${strategy}, max_restarts: 1, name: Inner]]
    children = [Server.spec(A), %{id: Inner, start: {Supervisor, :start_link, inner}, type: :supervisor}, Server.spec(Once, :temporary)]
    GenServer.start(Server, 0, name: Stray)
    Supervisor.start_link(children, strategy: :${strategy}, max_restarts: 2, max_seconds: 60, name: Top)
  end
end`;

const PLATFORM = "def platform_feature, do: [per_second: 50, within_ms: 200]";

const simulationOf = (...functions) => `
defmodule Shop.Simulation do
  use MABEAM.Simulation, nodes: 1
  def request, do: GenServer.call(A, :total)
  def fault_a, do: GenServer.cast(A, {:add, :oops})
  def fault_b, do: GenServer.cast(B, {:add, :oops})
  def fault_stop_c, do: Process.whereis(C) && GenServer.stop(C)
  ${functions.join("\n  ")}
end`;

async function play(text, plan, isOnPlatform) {
  const parameters = isOnPlatform ? { agentsPerNode: 1, tuning: "off" } : {};
  const { run, violation } = await playTeam(text, { plan, parameters });
  const { nodes } = run.world;
  const livingAt = (seconds) => {
    run.advance(seconds * 1e6, Number.POSITIVE_INFINITY);
    return [...NAMES, "Stray"].filter((name) => nodes[0].names.has(`Elixir.${name}`));
  };
  return { run, violation, livingAt, exits: () => readApplicationExits(nodes) };
}

const playShop = (plan, isOnPlatform, strategy = "one_for_one") =>
  play(treeOf(strategy) + simulationOf(isOnPlatform ? PLATFORM : ""), plan, isOnPlatform);

/** The steps come 100 ms apart, from 0.2 s. The result has the names that live after each, and the exits. */
async function playSteps(strategy, steps, isOnPlatform) {
  const plan = steps.map((step, at) => `at ${200 + 100 * at} ms: ${step}`).join("\n");
  const { livingAt, exits, violation } = await playShop(plan, isOnPlatform, strategy);
  const living = steps.map((_, at) => livingAt(0.29 + 0.1 * at));
  return { living, exits: tellExits(exits()), violation: violation() };
}

const STEPS = [...NAMES.map((name) => `kill n1:${name}`), "fault a", "fault b", "fault stop_c"];
const drawnStrategy = fc.constantFrom("one_for_one", "one_for_all", "rest_for_one");
const drawnSteps = fc.array(fc.constantFrom(...STEPS), { minLength: 3, maxLength: 8 });

test("with and without the platform, the same processes live after each kill and fault", async () => {
  let exitCount = 0;
  await fc.assert(
    fc.asyncProperty(drawnStrategy, drawnSteps, async (strategy, steps) => {
      const plain = await playSteps(strategy, steps, false);
      expect(await playSteps(strategy, steps, true)).toEqual(plain);
      exitCount += Number(plain.exits.length > 0);
    }),
    { numRuns: 30 },
  );
  expect(exitCount).toSatisfy((count) => count > 0 && count < 30);
}, 120_000);

const IDLE = `defmodule Idle do
  # Returns when all other processes wait, and none has run since the last look.
  def await(before \\\\ nil) do
    Process.sleep(20)
    now = for pid <- Process.list() -- [self()], do: Process.info(pid, [:status, :reductions])
    unless now == before and Enum.all?(now, &(&1[:status] == :waiting)), do: await(now)
  end
end`;

const ON_THE_BEAM = {
  "fault a": "GenServer.cast(A, {:add, :oops})",
  "fault b": "GenServer.cast(B, {:add, :oops})",
  "fault stop_c": "Process.whereis(C) && GenServer.stop(C)",
};

test.each([
  ["one_for_one", ["kill n1:Once", "fault stop_c", "fault a", "fault a", "fault a", "fault b"]],
  ["rest_for_one", ["fault b", "fault b", "kill n1:A", "kill n1:Inner", "fault a"]],
  ["one_for_all", ["fault stop_c", "kill n1:Top", "fault a"]],
])("on the platform, a %s tree loses the processes that it loses on the BEAM", async (strategy, steps) => {
  const lines = steps.map((step) => {
    const code = ON_THE_BEAM[step] ?? `Process.exit(Process.whereis(${step.split(":")[1]}), :kill)`;
    return `${code}; Idle.await(); IO.puts(Enum.map_join(Enum.filter(names, &Process.whereis/1), ",", &inspect/1))`;
  });
  const script = `${treeOf(strategy)}
${IDLE}
Logger.configure(level: :none)
:application.load({:application, :shop, [mod: {Shop.Application, []}]})
:ok = Application.start(:shop)
names = [${NAMES}, Stray]
${lines.join("\n")}`;
  const real = execFileSync("elixir", ["-e", script], { encoding: "utf8" });
  const { living } = await playSteps(strategy, steps, true);
  expect(living.map((names) => `${names}\n`).join("")).toBe(real);
  expect(living.at(-1)).toEqual([]);
});

const GIVES_UP = "at 2 s: fault a\nat 2.2 s: fault a\nat 2.4 s: fault a";

test("an application stays down until its node restarts, while the platform goes on and requests fail", async () => {
  const { run, livingAt, exits, violation } = await playShop(
    `${GIVES_UP}\nat 9 s: crash n1 for 100 ms`,
    true,
  );
  const { world } = run;
  expect(livingAt(8.9)).toEqual([]);
  const supervisor = { name: "Top", child: "A", maxRestarts: 2, maxSeconds: 60 };
  expect(exits()).toMatchObject([{ node: "n1", application: "shop", supervisor, isDown: true }]);
  expect(readStatus(world)).toMatchObject({ word: "Down", causeKind: "application", nodes: ["up"] });
  expect(readClientFigures(world.nodes).readSecond(world)).toSatisfy(
    ({ succeeded, failed }) => succeeded === 0 && failed > 0,
  );
  const incident = readIncident(run);
  expect(incidentTone(incident)).toBe("bad");
  expect(cardText(incidentCards(incident).at(-1))).toContain(
    "The application shop exited on n1 at 2.4 s. Its supervisor Top gave up, because A exceeded the restart intensity (2 in 60 s).",
  );
  expect(livingAt(12)).toEqual([...NAMES, "Stray"]);
  expect(exits()).toMatchObject([{ isDown: false }]);
  expect(readClientFigures(world.nodes).readSecond(world).failed).toBe(0);
  expect(violation()).toBeUndefined();
});

test("without clients, the card is red too, and a workload that fails for ever is excused", async () => {
  const workload = "def workload, do: (GenServer.call(A, :total); Process.sleep(50); workload())";
  const text = treeOf("one_for_one") + simulationOf("def platform_feature, do: []", workload);
  const { run, livingAt, violation } = await play(text, "at 2 s: kill n1:Top", true);
  expect(livingAt(12)).toEqual([]);
  expect(incidentTone(readIncident(run))).toBe("bad");
  expect(violation()).toBeUndefined();
});

test("a later crash of the node is not told as the effect of the kill that ended the application", async () => {
  const { run, livingAt } = await playShop("at 1 s: kill n1:Top\nat 2 s: crash n1 for 100 ms", true);
  livingAt(4);
  const [kill] = readIncident(run).timeline.bars;
  expect([kill.toUs, kill.steps]).toEqual([2_000_000, []]);
});

/** Its server stops when it loses a peer, and its supervisor allows no restart. */
const fragileOf = (platform) => `defmodule Watch do
  use GenServer
  def start_link(_), do: GenServer.start_link(Watch, nil, name: Watch)
  def init(_), do: {:net_kernel.monitor_nodes(true), nil}
  def handle_info({:nodedown, _}, state), do: {:stop, :lost, state}
  def handle_info(_, state), do: {:noreply, state}
end
defmodule Shop.Application do
  use Application
  def start(_, _), do: Supervisor.start_link([Watch], strategy: :one_for_one, max_restarts: 0)
end
defmodule Shop.Simulation do
  use MABEAM.Simulation, nodes: 2
  ${platform}
end`;

test.each([
  ["crash n2", { hasExited: true, isViolated: true, peers: [0, 0] }],
  ["cut n1>n2", { hasExited: true, isViolated: true, peers: [0, 0] }],
  ["cut n1-n2 for 900 ms", { hasExited: false, isViolated: false }],
  ["kill n1:Watch\nat 0.5 s: kill n2:Watch", { hasExited: true, isViolated: false }],
])("after %j, the verdict is the same with and without the platform", async (action, expected) => {
  for (const platform of ["", "def platform_feature, do: []"]) {
    const plan = `at 0.5 s: ${action}`;
    const { run, livingAt, exits, violation } = await play(fragileOf(platform), plan, platform !== "");
    livingAt(2);
    expect({
      hasExited: exits().length > 0,
      isViolated: violation() !== undefined,
      peers: run.world.nodes.slice(0, 2).map(({ up, connected }) => (up ? connected.size : 0)),
    }).toMatchObject(expected);
  }
});

test("a kill of the process that started the application ends it", async () => {
  const { livingAt, exits } = await playShop("at 1 s: kill n1:application_init", true);
  expect(livingAt(2)).toEqual([]);
  expect(exits()).toMatchObject([{ reason: "killed", isDown: true }]);
});

test.each([
  [false, "root"],
  [true, "application_root"],
])(
  "the supervisor of children/0 is drawn, and gives up for good (platform: %s)",
  async (isOnPlatform, name) => {
    const text = SERVERS + simulationOf("def children, do: [Server.spec(A)]", isOnPlatform ? PLATFORM : "");
    const { run, livingAt, exits } = await play(text, `${GIVES_UP}\nat 2.6 s: fault a`, isOnPlatform);
    const { ownSystem, readApplication } = run.world.scenario;
    expect(livingAt(2.5)).toEqual(["A"]);
    const { rows } = ownSystem?.application.readPicture(run) ?? readApplication(run).application;
    expect(rows.map(({ label, kind }) => [label, kind])).toEqual([
      [name, "supervisor"],
      ["A", "worker"],
    ]);
    expect(livingAt(4)).toEqual([]);
    expect(exits()).toMatchObject([{ application: null, supervisor: { name, child: "A", maxRestarts: 3 } }]);
  },
);
