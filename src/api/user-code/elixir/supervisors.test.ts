// @module-tag slow
// What the Supervisors page forecasts, tells and draws for Elixir programs.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { Timeline } from "#analysis/timeline/timeline.ts";
import { createRegistryView } from "#dashboard/pages/registry/view/registry-view.ts";
import { restartToDraw } from "#dashboard/pages/supervisors/ui/last-restart.tsx";
import { createProcessesView } from "#dashboard/pages/supervisors/view/processes/processes-view.ts";
import { createSupervisionView } from "#dashboard/pages/supervisors/view/supervision-view.ts";
import { foldTree } from "#dashboard/parts/picture/supervision/tree-fold.ts";
import { layOutTree } from "#dashboard/parts/picture/supervision/tree-layout.ts";
import { compareForecasts } from "#testing/testkit/sim/compare-forecasts.ts";
import { prepareInputs } from "#worker/load-console.ts";
import { scenarioOfElixir } from "./load-elixir.ts";

const CHAT = `defmodule Chat.Room do
  use GenServer, restart: :temporary
  def start_link(name), do: GenServer.start_link(__MODULE__, name, name: {:via, Registry, {Chat.Rooms, name}})
  def init(_), do: {:ok, 0}
end
children = [{Registry, keys: :unique, name: Chat.Rooms}, {DynamicSupervisor, name: Chat.RoomSupervisor}]
Supervisor.start_link(children, strategy: :one_for_one)
for name <- ["lobby", "garden"], do: DynamicSupervisor.start_child(Chat.RoomSupervisor, {Chat.Room, name})`;

/** Three workers in a Registry exceed their supervisor's restart limit together, and one takes time to terminate. */
const POOL = `defmodule Worker do
  use GenServer
  def start_link(id), do: GenServer.start_link(__MODULE__, id, name: {:via, Registry, {Names, id}})
  def init(id), do: {:ok, id}
end
defmodule Slow do
  use GenServer
  def start_link(_), do: GenServer.start_link(__MODULE__, 0)
  def init(_), do: {:ok, Process.flag(:trap_exit, true)}
  def terminate(_, _), do: Process.sleep(50)
end
defmodule Pool do
  use Supervisor
  def start_link(_), do: Supervisor.start_link(__MODULE__, 0)
  def init(_) do
    workers = for id <- 1..3, do: Supervisor.child_spec({Worker, id}, id: id)
    Supervisor.init([Slow | workers], strategy: :one_for_one, max_restarts: 2)
  end
end
Supervisor.start_link([{Registry, keys: :unique, name: Names}, Pool], strategy: :rest_for_one)`;

/** No supervisor: a link, a monitor, a stale pid, a table, and a process that crashes in any case. */
const LOOSE = `{:ok, store} = Agent.start(fn -> :ets.new(:rows, [:named_table]) end, name: Store)
start = fn name, work -> Process.register(spawn(work), name) end
repeat = fn work -> fn -> for _ <- 1..100, do: (Process.sleep(300); work.()) end end
start.(:linked, fn -> Process.link(store); Process.sleep(:infinity) end)
start.(:watcher, fn -> Process.monitor(store); receive do: (_ -> :ok) end)
start.(:caller, repeat.(fn -> Agent.get(store, & &1) end))
start.(:reader, repeat.(fn -> :ets.lookup(:rows, 1) end))
start.(:doomed, fn -> Process.sleep(1500); exit(:tired) end)
for n <- 1..3, do: send(:linked, n)`;

/** The foreman starts `size.()` nameless workers whenever it starts. */
const crew = (size: string) => `defmodule Docker do
  use Agent, restart: :temporary
  def start_link(_), do: Agent.start_link(fn -> :idle end)
end
{:ok, starts} = Agent.start(fn -> 0 end)
hire = fn ->
  start = Agent.get_and_update(starts, &{&1, &1 + 1})
  for _ <- 1..(${size}), do: DynamicSupervisor.start_child(:crew, Docker)
end
foreman = %{id: :foreman, start: {Agent, :start_link, [hire, [name: :foreman]]}}
Supervisor.start_link([{DynamicSupervisor, name: :crew}, foreman], strategy: :one_for_all)`;

