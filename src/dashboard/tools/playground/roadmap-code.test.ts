// @module-tag slow

import { expect, test } from "vitest";
import { describeEntryOutcome } from "#analysis/console/entry-outcome.ts";
import { openIexSession } from "#testing/testkit/iex-session.ts";
import { FIRST_EXAMPLE } from "./examples.ts";
import { DEBT_PROGRAMS } from "./roadmap-code.ts";

/** The Playground's headline for a script, after so much virtual time. */
async function headlineOf(text: string, ms = 10_000): Promise<string | undefined> {
  const { driver, view } = await openIexSession(text);
  driver.command({ kind: "step_time", us: 1_000 * ms });
  while (driver.tick());
  const entry = view().lines.find(({ kind }) => kind === "entry");
  const outcome = driver.timeline.exchanges?.outcomeOf(entry?.id ?? "");
  return outcome && describeEntryOutcome(outcome).join(" ");
}

const { registry, calls, supervision } = DEBT_PROGRAMS;

// As on the BEAM, a sleep takes a millisecond longer than it asks for.
test.each([
  [registry.before, "Names stored :config_server in its own state. The table :backend stayed empty."],
  [registry.after, "Names stored :config_server in the table :backend. Its own state did not change."],
  [
    calls.before,
    "4 callers waited in line for Events. It handles one request at a time, so the waits ranged from 201 ms to 804 ms.",
  ],
  [calls.after, "4 senders did not wait for Events. It worked through the 4 casts in 804 ms."],
  [supervision.before, undefined],
])("the headline tells the point of a debt's file: %#", async ({ text }, headline) => {
  expect(await headlineOf(text)).toBe(headline);
});

test.each([
  ["before", ":ok"],
  ["after", "{:error, :refused}"],
] as const)("%s the registry's fix, a second owner of the name gets %s", async (side, reply) => {
  const claim = "Task.await(Task.async(fn -> GenServer.call(Names, {:register, :config_server}) end))";
  const { lines } = (
    await openIexSession(`${registry[side].text}IO.inspect(${claim}, label: "second")`)
  ).view();
  expect(lines.map(({ text }) => text).join("")).toContain(`second: ${reply}`);
});

const PRINTER = `defmodule Printer do
  use GenServer
  def init(_), do: {:ok, 0}
  def handle_call({:print, ms}, _, n), do: {:reply, Process.sleep(ms), n}
  def handle_call({:note, key}, _, n), do: {:reply, :ets.insert(:log, {key, n}), n + 1}
  def handle_call(:count, _, n), do: {:reply, n, n}
end
GenServer.start(Printer, nil, name: Printer)
`;
const callers = (count: number, call: string): string =>
  `${PRINTER}for _ <- 1..${count}, do: spawn(fn -> ${call} end)`;

test("other programs get their own figures, at the moment shown", async () => {
  const text = callers(9, "GenServer.call(Printer, {:print, 50})");
  expect(await headlineOf(text)).toMatch(/^9 callers waited .* from 51 ms to 459 ms/);
  expect(await headlineOf(text, 120)).toMatch(/^7 callers are waiting in line for Printer/);
});

test("a caller that gives up has waited only until its timeout", async () => {
  const call =
    "try do GenServer.call(Printer, {:print, 200}, 300) catch :exit, _ -> Process.sleep(:infinity) end";
  expect(await headlineOf(callers(3, call))).toMatch(/from 201 ms to 301 ms/);
});

test("quick calls, a single slow one, a read and a routine write have no such headline", async () => {
  expect(await headlineOf(callers(9, "GenServer.call(Printer, :count)"))).toBeUndefined();
  expect(await headlineOf(callers(1, "GenServer.call(Printer, {:print, 500})"))).toBeUndefined();
  const table = ":ets.new(:log, [:named_table, :public])\n";
  expect(await headlineOf(`${PRINTER}${table}GenServer.call(Printer, :count)`)).toBeUndefined();
  expect(await headlineOf(`${FIRST_EXAMPLE.text}\n${FIRST_EXAMPLE.entries.join("\n")}`)).toBeUndefined();
  expect(await headlineOf(`${PRINTER}${table}GenServer.call(Printer, {:note, "a"})`)).toMatch(
    /^Printer stored "a" in the table :log/,
  );
});
