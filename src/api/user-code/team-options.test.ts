// @module-tag slow
// The options `network` and `results`, in both languages.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { listNeighbours } from "#mabeam/agents/own/network.ts";
import { readModelResults, readResultHistory, readTeamNetwork } from "#mabeam/platform/index.ts";
import { loadModel, playModel } from "./testkit/play-model.ts";

const elixir = (options, body = "") => `defmodule A do
  use MABEAM.Agent, count: 5, nodes: 3, parameters: [degree: 2], ${options}
  def init(agent), do: %{near: Enum.join(agent.neighbours, " ")}
  ${body}
end`;
const typescript = (options) =>
  `parameters: { degree: 2 }, defaults: { nodes: 3 }, ${options},
  agents: { a: { count: 5, init: (_ctx, { neighbours }) => ({ near: neighbours.join(" ") }) } }`;
const nearIn = ({ team }) => Object.values(team.agents).map(({ near }) => near.replaceAll("agent_0", ""));

describe("the option network", () => {
  it.each([
    [":ring", '"ring"', ["5 2", "1 3", "2 4", "3 5", "4 1"]],
    [":grid", '"grid"', ["2 4", "1 3 5", "2", "1 5", "2 4"]],
    [
      "[{0, 1}, {1, 0}, {:agent_02, :agent_04}]",
      '[[0, 1], [1, 0], ["agent_02", "agent_04"]]',
      ["2", "1 4", "", "2", ""],
    ],
  ])("%s gives the same neighbours in both languages", async (inElixir, inTypeScript, expected) => {
    expect(nearIn(await playModel("a.ex", elixir(`network: ${inElixir}`)))).toEqual(expected);
    expect(nearIn(await playModel("a.ts", typescript(`network: ${inTypeScript}`)))).toEqual(expected);
  });

  it("draws a random network from the seed, on which all nodes and the page agree", async () => {
    const first = await playModel("a.ex", elixir("network: {:random, :degree}"));
    const text = typescript('network: { random: "degree" }');
    expect(nearIn(await playModel("a.ts", text))).toEqual(nearIn(first));
    expect(nearIn(await playModel("a.ts", text, { seed: 2 }))).not.toEqual(nearIn(first));
    const drawn = [...readTeamNetwork(first.run.world.nodes[2]).neighbours.values()];
    expect(drawn.map((names) => names.join(" "))).toEqual(
      Object.values(first.team.agents).map(({ near }) => near),
    );
    expect(nearIn(await playModel("a.ts", text, { parameters: { degree: 4 } }))[0]).toBe("2 3 4 5");
  });

  it("gives each agent of a random network its degree, and connects them all from a degree of 2", () => {
    for (const size of [1, 2, 3, 6, 7, 20, 21])
      for (let degree = 0; degree < size; degree++) {
        const lists = listNeighbours({ shape: "random", degree }, size, size + degree);
        const lacking = lists.map(({ length }) => degree - length).filter(Boolean);
        expect(lacking).toEqual((size * degree) % 2 === 1 ? [1] : []);
        expect(
          lists.every((others, at) => others.every((other) => other !== at && lists[other].includes(at))),
        ).toBe(true);
        const reached = new Set([0]);
        for (const at of reached) for (const other of lists[at]) reached.add(other);
        if (degree >= 2) expect(reached.size).toBe(size);
      }
  });

  it("keeps a seed's random network, because runs depend on it", () => {
    expect(
      listNeighbours({ shape: "random", degree: 3 }, 8, 1)
        .map((others) => others.join(""))
        .join(" "),
    ).toMatchInlineSnapshot(`"234 237 014 016 025 467 357 156"`);
  });

  it.each([
    [
      "network: :star",
      "network must be :ring, :grid, {:random, degree} or a list of pairs such as {0, 1}; got :star",
    ],
    ["network: [[0, 1]]", "got [0, 1]"],
    [
      "network: {:random, 5}",
      "the degree must be a whole number from 0 to 4, because each agent has only 4 others; got 5",
    ],
    ["network: {:random, :size}", 'the degree names "size", which is not among the parameters'],
    [
      "network: [{0, 5}]",
      "a pair has 5, which is no agent; the agents are agent_01 to agent_05, or 0 to 4 by index",
    ],
    ["network: [{:agent_01, :agent_9}]", 'a pair has "agent_9", which is no agent'],
    ["network: [{2, 2}]", "a pair links agent_03 to itself"],
    [
      "results: [:gini]",
      "results must be a keyword list of functions of the states, such as [gini: &gini/1]",
    ],
    ["results: [n: fn -> 1 end]", "results must be a keyword list of functions"],
    ["results: [n: &map_size/1, n: &map_size/1]", "the result n is given twice"],
  ])("refuses %s in Elixir", async (options, problem) => {
    await expect(loadModel("a.ex", elixir(options))).rejects.toThrow(problem);
  });

  it.each([
    [
      typescript('network: "star"'),
      'network must be "ring", "grid", { random: degree } or a list of pairs; got "star"',
    ],
    [typescript('network: ["random", 2]'), "{ random: degree }"],
    [typescript("network: [[0, 1, 2]]"), "each link is a pair of agents; got [0,1,2]"],
    [typescript("results: { n: 1 }"), "results: n must be a function"],
    [typescript("results: { n: undefined }"), "results: n must be a function"],
    [typescript('results: { "a/b": () => 1 }'), '"a/b" must be a word'],
    ['agents: { a: { network: "ring" } }', "network belongs to the whole team"],
    ['network: "ring"', "needs the option agents"],
  ])("refuses a bad option in TypeScript (%#)", async (text, problem) => {
    await expect(loadModel("a.ts", text)).rejects.toThrow(problem);
  });

  it("refuses a run whose parameter is too large a degree", async () => {
    const scenario = await loadModel("a.ex", elixir("network: {:random, :degree}"));
    expect(scenario.checkFiles({ degree: 9, nodes: 3 }, {})).toContain("the parameter degree is 9");
  });

  it("is named when an agent reads neighbours without it", async () => {
    const { run } = await playModel("a.ex", elixir('title: "No network"'));
    expect(run.checks.firstViolation.text).toContain("agent.neighbours exists only with the option network");
  });
});