async function open(text: string) {
  const scenario = await scenarioOfElixir({ fileName: "program.exs", text });
  const run = new Run({
    scenario,
    seed: 1,
    parameters: { nodes: 1, ...scenario.newRunParameters },
    resources: {},
    checks: false,
  });
  const timeline = new Timeline({ run });
  const pass = () => run.advance(run.world.nowUs + 1e6, Number.POSITIVE_INFINITY);
  const render = (params = {}) => createSupervisionView().render(run, { playing: false }, params, timeline);
  const rowOf = (name: string) => Object.values(render().rows).find(({ label }) => label === name);
  const kill = (name: string) => {
    run.world.take({ kind: "kill_process", target: rowOf(name).pid, reason: "kill" });
    pass();
    return render();
  };
  pass();
  return { run, timeline, render, kill, select: (name: string) => render({ at: rowOf(name).id }) };
}

function drawn(assigns): string[] {
  const options = {
    node: "n1",
    subject: assigns.focus?.row,
    isSelected: true,
    opened: [],
    linesMax: 12,
    indentedLevels: 0,
  };
  return layOutTree(foldTree(assigns, options), 0, 30).items.map(({ label, note }) =>
    `${label} ${note}`.trim(),
  );
}

test.each(Object.entries({ CHAT, POOL, LOOSE }))(
  "the forecast is the real kill, for every process of %s",
  async (_, text) => {
    expect(compareForecasts((await open(text)).run).size).toBeGreaterThanOrEqual(10);
  },
);

test("rooms die with the Registry that they are linked to, under one name everywhere", async () => {
  const { run, select, kill } = await open(CHAT);
  const rooms = 'Chat.Room "lobby" and Chat.Room "garden"';
  const before = select("Chat.Rooms.PIDPartition0");
  expect(before.preview.summary).toBe(
    `If it crashes, ${rooms} stop too: linked to it. Only Chat.Rooms.PIDPartition0 comes back.`,
  );
  expect(before.focus.relations.map(({ label }) => label).join(" and ")).toBe(rooms);
  expect(drawn(before)).toContain('Chat.Room "lobby" would stop');
  expect(
    createProcessesView()
      .render(run, {}, {})
      .rows.map(({ label }) => label),
  ).toContain('Chat.Room "lobby"');
  const after = kill("Chat.Rooms.PIDPartition0");
  expect(after.crash.cards).toMatchObject([
    { detail: `${rooms} stopped too: linked to it.` },
    { title: "Chat.Rooms restarted it." },
    {
      tone: "warning",
      title: `${rooms} did not come back.`,
      detail: "A temporary child is never restarted.",
    },
  ]);
  expect(drawn(after)).toEqual(
    expect.arrayContaining(['Chat.Room "lobby" stopped', "Chat.Rooms.PIDPartition0 restarted"]),
  );
  expect(restartToDraw(after).lanes.filter(({ caption }) => caption.includes("linked to"))).toHaveLength(2);
});

test("a pool that is refilled is told so, in the forecast and afterwards", async () => {
  const { select, kill } = await open(crew("3 + 0 * start"));
  const { preview } = select("foreman");
  expect(preview.headline[1]).toBe("foreman and crew come back, and 3 new Docker processes are started.");
  const after = kill("foreman");
  expect(after.crash.cards[2]).toMatchObject({ tone: "good", title: "3 new Docker processes were started." });
  expect(after.crash.lines).toEqual(preview.lines);
  expect(drawn(after).filter((item) => item.startsWith("Docker"))).toEqual(Array(3).fill("Docker new"));
  expect(kill("Docker").crash.cards[2].title).toBe("It did not come back.");
});

test("a pool that is refilled in part has its living workers before the dead one", async () => {
  const after = (await open(crew("3 - start"))).kill("foreman");
  expect(after.crash.cards[2]).toMatchObject({
    tone: "warning",
    detail: "2 new Docker processes were started.",
  });
  expect(drawn(after).filter((item) => item.startsWith("Docker"))).toEqual([
    "Docker new",
    "Docker new",
    "Docker stopped",
  ]);
});

test("a server that replaces a worker over its exit, or refills its pool after a delay, is recognised", async () => {
  const { kill } = await open(`defmodule Worker do
  use Agent, restart: :temporary
  def start_link(_), do: Agent.start_link(fn -> :idle end)
end
defmodule Pool do
  use GenServer
  def start_link(_), do: GenServer.start_link(Pool, 0, name: Pool)
  def init(_), do: {:ok, for(_ <- 1..2, do: Process.send_after(self(), :hire, 200))}
  def handle_info(_hire_or_down, state) do
    {:ok, worker} = DynamicSupervisor.start_child(:workers, Worker)
    Process.monitor(worker)
    {:noreply, state}
  end
end
Supervisor.start_link([{DynamicSupervisor, name: :workers}, Pool], strategy: :one_for_all)`);
  expect(kill("Worker").crash.cards.map(({ title }) => title)).toEqual([
    "You killed Worker.",
    "workers did not restart it.",
    "A new Worker process was started.",
  ]);
  expect(kill("Pool").crash.cards[2].title).toBe("2 new Worker processes were started.");
});

