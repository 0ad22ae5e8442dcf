/** A script, the Playground and a test name the same deadlocks, and none where a reply can still come. */

import { describe, expect, it } from "vitest";
import { createSupervisionView } from "#dashboard/pages/supervisors/view/supervision-view.ts";
import { loadElixir, runScript } from "#elixir/index.ts";
import { openIexSession } from "#testing/testkit/iex-session.ts";
import { compileTests } from "./test-scenario.ts";

const MODULES = `defmodule Room do
  use GenServer
  def start_link(fun), do: GenServer.start_link(Room, fun)
  def start(names), do: for(name <- names, do: GenServer.start(Room, fn -> :ok end, name: name))
  def run(server, fun, timeout \\\\ :infinity), do: GenServer.call(server, fun, timeout)
  def ping(server), do: run(server, fn -> :ok end)
  def init(fun), do: {:ok, fun.()}
  def handle_call(fun, _from, state) when is_function(fun, 0), do: {:reply, fun.(), state}
  def handle_call(fun, from, state), do: {:noreply, {state, fun.(from)}}
  def handle_cast(fun, state), do: {:noreply, {state, fun.()}}
  def terminate(_reason, state), do: if(is_function(state), do: state.())
end
`;
const START = "Room.start([:a, :b, :c]); DynamicSupervisor.start_link(name: Rooms)";

const elixir = await loadElixir();
const sentencesIn = (text: string): readonly string[] => text.match(/(?<=^Deadlock: ).*(?=\.$)/gm) ?? [];

function inScript(code: string): readonly string[] {
  let printed = "";
  const compiled = elixir.compile({ file: "main.exs", text: `${MODULES}${START}\n${code}` });
  runScript(compiled, { write: (_device, bytes) => (printed += bytes) });
  expect(printed).not.toMatch(/\w+Error\)/);
  return sentencesIn(printed);
}

async function inPlayground(code: string): Promise<readonly string[]> {
  const { enter, view } = await openIexSession(`${MODULES}${START}`);
  enter(code);
  return view().lines.flatMap(({ kind, text }) => (kind === "notice" ? sentencesIn(text) : []));
}

/** The test always fails, because only a failure has a report. */
function inTest(code: string, seed: number): readonly string[] {
  const text = `${MODULES}defmodule RoomTest do\nuse ExUnit.Case\ntest "waits" do\n${START}\n${code}\nflunk()\nend\nend`;
  return sentencesIn(compileTests(elixir, [{ file: "room_test.exs", text }]).run(1, seed).failure ?? "");
}