/** Each agent is awake for 10 ms, from 1.25 s or 1.255 s on, so both are awake only between two samples. */
const sleepers = (results) => `parameters: { scale: 10 }, defaults: { nodes: 1 }, ${results}
  agents: { sleeper: { count: 2, state: { isAwake: false, naps: 0 },
    onStart: (ctx, _state, { index }) => { ctx.sendAfter(1_250_000 + 5_000 * index - ctx.now(), ctx.self, "wake"); },
    onMessage(ctx, message, { naps }) {
      if (message === "wake") ctx.sendAfter(10_000, ctx.self, "sleep");
      return { isAwake: message === "wake", naps: naps + Number(message === "sleep") };
    } } }`;
const RESULTS = `results: {
  allAwake: (states) => Object.values(states).every(({ isAwake }) => isAwake),
  never: () => false,
  naps: (_states, team) => team.parameter("scale") * Object.values(team.states("sleeper")).reduce((sum, { naps }) => sum + naps, 0),
},`;

describe("the option results", () => {
  it("gives numbers, and the moment at which a condition first held, without changing the run", async () => {
    const { run, team, results } = await playModel("a.ts", sleepers(RESULTS));
    expect(Object.keys(results).slice(0, 3)).toEqual(["results/allAwake", "results/never", "results/naps"]);
    expect(results["results/allAwake"]).toBeGreaterThanOrEqual(1_255);
    expect(results["results/allAwake"]).toBeLessThan(1_256);
    expect(team.results.slice(1)).toEqual([
      { name: "never", type: "condition", heldAtUs: null },
      { name: "naps", type: "number", value: 20 },
    ]);
    expect(readResultHistory(run.samples, "naps")).toEqual([
      [1, 0],
      [2, 20],
    ]);
    expect(run.world.hash()).toBe((await playModel("a.ts", sleepers(""))).run.world.hash());
  });

  it("follows a rewind", async () => {
    const { run } = await playModel("a.ts", sleepers(RESULTS), { seconds: 1 });
    const { world } = run;
    const snapshot = world.snapshot();
    world.runUntil(2e6, Number.POSITIVE_INFINITY);
    const atEnd = readModelResults(world);
    world.restore(snapshot);
    expect(readModelResults(world)).toMatchObject([{ heldAtUs: null }, { heldAtUs: null }, { value: 0 }]);
    world.runUntil(2e6, Number.POSITIVE_INFINITY);
    expect(readModelResults(world)).toEqual(atEnd);
  });

  it("counts an agent that is down with its last state", async () => {
    const text = `defmodule A do
      use MABEAM.Agent, count: 3, nodes: 3, results: [size: &map_size/1, one_left_out: &(map_size(&1) < length(agents()))]
      def init(_), do: 0
      def step(n, _), do: n + 1
    end`;
    const { results } = await playModel("a.ex", text, { plan: "at 1.2s crash n2", seconds: 2.5 });
    expect([results["results/size"], results["results/one_left_out"]]).toEqual([3, null]);
  });

  it.each([
    [
      "a.ex",
      elixir(
        "network: :ring, results: [bad: &bad/1, n: &map_size/1]",
        "defp bad(states), do: 1 / (5 - map_size(states))",
      ),
      /a\.ex:4: \(ArithmeticError\)/,
    ],
    [
      "a.ex",
      elixir('network: :ring, results: [bad: fn _ -> "many" end, n: &map_size/1]'),
      /it returned "many"; a result is a number/,
    ],
    [
      "a.ts",
      typescript('network: "ring", results: { bad: (s) => s.nobody.near, n: () => 5 }'),
      /a\.ts:2.*TypeError/,
    ],
    [
      "a.ts",
      typescript('network: "ring", results: { bad: () => "many", n: () => 5 }'),
      /it returned "many"; a result is a number/,
    ],
    ["a.ts", typescript('network: "ring", results: { bad: () => 0 / 0, n: () => 5 }'), /it returned NaN/],
    ["a.ts", typescript('network: "ring", results: { bad() { for (;;); }, n: () => 5 }'), /endless loop/],
  ])("notes a result that fails, and keeps the run and the other results (%#)", async (name, text, cause) => {
    const { run, team, results } = await playModel(name, text);
    expect(team.notes).toEqual([expect.stringMatching(/^The result bad failed at 0\.\d s: /)]);
    expect(team.notes[0]).toMatch(cause);
    expect([results["results/bad"], results["results/n"], run.checks.firstViolation]).toEqual([
      null,
      5,
      undefined,
    ]);
  });
});

describe("the examples", () => {
  const play = (name, options) => playModel(name, readFileSync(`examples/agents/${name}`, "utf8"), options);

  it("the ring elects the highest id, which all know within a second", async () => {
    const { team, results } = await play("ring-election.ex");
    expect(team.fields.role).toEqual({ ":follower": 7, ":leader": 1 });
    expect([team.fields.leader.min, team.fields.leader.max]).toEqual([
      team.fields.id.max,
      team.fields.id.max,
    ]);
    expect(results["results/all_know_the_leader"]).toBeLessThan(1_700);
    expect(results["team/messages"]).toBe(team.messages.delivered);
    expect(results["team/messages"]).toBeGreaterThanOrEqual(3 * 8 - 1);
  });

  it("the epidemic reaches most people with three contacts each, and few with one", async () => {
    const share = async (contacts) =>
      (await play("epidemic.ex", { seconds: 12, parameters: { contacts } })).results[
        "results/percent_ever_infected"
      ];
    expect(await share(3)).toBeGreaterThan(60);
    expect(await share(1)).toBeLessThanOrEqual(10);
  });
});