test("one kill exhausts a supervisor while a child of the old branch still holds its name", async () => {
  const { select, kill } = await open(`defmodule Slow do
  use GenServer
  def start_link(_), do: GenServer.start_link(__MODULE__, 0, name: :slow)
  def init(_), do: {:ok, Process.flag(:trap_exit, true)}
  def terminate(_, _), do: Process.sleep(50)
end
branch = %{id: :branch, type: :supervisor, start: {Supervisor, :start_link, [[Slow], [strategy: :one_for_one, name: :branch]]}}
{:ok, top} = Supervisor.start_link([branch], strategy: :one_for_one, name: :top)
Process.unlink(top)`);
  expect(select("branch").preview.summary).toContain(
    "top exceeds its restart limit, because the old slow still holds its name.",
  );
  expect(kill("branch").crash.cards[1]).toMatchObject({
    title: "top gave up.",
    detail: "3 restarts of branch failed, because the old slow still held its name (already_started).",
  });
});

test("a restart that fails in init is told with its error", async () => {
  const { kill } = await open(`{:ok, starts} = Agent.start(fn -> 1 end)
init = fn -> 1 / Agent.get_and_update(starts, &{&1, 0}) end
{:ok, top} = Supervisor.start_link([%{id: :a, start: {Agent, :start_link, [init, [name: :ratio]]}}], strategy: :one_for_one)
Process.unlink(top)`);
  expect(kill("ratio").crash.cards[1].detail).toMatch(
    /^3 restarts of ratio failed with reason .*ArithmeticError/,
  );
});

test("unsupervised processes are drawn, and each exit has its cause", async () => {
  const { render, kill } = await open(LOOSE);
  expect(drawn(render())).toEqual(expect.arrayContaining(["Store no supervisor", "linked 3 in mailbox"]));
  expect(
    kill("Store").crash.lines.map((line) => line.replace("reader and caller", "caller and reader")),
  ).toEqual([
    "Exit of Store: killed from outside.",
    "Exit of linked: linked to Store.",
    "Exit of watcher: in response to the exit of Store.",
    "Exit of caller and reader: unable to reach Store.",
    "No restart of Store, linked, watcher, caller and reader: no supervisor.",
  ]);
});

test("only a process that had no supervisor is drawn as stopped without one", async () => {
  const loose = await open(LOOSE);
  expect(drawn(loose.kill("Store"))).toContain("Store stopped, no supervisor");
  const { run, render, kill } = await open(`{:ok, top} = DynamicSupervisor.start_link(name: :top)
job = %{id: :job, restart: :temporary, start: {Agent, :start_link, [fn -> 0 end, [name: :job]]}}
{:ok, pid} = DynamicSupervisor.start_child(top, job)
spawn(fn -> Process.monitor(pid); receive do: (_ -> Process.sleep(3000); DynamicSupervisor.stop(top)) end)`);
  expect(drawn(kill("job"))).toContain("job stopped");
  // The supervisor has now stopped too, so the job is drawn directly below its node.
  run.advance(run.world.nowUs + 3e6, Number.POSITIVE_INFINITY);
  expect(drawn(render())).toContain("job stopped");
});

test("the process without a supervisor is named, because a linked one is told before", async () => {
  const { kill } = await open(`{:ok, bank} = Agent.start(fn -> 0 end, name: Bank)
Process.register(spawn(fn -> Process.link(bank); Process.sleep(:infinity) end), :teller)`);
  expect(kill("Bank").crash.cards.slice(0, 2)).toMatchObject([
    { detail: "teller stopped too: linked to it." },
    { title: "Bank had no supervisor, and nobody has restarted it." },
  ]);
});

test("a copy without the kill decides about exits that no signal explains", async () => {
  const { select } = await open(`{:ok, store} = Agent.start(fn -> 0 end, name: Store)
Process.register(spawn(fn -> Process.sleep(1200); true = Process.alive?(store); Process.sleep(:infinity) end), :checker)
Process.register(spawn(fn -> Process.sleep(1300); send(:nobody, 1) end), :doomed)`);
  expect(select("Store").preview.summary).toBe("If it crashes, checker stops too. Both stay down.");
});