const CASES: readonly (readonly [what: string, code: string, sentence?: string])[] = [
  [
    "calls without a timeout",
    "Room.run(:a, fn -> Room.run(:b, fn -> Room.ping(:a) end) end)",
    "a calls b, which calls a",
  ],
  [
    "calls whose timeout is caught",
    "Room.run(:a, fn -> try do Room.run(:b, fn -> Room.ping(:a) end, 50) catch :exit, _ -> :ok end end)",
    "a calls b, which calls a",
  ],
  [
    "requests that are both still in a mailbox",
    `for {from, to, ms} <- [{:a, :b, 5}, {:b, :a, 9}], do: GenServer.cast(from, fn -> Process.sleep(ms); Room.ping(to) end); Process.sleep(20)`,
    "a calls b, which calls a",
  ],
  [
    "an init that calls its supervisor",
    "DynamicSupervisor.start_child(Rooms, {Room, fn -> DynamicSupervisor.which_children(Rooms) end})",
    "Rooms waits for Room's init, which calls Rooms",
  ],
  [
    "an init that calls its starter",
    "Room.run(:a, fn -> Room.start_link(fn -> :sys.get_state(:a, :infinity) end) end)",
    "a waits for Room's init, which calls a",
  ],
  [
    "an awaited task",
    "Room.run(:a, fn -> Task.await(Task.async(fn -> Room.ping(:a) end), :infinity) end)",
    "a waits for Task, which calls a",
  ],
  [
    "one of many tasks",
    "Room.run(:a, fn -> Task.await_many(for(n <- 1..6, do: Task.async(fn -> if n == 4, do: Room.ping(:a), else: Process.sleep(n) end)), :infinity) end)",
    "a waits for Task, which calls a",
  ],
  ...[1, 2, 3].map(
    (place) =>
      [
        `task ${place} of three, while the others never end`,
        `Room.run(:a, fn -> Task.await_many(for(n <- 1..3, do: Task.async(fn -> if n == ${place}, do: Room.ping(:a), else: receive(do: (_ -> n)) end)), :infinity) end)`,
        "a waits for Task, which calls a",
      ] as const,
  ),
  [
    "many tasks that call their owner",
    "Room.run(:a, fn -> Task.yield_many(for(n <- 1..50, do: Task.async(fn -> Process.sleep(n); if rem(n, 5) > 0, do: Room.ping(:a) end)), :infinity) end)",
    "a waits for Task, which calls a",
  ],
  [
    "a wait for the first of two tasks",
    "Room.run(:a, fn -> Task.yield_many([Task.async(fn -> Room.ping(:a) end), Task.async(fn -> Process.sleep(5) end)], limit: 1) end)",
  ],
  [
    "a stream of tasks",
    "Room.run(:a, fn -> Enum.to_list(Task.async_stream(1..9, &if(&1 == 1, do: Room.ping(:a), else: Process.sleep(&1)), timeout: :infinity, max_concurrency: 2)) end)",
    "a waits for Task.async_stream, which waits for Task, which calls a",
  ],
  ...[
    "max_concurrency: 1",
    "max_concurrency: 2",
    "max_concurrency: 4",
    "max_concurrency: 2, ordered: false",
  ].map(
    (options) =>
      [
        `a stream that kills its stuck tasks, with ${options}`,
        `Room.run(:a, fn -> Enum.to_list(Task.async_stream(1..4, fn _ -> Room.ping(:a) end, timeout: 50, on_timeout: :kill_task, ${options})) end)`,
        "a waits for Task.async_stream, which waits for Task, which calls a",
      ] as const,
  ),
  [
    "an unordered stream that is cut short",
    "Room.run(:a, fn -> Enum.take(Task.async_stream(1..2, &if(&1 == 1, do: Room.ping(:a), else: Process.sleep(5)), ordered: false), 1) end)",
  ],
  [
    "an ordered stream that is cut short",
    "Room.run(:a, fn -> Enum.take(Task.async_stream(1..2, &if(&1 == 2, do: Room.ping(:a), else: Process.sleep(5))), 1) end)",
  ],
  [
    "an ordered stream whose first task is stuck, while the other never ends",
    "Room.run(:a, fn -> Enum.take(Task.async_stream(1..2, &if(&1 == 1, do: Room.ping(:a), else: receive(do: (_ -> 1))), timeout: :infinity), 1) end)",
    "a waits for Task.async_stream, which waits for Task, which calls a",
  ],
  [
    "an unordered stream whose tasks are all stuck",
    "Room.run(:a, fn -> Enum.take(Task.async_stream(1..40, fn n -> Process.sleep(div(n, 40)); Room.ping(:a) end, ordered: false, timeout: :infinity, max_concurrency: 40), 1) end)",
    "a waits for Task.async_stream, which waits for Task, which calls a",
  ],
  [
    "a wait for two of three tasks, of which two are stuck",
    "Room.run(:a, fn -> Task.yield_many(for(n <- 1..3, do: Task.async(fn -> if n < 3, do: Room.ping(:a) end)), limit: 2, timeout: :infinity) end)",
    "a waits for Task, which calls a",
  ],
  [
    "a server that stops its caller",
    "Room.run(:a, fn -> Room.run(:b, fn -> GenServer.stop(:a) end) end)",
    "a calls b, which waits for a",
  ],
  [
    "a child that traps exits and has itself terminated",
    `{:ok, room} = DynamicSupervisor.start_child(Rooms, {Room, fn -> Process.flag(:trap_exit, true) end}); GenServer.cast(room, fn -> DynamicSupervisor.terminate_child(Rooms, self()) end); Process.sleep(20)`,
    "Rooms waits for Room, which calls Rooms",
  ],
  [
    "a long ring",
    `names = for n <- 1..9, do: :"s#{n}"; Room.start(names); Enum.reduce([:s1 | Enum.reverse(names)], nil, fn name, rest -> fn -> Room.run(name, rest) end end).()`,
    "s1 calls s2, which calls s3, and so on through 9 processes, until s9 calls s1",
  ],
  ["a chain of calls", "Room.run(:a, fn -> Room.run(:b, fn -> Room.ping(:c) end) end)"],
  [
    "a server that replies before it calls back",
    "Room.run(:a, fn -> Room.run(:b, fn from -> GenServer.reply(from, :ok); Room.ping(:a) end) end); Room.ping(:b)",
  ],
  [
    "a reply that is left to another process",
    `Room.run(:a, fn -> Room.run(:b, fn from -> spawn(fn -> Process.sleep(9); GenServer.reply(from, :ok) end); GenServer.cast(:b, fn -> Room.ping(:a) end) end) end)`,
  ],
  [
    "a child that has itself terminated",
    `{:ok, room} = DynamicSupervisor.start_child(Rooms, {Room, fn -> :ok end}); GenServer.cast(room, fn -> DynamicSupervisor.terminate_child(Rooms, self()) end); Process.sleep(20)`,
  ],
  [
    "processes that only monitor each other",
    "for {from, to} <- [a: :b, b: :a], do: GenServer.cast(from, fn -> Process.monitor(to); receive do: ({:DOWN, _, _, _, _} -> :ok) end); Process.sleep(20)",
  ],
];

