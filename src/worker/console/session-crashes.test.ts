// @module-tag slow
/** The Playground tells every crash of an entry, and says when calls have waited in a circle. */

import { expect, it } from "vitest";
import { createSupervisionView } from "#dashboard/pages/supervisors/view/supervision-view.ts";
import { openIexSession } from "#testing/testkit/iex-session.ts";

const PROGRAM = `defmodule Clerk do
  use GenServer
  def start_link(name), do: GenServer.start_link(Clerk, 0, name: name)
  def child_spec(name), do: %{id: name, start: {Clerk, :start_link, [name]}}
  def init(n), do: {:ok, n}
  def handle_call([], _from, n), do: {:reply, n, n}
  def handle_call({:sleep, ms}, _from, n), do: {:reply, Process.sleep(ms), n}
  def handle_call({:call, next, request, ms}, _from, n), do: {:reply, GenServer.call(next, request, ms), n}
  def handle_call([next | rest], _from, n), do: {:reply, GenServer.call(next, rest), n}
  def handle_cast(:crash, _n), do: raise("no")
end

Registry.start_link(keys: :unique, name: Desks)
desk = &{:via, Registry, {Desks, &1}}
Supervisor.start_link(for(name <- [:a, :b, :c], do: {Clerk, name}), strategy: :one_for_one, max_restarts: 9)`;

async function storyAfter(...entries: readonly string[]) {
  const { driver, enter } = await openIexSession(PROGRAM);
  for (const entry of entries) enter(`${entry}; Process.sleep(600)`);
  return createSupervisionView().render(driver.run, driver.driving(), {}, driver.timeline).crash;
}

it("tells both crashes of a deadlock, and marks both rows as restarted", async () => {
  const story = await storyAfter("GenServer.call(:a, [:b, :a], 9000)");
  expect(story).toMatchObject({
    deadlock: "Deadlock: a calls b, which calls a.",
    others: "b also crashed, and was restarted.",
    exited: [
      { label: "a", isBack: true },
      { label: "b", isBack: true },
    ],
  });
  expect(story.lines.join("\n")).toMatch(/Exit of a: .*Exit of b: /s);
});

it.each([
  [
    "three servers",
    "GenServer.call(:a, [:b, :c, :a], 9000)",
    /^Deadlock: a calls b, which calls c, which calls a/,
  ],
  [
    "a call without a timeout",
    "GenServer.call(:a, {:call, :b, {:call, :a, [], :infinity}, 100})",
    /a calls b, which calls a/,
  ],
  [
    "pids",
    "[x, y] = for _ <- 1..2, do: elem(GenServer.start(Clerk, 0), 1); GenServer.call(x, [y, x], 9000)",
    /Clerk #PID<.*> calls Clerk #PID</,
  ],
  [
    "names in a registry",
    "for n <- 1..2, do: GenServer.start(Clerk, 0, name: desk.(n)); GenServer.call(desk.(1), [desk.(2), desk.(1)], 9000)",
    /Clerk 1 calls Clerk 2, which/,
  ],
])("finds a circle with %s", async (_what, entry, sentence) => {
  expect((await storyAfter(entry)).deadlock).toMatch(sentence);
});

it("sees no circle in two calls that timed out one after the other", async () => {
  const slowCall = (from: string, to: string): string =>
    `spawn(fn -> GenServer.call(${from}, {:call, ${to}, {:sleep, 200}, 100}) end); Process.sleep(500)`;
  const story = await storyAfter(`${slowCall(":a", ":b")}; ${slowCall(":b", ":a")}`);
  expect([story.deadlock, story.others]).toEqual([undefined, expect.stringMatching(/^b .*also crashed/)]);
});

it("tells the crashes of the last entry only, also one that nothing restarts", async () => {
  const story = await storyAfter(
    "GenServer.cast(:c, :crash)",
    "GenServer.start(Clerk, 0, name: :loose); for name <- [:a, :b, :loose], do: GenServer.cast(name, :crash)",
  );
  expect(story.exited.map(({ label }) => label)).toEqual(["a", "b", "loose"]);
  expect(story.others).toBe("b and loose also crashed, and loose did not come back.");
});

it("gives a row each to children whose long ids differ only at their ends", async () => {
  const names = ["One", "All"].map((end) => `Supervise.Strategies.Examples.SuperviseOneFor${end}`);
  const { driver, enter } = await openIexSession(PROGRAM);
  enter(`Supervisor.start_link(for(name <- [${names}], do: {Clerk, name}), strategy: :one_for_one)`);
  enter(`GenServer.cast(${names[0]}, :crash); Process.sleep(600)`);
  const { rows, crash } = createSupervisionView().render(driver.run, driver.driving(), {}, driver.timeline);
  expect(Object.values(rows).map(({ label }) => label)).toEqual(expect.arrayContaining(names));
  expect(rows[crash.exited[0].id].label).toBe(names[0]);
});