test("a kill in the console is the user's, and a module that only the copy has defined stays there", async () => {
  const text = `Process.exit(GenServer.whereis({:via, Registry, {Chat.Rooms, "lobby"}}), :kill)
Process.sleep(300); IO.inspect(Code.ensure_loaded?(Late)); defmodule(Late, do: def(one, do: 1)); Late.one()`;
  const action = { kind: "console", target: "n1", text };
  await prepareInputs([{ atUs: 0, action }]);
  const [watched, alone] = [await open(CHAT), await open(CHAT)];
  for (const { run } of [watched, alone]) {
    run.world.take(action);
    run.advance(1.1e6, Number.POSITIVE_INFINITY);
  }
  const { crash, preview } = watched.select('Chat.Room "garden"');
  expect(crash.cards[0].title).toBe('You killed Chat.Room "lobby".');
  expect(preview.summary).toContain("It stays down");
  for (const { run } of [watched, alone]) run.advance(2e6, Number.POSITIVE_INFINITY);
  expect(watched.run.world.hash()).toBe(alone.run.world.hash());
});

test("a supervisor with nearly 10,000 children is drawn in a few lines, with the one whose mailbox grows", async () => {
  const { select, render } =
    await open(`Supervisor.start_link([{Task.Supervisor, name: Crowd}], strategy: :one_for_one)
pids = for _ <- 1..9_990, do: elem(Task.Supervisor.start_child(Crowd, fn -> Process.sleep(:infinity) end), 1)
for n <- 1..40, do: send(Enum.at(pids, 9_000), n)`);
  const items = drawn(render());
  expect(items.length).toBeLessThan(15);
  expect(items.join()).toMatch(/Task 40 in mailbox.*9.98\d more/);
  expect(select("Crowd").preview.summary).toMatch(
    /^If it crashes, 9.990 Task processes stop too: linked to it\. Only Crowd comes back\.$/,
  );
}, 120_000);

test("a child that takes long to start is not forecast to stay down", async () => {
  const { run, select } = await open(
    `Supervisor.start_link([{Agent, fn -> Process.sleep(1500) end}], strategy: :one_for_one)`,
  );
  run.advance(2e6, Number.POSITIVE_INFINITY);
  expect(select("Agent").preview.summary).toContain("The restart takes longer");
});

test("the story has the exits that a timer delays, and not those that were due anyway", async () => {
  const { select, kill } = await open(`{:ok, store} = Agent.start(fn -> 0 end, name: Store)
start = fn name, work -> Process.register(spawn(work), name) end
start.(:poller, fn -> Process.sleep(1200); true = Process.alive?(store); Process.sleep(:infinity) end)
start.(:doomed, fn -> Process.sleep(1300); exit(:tired) end)
late = fn -> Process.monitor(store); receive do: (_ -> Process.send_after(self(), :stop, 600)); receive do: (:stop -> exit(:alone)) end
Supervisor.start_link([Supervisor.child_spec({Task, late}, restart: :permanent)], strategy: :one_for_one)
start.(:sleeper, fn -> Process.monitor(store); receive do: (_ -> Process.sleep(700)) end)`);
  const { lines } = select("Store").preview;
  const { crash } = kill("Store");
  expect(crash.exited.map(({ label, isBack }) => [label, isBack])).toEqual([
    ["Store", false],
    ["poller", false],
    ["Task", true],
    ["sleeper", false],
  ]);
  expect(crash.lines).toEqual(lines);
});

test("a forecast in the background holds up no frame, and is that of its moment while the run goes on", async () => {
  const [{ run, select }, alone] = [await open(LOOSE), await open(LOOSE)];
  const { preview } = select("Store");
  const view = createSupervisionView();
  view.background.isDeferred = true;
  const render = () => view.render(run, { playing: true }, { at: preview.row }).preview;
  expect(render()).toBeNull();
  let steps = 0;
  for (; !view.background.step(); steps++) run.advance(run.world.nowUs + 50_000, Number.POSITIVE_INFINITY);
  expect(steps).toBeGreaterThan(5);
  expect(render()).toEqual(preview);
  alone.run.advance(run.world.nowUs, Number.POSITIVE_INFINITY);
  expect(run.world.hash()).toBe(alone.run.world.hash());
});

async function openConsole() {
  const opened = await open(":ok");
  const enter = async (text: string, linesMax = 12) => {
    const action = { kind: "console", target: "n1", text };
    await prepareInputs([{ atUs: 0, action }]);
    opened.timeline.act(action);
    opened.timeline.advance(opened.run.world.nowUs + 100_000, Number.POSITIVE_INFINITY);
    const items = foldTree(opened.render(), {
      node: "n1",
      opened: [],
      linesMax,
      indentedLevels: 0,
      isCompact: true,
    });
    return layOutTree(items, 0, 30)
      .items.filter(({ label }) => label !== "script")
      .map(({ label, note, isLinked }) => `${isLinked ? "~ " : ""}${label} ${note}`.trim());
  };
  return { ...opened, enter };
}