describe.each(CASES)("%s", (_what, code, sentence) => {
  const expected = sentence === undefined ? [] : [sentence];
  it("in a script", () => expect(inScript(code)).toEqual(expected));
  it("in the Playground", async () => expect(await inPlayground(code)).toEqual(expected));
  it("in a test", () => {
    for (const seed of [1, 2, 3]) expect(inTest(code, seed)).toEqual(expected);
  });
});

it("follows calls between nodes", async () => {
  const { enter, view } = await openIexSession(MODULES, { parameters: { nodes: 3 } });
  enter("Room.start([:a]); :rpc.call(:n2, Room, :start, [[:b]])");
  enter(
    "Room.run(:a, fn -> Room.run({:b, :n2}, fn from -> GenServer.reply(from, 1); Room.ping({:a, :n1}) end) end)",
  );
  enter("Room.run(:a, fn -> Room.run({:b, :n2}, fn -> Room.ping({:a, :n1}) end) end)");
  expect(view().lines.flatMap(({ text }) => sentencesIn(text))).toEqual([
    "a on n1 calls b on n2, which calls a on n1",
  ]);
});

it("follows a remote procedure call", async () => {
  const { enter, view } = await openIexSession(MODULES, { parameters: { nodes: 3 } });
  enter("Room.start([:a]); Room.run(:a, fn -> :rpc.call(:n2, Room, :ping, [{:a, :n1}]) end)");
  expect(view().lines.flatMap(({ text }) => sentencesIn(text))).toEqual([
    expect.stringMatching(
      /^a on n1 waits for #PID.* on n1, which waits for #PID.* on n2, which calls a on n1$/,
    ),
  ]);
});

it("has the deadlock as the headline while it lasts, also after a rewind", async () => {
  const { driver, enter } = await openIexSession(`${MODULES}${START}`);
  const { run } = driver;
  const headline = (): string | undefined =>
    createSupervisionView().render(run, driver.driving(), {}, driver.timeline).deadlock;
  enter("GenServer.cast(:a, fn -> Room.run(:b, fn -> Process.sleep(100); Room.ping(:a) end, 1000) end)");
  const before = run.capture();
  const headlinesFromThere = (): readonly (string | undefined)[] =>
    [50_000, 500_000, 1_000_000].map((us) => {
      run.advance(run.world.nowUs + us, Infinity);
      return headline();
    });
  const expected = [undefined, "Deadlock: a calls b, which calls a.", undefined];
  expect(headlinesFromThere()).toEqual(expected);
  run.restore(before);
  expect(run.deadlocks.found).toEqual([]);
  expect(headlinesFromThere()).toEqual(expected);
});
