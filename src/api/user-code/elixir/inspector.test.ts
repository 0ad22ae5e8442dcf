/** The inspector on a user's Elixir. */

import { expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { inspectProcess } from "#worker/views/inspect-process.ts";
import { scenarioOfElixir } from "./load-elixir.ts";

const text = `defmodule Archive do
  use GenServer
  def start_link(_), do: GenServer.start_link(Archive, nil, name: Archive)
  def init(_), do: {:ok, :ets.new(:lines, [:bag])}
  def handle_cast({:store, count}, table) do
    for n <- 1..count, do: :ets.insert(table, {:line, n})
    {:noreply, table}
  end
  def handle_call(:size, _, table), do: {:reply, :ets.info(table, :size), table}
end

defmodule Writer do
  use GenServer
  def start_link(_), do: GenServer.start_link(Writer, nil, name: Writer)
  def init(_), do: {:ok, Process.send_after(self(), :write, 100)}
  def handle_info(:write, _) do
    Registry.register(Names, "lobby", nil)
    Process.register(spawn(fn -> for(_ <- 1..30, do: :ets.new(:many, [])); Process.sleep(:infinity) end), Hoarder)
    GenServer.cast(Archive, {:store, 60})
    {:noreply, GenServer.call(Archive, :size)}
  end
end

defmodule App do
  use Application
  def start(_, _) do
    Process.register(spawn(fn -> for _ <- 1..99, do: (receive do: (_ -> :ok)) end), Ticker)
    spawn(fn -> Process.sleep(1); send(Ticker, :hello) end)
    for n <- 1..40, do: Process.send_after(Ticker, n, 10 * n)
    Supervisor.start_link([{Registry, keys: :unique, name: Names}, Archive, Writer], strategy: :one_for_one, name: Top)
  end
end`;

const scenario = await scenarioOfElixir({ fileName: "app.ex", text });
const run = new Run({
  scenario,
  seed: 1,
  parameters: { nodes: 2 },
  resources: {},
  inputs: [],
  defects: [],
  checks: false,
});
run.advance(500_000, Number.POSITIVE_INFINITY);

const inspect = (name: string, params: object = { messages: true }) =>
  inspectProcess(
    { run, params, driving: { playing: false } },
    String(run.world.nodes[0].names.get(`Elixir.${name}`)),
  );
const tablesOf = (name: string) => inspect(name).sections.filter(({ title }) => title.startsWith("Table"));

it("begins with what a process does, its supervisor and its name", () => {
  const { about, facts } = inspect("Archive");
  expect(about).toContain("callbacks of Archive");
  expect(facts.filter(({ isDetail }) => !isDetail).map(({ value }) => value)).toEqual(["Top", "Archive"]);
  expect(inspect("Writer").facts[1].value).toBe('Writer and "lobby"');
});

it("shows the first rows of the tables that the process owns", () => {
  const [{ title, rows }] = tablesOf("Archive");
  expect([title, rows.length, rows[0].text, rows[50].text]).toEqual([
    "Table :lines",
    51,
    "{:line, 1}",
    "and 10 more",
  ]);
  expect(tablesOf("Writer")).toEqual([]);
});

it("draws its messages in order, without those of its twin on another node", () => {
  const { participants, arrows } = inspect("Writer").messages;
  const lines = arrows.map(
    ({ from, to, kind, text }) => `${participants[from].name} > ${participants[to].name}: ${kind} ${text}`,
  );
  expect(lines.slice(-4)).toEqual([
    "Writer > Writer: message :write",
    "Writer > Archive: cast {:store, 60}",
    "Writer > Archive: call :size",
    "Archive > Writer: reply 60",
  ]);
});

it("looks for messages only while the page asks for them", () => {
  expect(inspect("Writer", {}).messages).toBeUndefined();
});

it("shows a Registry's entries as key, pid and value, and a limited number of tables", () => {
  expect(tablesOf("Names.PIDPartition0")).toMatchObject([
    { rows: [{ text: `{"lobby", ${inspect("Writer").target}, nil}` }] },
  ]);
  expect(tablesOf("Hoarder")).toHaveLength(20);
  expect(inspect("Hoarder").sections.map(({ title }) => title)).toContain("More tables");
});

it("names the peer of each message where several share a lifeline", () => {
  const { participants, arrows } = inspect("Top").messages;
  expect(participants.map(({ name }) => name)).toEqual(["Top", "others"]);
  expect(arrows.filter(({ to }) => to === 0).map(({ peer }) => peer)).toEqual(["Names", "Archive", "Writer"]);
});

it("keeps an exchange in view while the process's own ticks go on", () => {
  expect(inspect("Ticker").messages.arrows.map(({ text }) => text)).toEqual([":hello", "38", "39", "40"]);
});