test("the compact picture has only the program's processes, with their names and what they hold", async () => {
  const { enter, select } = await openConsole();
  await enter(CHAT);
  const items = await enter(`defmodule Echo, do: def(start, do: spawn(fn -> Process.sleep(:infinity) end))
Echo.start(); Process.group_leader(); :timer.send_interval(9_000, :tick)
DynamicSupervisor.start_child(Chat.RoomSupervisor, {Chat.Room, {:room, 1}})
Agent.start_link(fn -> :ets.insert(:ets.new(:lines, []), {1}) end)
Task.async(fn -> Process.sleep(500) end)`);
  expect(items).toEqual([
    "Supervisor one_for_one",
    "Chat.Rooms Registry, 3 names",
    "Chat.RoomSupervisor one_for_one",
    'Chat.Room "garden" state: 0',
    'Chat.Room "lobby" state: 0',
    "Chat.Room 1 state: 0",
    "iex",
    "~ Agent table :lines, 1 row",
    "~ Task",
    "Echo",
  ]);
  expect(select("Chat.Rooms").focus.relations).toHaveLength(3);
});

test("what an entry starts is in view, however many older processes there are", async () => {
  const { enter } = await openConsole();
  await enter("for n <- 1..300, do: Agent.start(fn -> n end)");
  const items = await enter("Agent.start(fn -> :new end)", 6);
  expect(items).toEqual(expect.arrayContaining(["iex", "Agent state: :new"]));
  expect(items.length).toBeLessThanOrEqual(6);
});

test("the next entry ends the story of a kill, and its own crash is told at once", async () => {
  const { enter, kill, render } = await openConsole();
  await enter("for name <- [A, B], do: Agent.start(fn -> 0 end, name: name)");
  expect(kill("A").crash.isLatest).toBe(true);
  await enter("1");
  expect(render().crash.isLatest).toBe(false);
  await enter("Agent.cast(B, &(1 / &1))");
  const { isLatest, cards } = render().crash;
  expect([isLatest, cards[0].title]).toEqual([true, "B crashed."]);
  expect(cards[0].detail).toContain("ArithmeticError");
});

test("workers that a restarted server's own child starts again are back", async () => {
  const { enter, select } = await openConsole();
  await enter(`pool = fn -> for n <- 1..2, do: Agent.start_link(fn -> n end) end
Supervisor.start_link([{Agent, fn -> Agent.start_link(pool, name: Pool) end}], strategy: :one_for_one)`);
  expect(select("Pool").preview.headline).toEqual([
    "If Pool crashes, 3 Agent processes stop too: linked to it.",
    "All come back.",
  ]);
});

test("the Registry page lists the runtime's names only in a search", async () => {
  const { enter, run } = await openConsole();
  await enter("Registry.start_link(keys: :unique, name: Names)");
  const labels = (filter: string) =>
    createRegistryView()
      .render(run, {}, { filter })
      .lanes.map(({ label }) => label);
  expect([labels(""), labels("IEx")]).toEqual([["Names"], ["IEx.Server"]]);
});

test.each([
  ["", ["A", "poller"]],
  ["; Process.send_after(:other, :stop, 100)", ["A"]],
])("a kill in the console is not blamed for what else its entry does: %s", async (rest, expected) => {
  const { enter, run, render } = await openConsole();
  await enter(`{:ok, a} = Agent.start(fn -> 0 end, name: A)
Process.register(spawn(fn -> Process.sleep(500); true = Process.alive?(a); Process.sleep(:infinity) end), :poller)
Process.register(spawn(fn -> receive do: (:stop -> :ok) end), :other)`);
  await enter(`Process.exit(a, :kill)${rest}`);
  run.advance(run.world.nowUs + 1e6, Number.POSITIVE_INFINITY);
  expect(render().crash.exited.map(({ label }) => label)).toEqual(expected);
});

test("the forecast of a quiet playing run follows a process that begins to trap exits", async () => {
  const { run, select } = await open(`{:ok, store} = Agent.start(fn -> 0 end, name: Store)
spawn(fn -> Process.link(store); Process.sleep(3000); Process.flag(:trap_exit, true); Process.sleep(:infinity) end)`);
  const [view, at] = [createSupervisionView(), select("Store").preview.row];
  const summary = () => view.render(run, { playing: true }, { at }).preview.summary;
  expect(summary()).toContain("stops too");
  run.advance(4e6, Number.POSITIVE_INFINITY);
  expect(summary()).toContain("no other process stops");
});
