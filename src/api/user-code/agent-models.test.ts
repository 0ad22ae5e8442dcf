// @module-tag slow
// Models that were written before the options `network` and `results`: their runs, nested fields and notes.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { playModel } from "./testkit/play-model.ts";

const play = (path, options = {}) =>
  playModel(path.split("/").at(-1), readFileSync(path, "utf8"), { seconds: 3, seed: 42, ...options });

const MODELS = [
  "fixtures/agent-models/ring.ex",
  "fixtures/agent-models/twopc.ex",
  "fixtures/agent-models/virus.ex",
  "fixtures/agent-models/qlearn.ex",
  "fixtures/agent-models/colouring.ts",
  "examples/agents/traders.ex",
  "examples/agents/traders.ts",
  "examples/agents/average.ex",
  "examples/agents/contract-net.ex",
];

describe("a model without the newer options", () => {
  it.each(MODELS)("%s runs, and gets no note", async (path) => {
    const { run, team } = await play(path);
    expect(run.checks.firstViolation).toBeUndefined();
    expect(Object.keys(team)).toEqual(["kinds", "messages", "fields", "agents"]);
  });

  it("keeps its own meanings of the names network, results and neighbours", async () => {
    const text = `defmodule Old do
      use MABEAM.Agent, count: 3, parameters: [network: 2, results: 3, neighbours: 4]
      @network 10
      @results [20]
      def init(agent), do: %{network: network(), results: results(@results), neighbours: neighbours(agent), keys: map_size(agent)}
      def network, do: @network + parameter(:network)
      def results([first]), do: first + parameter(:results)
      def neighbours(agent), do: Map.get(agent, :neighbours, parameter(:neighbours))
    end`;
    const { team } = await playModel("old.ex", text);
    expect(team.agents.agent_01).toEqual({ network: 12, results: 23, neighbours: 4, keys: 5 });
    expect(team.results).toBeUndefined();
  });
});

describe("nested values", () => {
  it("become fields after the existing ones", async () => {
    const { team, results } = await play("fixtures/agent-models/qlearn.ex");
    expect(Object.keys(team.agents.agent_01)).toEqual(["move", "q", "reward", "round", "q.a", "q.b"]);
    expect(team.agents.agent_01.q).toContain(`a: ${team.agents.agent_01["q.a"]}`);
    expect(results["agents/q.a/sum"]).toBe(team.agents.agent_01["q.a"] + team.agents.agent_02["q.a"]);
  });

  it("are read from Elixir's maps, tuples and lists, unless they are large or opaque", async () => {
    const text = `defmodule Nest do
      use MABEAM.Agent, count: 1
      def init(_), do: [at: {1, 2.0}, q: %{{:cold, 1} => 0.5}, best: [id: 3, role: :boss], names: [:a], many: Enum.to_list(1..17), set: MapSet.new([1])]
    end`;
    const { team } = await playModel("nest.ex", text);
    expect(Object.entries(team.agents.agent_01).slice(6)).toEqual([
      ["at.0", 1],
      ["at.1", 2],
      ["q.cold.1", 0.5],
      ["best.id", 3],
      ["best.role", ":boss"],
    ]);
  });

  it("come after every kind's own fields, yield to a user's name, and are left out if the team has too many names", async () => {
    const agents = `{
      first: { state: { "w.0": 7, w: [1, 2] } },
      other: { count: 17, init: (_ctx, { name }) => ({ heard: { [name]: 1 }, n: 1 }) },
    }`;
    const { team } = await playModel("nest.ts", `agents: ${agents}`);
    expect(Object.keys(team.fields)).toEqual(["w.0", "w", "n", "w.1"]);
    expect(team.fields["w.0"].sum).toBe(7);
  });
});

describe("a silent mistake gets one note, and its run goes on", () => {
  it.each([
    ["monitor.ex", /^In handle_start, agent_0\d \(Watcher\) monitors agent_0\d by its name/],
    ["no-ctx.ts", /^In step, agent_0\d \(counter\) sets n to NaN\..*step\(ctx, state, agent\)/],
    [
      "die.ex",
      /^In step, agent_0\d \(Sheep\) exits with the reason normal, but its supervisor starts it again/,
    ],
  ])("%s", async (name, note) => {
    const { run, team } = await play(`fixtures/agent-models/${name}`);
    expect(team.notes).toEqual([expect.stringMatching(note)]);
    expect(run.checks.firstViolation).toBeUndefined();
    expect([run.stopped, run.world.nowUs]).toEqual([false, 3_000_000]);
  });

  const elixir = (line) => `defmodule A do
    use MABEAM.Agent, count: 2
    def init(_), do: %{n: 0}
    def step(state, agent) do
      _ = agent
      ${line}
      state
    end
  end`;

  it.each([
    ["Process.whereis(hd(agent.peers))", /looks up agent_0\d with whereis/],
    ["GenServer.whereis(hd(agent.peers))", /looks up agent_0\d with whereis/],
    ["Process.registered()", /lists processes/],
    ["Process.list()", /lists processes/],
    ["exit({:shutdown, :done})", null],
    ["exit(:crash)", null],
    ["Process.whereis(agent.name); IO.inspect(Process.info(self(), :status)); spawn(fn -> :ok end)", null],
  ])("in Elixir: %s", async (line, note) => {
    const { team } = await playModel("a.ex", elixir(line));
    expect(team.notes).toEqual(note ? [expect.stringMatching(note)] : undefined);
  });

  it.each([
    ["step: (ctx, s, { peers }) => { ctx.monitor(peers[0]); }, onMessage() {}", /monitors agent_0\d/],
    ["step: (ctx, s, { peers }) => { ctx.sendAfter(10, peers[0], 1); }", /with ctx.sendAfter/],
    ["step: (ctx, s) => ({ ...s, q: { a: s.q.b } })", /sets q\.a to undefined\..*use null/],
    ["step: (ctx, s) => ({ ...s, q: { a: [0 / 0] } })", /sets q\.a\.0 to NaN/],
    ["step: (ctx, s) => ({ ...s, q: { a: Infinity, b: null } })", null],
  ])("in TypeScript: %s", async (callbacks, note) => {
    const { team } = await playModel(
      "a.ts",
      `agents: { a: { count: 2, state: { q: { a: 1 }, leader: undefined }, ${callbacks} } }`,
    );
    expect(team.notes).toEqual(note ? [expect.stringMatching(note)] : undefined);
  });

  it("is no mistake on a single node", async () => {
    const { team } = await play("fixtures/agent-models/monitor.ex", { parameters: { nodes: 1 } });
    expect([team.notes, team.fields.down.sum]).toEqual([undefined, 0]);
  });

  it("setTimeout in an agent is refused with the manual's advice", async () => {
    const { run } = await playModel(
      "a.ts",
      "agents: { a: { count: 1, step: () => setTimeout(() => 1, 1) } }",
    );
    expect(run.checks.firstViolation.text).toContain("use sendToSelf(ctx, afterMs, message)");
  });
});
