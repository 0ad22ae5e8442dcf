// @module-tag slow
/** A voting policy in Elixir, on the platform. */

import { readFileSync } from "node:fs";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { loadElixir, policyOf } from "#elixir/index.ts";
import { readAgentStates, readTeam } from "#mabeam/platform/index.ts";
import { playFeatures } from "#testing/testkit/sim/run-with-features.ts";
import { scenarioOfElixir } from "./load-elixir.ts";

const elixir = await loadElixir();
const SMALL = { nodes: 2, agentsPerNode: 1, taskEveryMs: 2_000, trialEveryTasks: 0 };
const PLAN = "at 1 s: propose learning_rate = 0.00001\nat 2 s: propose momentum = 0.9";

let warned: string[] = [];
beforeEach(() => {
  warned = [];
  vi.spyOn(console, "warn").mockImplementation((text) => warned.push(text));
});
afterEach(() => vi.restoreAllMocks());

const policyWith = (body: string): string =>
  `defmodule Policy do\n  def vote(ballot, state) do\n    ${body}\n  end\nend\n`;

async function play(text: string, more = {}) {
  const scenario = await scenarioOfElixir({ fileName: "policy.ex", text });
  const { run } = playFeatures({ ...SMALL, ...more }, PLAN, 1, { scenario });
  run.advance(3_000_000, Number.POSITIVE_INFINITY);
  return { run, summary: scenario.summarize(run.world.nodes, run.world) };
}

function callOnce(text: string, seed = 1) {
  const files = [{ file: "policy.ex", text }];
  const ballot = {
    agent: "agent_01",
    changes: [{ variable: "optimiser", from: "sgd", to: "adam" }],
    loss: { margin: 0 },
  };
  return policyOf(elixir.compileProject(files), files)?.vote({
    ballot,
    state: null,
    seed,
    timeUs: 2_000_000,
  });
}

it("runs the example, and names nothing after Python", async () => {
  const { run, summary } = await play(readFileSync("examples/voting-policy.ex", "utf8"));
  const { nodes, scenario } = run.world;
  expect(summary.elixir).toMatchObject({ calls: 4, failures: 0 });
  expect(readTeam(nodes).proposals[0].votes[0].reason).toMatch(/^gain of -?\d/);
  const shown = [
    scenario.title,
    scenario.features.map(({ id, title, summary }) => [id, title, summary]),
    run.checks.states(),
    [...nodes[0].names.keys()],
    summary,
  ];
  expect(JSON.stringify([shown, [...readAgentStates(nodes).values()]])).not.toMatch(/python/i);
});

it.each([4, 0])("decides the votes and keeps each agent's state, at stage %i", async (stage) => {
  const { run } = await play(policyWith('{{:accept, "vote #{state || 0}"}, (state || 0) + 1}'), { stage });
  const { variables, proposals } = readTeam(run.world.nodes);
  expect(variables.learning_rate.value).toBe(0.000_01);
  expect(proposals.map(({ votes }) => votes[0].reason)).toEqual(["vote 0", "vote 1"]);
  expect(run.checks.firstViolation).toBeUndefined();
});

it("ends the agent when it raises, and reports the file and line once", async () => {
  const { summary } = await play(policyWith("{ballot.missing, state}"));
  expect(summary.elixir.lastFailure).toMatchObject({ line: 3, error: expect.stringContaining("(KeyError)") });
  expect(warned).toEqual([expect.stringContaining("policy.ex:3: Policy.vote/2")]);
});

it("gives the ballot as a map, and may print, sleep and draw numbers", () => {
  const text = policyWith("IO.inspect(ballot); Process.sleep(5); {:abstain, :rand.uniform()}");
  expect(callOnce(text)).toMatchObject({ ok: true, decision: "abstain" });
  expect(callOnce(text).output.replace(/\s+/g, " ")).toContain(
    'changes: [%{from: "sgd", to: "adam", variable: :optimiser}], loss: %{margin: 0.0}',
  );
  expect(callOnce(text).state).toBe(callOnce(text).state);
  expect(callOnce(text, 2).state).not.toBe(callOnce(text).state);
});

it.each([
  ["vote(ballot, state)", "endless loop", 3],
  ["Process.sleep(1); vote(ballot, state)", "endless loop", 2],
  ["receive do: (:never -> {:accept, state})", "did not return", 2],
  [":accept", "must return {vote, state}; got :accept", 2],
  ["{:yes, state}", "got :yes", 2],
  ["exit(:tired)", "(exit) :tired", 3],
  ["{:accept, Enum.to_list(1..30_000)}", "more than 100,000 characters", 2],
])("fails for %s", (body, error, line) => {
  expect(callOnce(policyWith(body))).toMatchObject({
    ok: false,
    error: expect.stringContaining(error),
    line,
  });
});

it("takes a server's vote/2 for no policy", () => {
  expect(
    callOnce("defmodule Poll do\n use GenServer\n def vote(pid, choice), do: {pid, choice}\nend"),
  ).toBeUndefined();
});

it("loads a stored policy that defines platform_edition/0", async () => {
  const text = policyWith("{ballot, state}").replace("\n", "\ndef platform_edition, do: 2\n");
  const { title, loadNotes = [] } = await scenarioOfElixir({ fileName: "policy.ex", text });
  expect([title, loadNotes]).toEqual([expect.stringContaining("Elixir"), []]);
});
