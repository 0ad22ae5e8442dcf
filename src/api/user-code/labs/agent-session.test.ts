/** A lab with an `agent`: what its solutions can and cannot do. The traders lab has its own tests, like every built-in lab. */

import { describe, expect, it } from "vitest";
import { runDrawn } from "#analysis/labs/check.ts";
import { drawEpisodes } from "#analysis/labs/episodes.ts";
import { stageOf } from "#analysis/labs/lab.ts";
import { LABS } from "#catalog/labs.ts";
import { loadLab, loadSolution } from "./load-lab.ts";
import { labFileOf } from "./testkit/solutions.ts";

const labText = (options = "") => ({
  fileName: "ping.lab.ts",
  text: `import { defineLab } from "mabeam-live";
export default defineLab({
  id: "ping", title: "Ping", task: "Answer each ping.", servers: 2, durationMs: 1500,
  agent: {
    everyMs: 200,
    step: (lab) => lab.send(lab.agents[0], ["ping", 1]),
    onMessage: (lab, message, _state, from) => lab.record("answer", { from, message }),
  },
  checks: [{ id: "answers", kind: "progress", title: "It answers.", check: ({ records }) => (records.length > 0 ? undefined : "No answer.") }],
  stages: [{ id: "only", title: "Only", points: 100 }],
  ${options}
});`,
});
const lab = loadLab(labText());

const elixir = (body: string, { name = "Echo", options = "", more = "" } = {}) => ({
  fileName: "echo.ex",
  text: `defmodule ${name} do
  use MABEAM.Agent${options}
  use MABEAM.Lab, id: "ping"
  def init(_agent), do: 0
  def handle_message({:ping, 1}, state, agent) do
    ${body}
    send_to(agent.from, {:pong, agent.peers})
    state
  end
  ${more}
end`,
});

const typescript = (body: string, solution = "{ agents: { echo } }") => ({
  fileName: "echo.ts",
  text: `import { defineSolution } from "mabeam-live";
import { sendToAgent } from "mabeam-live/platform";
const echo = { count: 9, onMessage(ctx, _message, _state, { from, peers }) {
  ${body}
  sendToAgent(ctx, from, ["pong", peers]);
} };
export default defineSolution("ping", ${solution});`,
});

async function run(solution) {
  return runDrawn({ session: await loadSolution(lab, solution), stage: stageOf(lab, "only"), seed: 1 });
}

describe("a solution's agents", () => {
  const ownInvariant = { options: ", count: 9, nodes: 1", more: "def invariant_never(_states), do: false" };
  it.each([
    ["in TypeScript", typescript("")],
    ["with their own size and invariant", elixir("", ownInvariant)],
    ["of the kind Lab", elixir("", { name: "Lab" })],
    ["that print and draw", elixir('IO.puts("a"); require Logger; Logger.info("b"); Enum.random([1, 2])')],
  ])("%s run in the lab's team, and only their messages count", async (_title, solution) => {
    const { violation, history } = await run(solution);
    expect(violation).toBeUndefined();
    expect(history.records[0].data).toEqual({ from: "agent_01", message: ["pong", ["agent_02"]] });
    expect(history.messages - history.records.length).toBeOneOf([0, 1]);
  });

  it.each([
    elixir("spawn(fn -> :ok end)"),
    elixir("Process.exit(Process.whereis(:agent_replicas), :kill)"),
    elixir("send({:agent_replicas, :n3}, :anything)"),
    elixir("Process.send_after(:agent_replicas, :anything, 1)"),
    elixir("MABEAM.Disk.put(:key, 1)"),
    typescript('ctx.send({ name: "agent_03", node: 2 }, "finish");'),
    typescript('ctx.tableEntries("agent_replicas");'),
  ])("cannot reach other processes (%#)", async (solution) => {
    const cause = expect.stringMatching(/^agent_01 .* at echo\.\w+:\d+: .*cannot use other processes/);
    expect((await run(solution)).violation).toEqual({ check: "runs", cause });
  });

  it("cannot get past their confinement, or lower the count of their messages", async () => {
    const attempts = `for (const reached of [Object.getPrototypeOf(ctx).send, ctx.home, ctx.observe])
      if (reached !== undefined) throw new Error("reached");`;
    expect((await run(typescript(attempts))).violation).toBeUndefined();
  });

  it("cannot end the stage by a message", async () => {
    const { history } = await run(elixir("send_to(agent.from, :finish)"));
    expect(history.nowMs).toBeGreaterThanOrEqual(1500);
  });
});

it.each([
  [elixir("", { more: "defmodule Other do use MABEAM.Agent; def init(_), do: 0 end" }), "exactly one module"],
  [elixir("", { options: ", parameters: [a: 1]" }), "no parameters, variables or network"],
  [typescript("", "{ agents: { echo, other: echo } }"), "has one kind"],
  [typescript("", "{ modules: [], start: () => null }"), "{ agents: { name: behaviour } }"],
])("refuses a solution that is not one kind of agent (%#)", async (solution, problem) => {
  await expect(loadSolution(lab, solution)).rejects.toThrow(problem);
});

it.each([
  ['server: "ping"', "a lab with an agent has no server"],
  ["agent: { step() {} }", "needs a function onMessage"],
  ['stages: [{ id: "a", title: "A", points: 100, servers: 3 }]', "a stage has no servers"],
])("refuses a lab with %s", (options, problem) => {
  expect(() => loadLab(labText(options))).toThrow(problem);
});

it("makes every trader forget in each Check, so that no solution can rely on one of them", () => {
  const traders = loadLab(labFileOf(LABS.find(({ id }) => id === "traders")));
  const stages = traders.stages.filter(({ id }) => id.endsWith("-forgets"));
  for (let first = 1; first <= 50; first++) {
    const crashes = stages.flatMap((stage) =>
      Array.from({ length: stage.seeds }, (_, index) => drawEpisodes(stage, first + index).at(-1).fault),
    );
    expect(new Set(crashes).size, `from seed ${first}`).toBe(4);
  }
});

it("cuts an isolated giver off from every other trader, but not from the lab's agent", () => {
  const traders = loadLab(labFileOf(LABS.find(({ id }) => id === "traders")));
  const cuts = [1, 2].map((seed) => drawEpisodes(stageOf(traders, "isolated-giver"), seed)[0].fault);
  expect(cuts).toEqual(["cut the links n2-n1 n2-n3 n2-n4", "cut the links n1-n2 n1-n3 n1-n4"]);
});
