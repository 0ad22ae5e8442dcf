/** A state or message that grows without end is a named mistake, and a large one that real models have is not. */

import { describe, expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { openScenario, settingsOf } from "../options.ts";
import { playTeam } from "../user-code/elixir/testkit/play-team.ts";
import { loadCode } from "../user-code/load.ts";
import { whyTooLarge } from "./agent-callback.ts";

const STATE = "its state has more than 500,000 values";
const MESSAGE = "it sent a message with more than 500,000 values";

it("counts items, text and typed arrays up to the limit", () => {
  expect(whyTooLarge("state", Array(499_999).fill(1))).toBeUndefined();
  expect(whyTooLarge("state", "x".repeat(3_999_999))).toBeUndefined();
  const half = Array(250_000).fill(1);
  const tooLarge = [
    Array(500_000).fill(1),
    "x".repeat(4e6),
    new Float64Array(500_000),
    { a: half, b: half },
    { ["x".repeat(4e6)]: 1 },
  ];
  for (const term of tooLarge) expect(whyTooLarge("state", term)).toContain(STATE);
});

it("counts a term that is deeper than the call stack", () => {
  let term = [];
  for (let depth = 0; depth < 50_000; depth++) term = [term];
  expect(whyTooLarge("state", term)).toBeUndefined();
  expect(whyTooLarge("message", Array(10).fill(term))).toContain(MESSAGE);
});

describe("in Elixir", () => {
  /** Each agent sends its state to another. `handle_message/3` is on line 5. */
  async function violationOf(first: string, next: string) {
    const team = await playTeam(`defmodule Bee do
      use MABEAM.Agent, count: 2, nodes: 1, every_ms: 20
      def init(_agent), do: ${first}
      def step(state, agent), do: tap(state, &send_to(agent.peers, &1))
      def handle_message(heard, state, agent), do: ${next}
    end`);
    team.agentsAt(1.5);
    return team.violation();
  }

  it.each([
    ["[:rumour]", "state ++ heard", STATE],
    ['"rumour"', "state <> heard", STATE],
    ["1", "{state, heard}", STATE],
    ["%{}", "Map.put(state, now_ms(), heard)", STATE],
    ["[1]", "tap(state, fn _ -> send_to(agent.from, [heard, heard]) end)", MESSAGE],
    ["[1]", "tap(state, fn _ -> send(self(), {heard, heard}) end)", MESSAGE],
  ])("%s, then %s", async (first, next, reason) => {
    expect(await violationOf(first, next)).toMatch(
      new RegExp(`^agents_run: agent_0\\d \\(Bee\\) failed in Bee.handle_message/3 at team.ex:5: ${reason}`),
    );
  });

  it.each(["Enum.to_list(1..300_000)", "Map.new(1..90_000, &{&1, 0.5})"])(
    "admits %s, as the guide says",
    async (first) => {
      expect(await violationOf(first, "state")).toBeUndefined();
    },
  );
});

describe("in TypeScript", () => {
  /** `onMessage` begins on line 5, and its body is on line 6. */
  async function play(first: string, body: string, option = "agents: { bee: { ...bee, count: 2 } }") {
    const text = `import { defineFeature } from "mabeam-live";
      import { definePlatform, sendToAgent, sendToSelf } from "mabeam-live/platform";
      const bee = { state: ${first}, everyMs: 20,
        step: (ctx, state, { peers }) => sendToAgent(ctx, peers, state),
        onMessage(ctx, heard, state, { from }) {
          ${body}
        } };
      export default definePlatform({ features: [defineFeature({ id: "hive", ${option} })] });`;
    const parameters = { nodes: 1 };
    const scenario = await openScenario(loadCode({ fileName: "hive.ts", text }), parameters);
    const run = new Run(settingsOf(scenario, { parameters }));
    run.advance(1_500_000, Number.POSITIVE_INFINITY);
    return run;
  }

  it.each([
    ["[1]", "return [...state, ...heard];", `5: ${STATE}`],
    ['"rumour"', "return state + heard;", `5: ${STATE}`],
    ["1", "return { mine: state, theirs: heard };", `5: ${STATE}`],
    ["1", "sendToAgent(ctx, from, [heard, heard]);", `6: ${MESSAGE}`],
    ["1", "sendToSelf(ctx, 1, [heard, heard]);", `6: ${MESSAGE}`],
    ["1", "ctx.send(ctx.self, [heard, heard]);", `6: ${MESSAGE}`],
    [
      "1",
      "for (const us of [1, 2]) ctx.sendAfter(us, ctx.self, 1);",
      "6: its mailbox has more than 10,000 messages",
    ],
  ])("%s, then %s", async (first, body, reason) => {
    expect((await play(first, body)).checks.firstViolation?.text).toMatch(
      new RegExp(`^agent_0\\d \\(bee\\) failed in onMessage at hive.ts:${reason}`),
    );
  });

  it("a hook of the learning agents ends the run", async () => {
    await expect(play("1", "return [state, heard];", "agent: bee")).rejects.toThrow(
      new RegExp(`hive.ts:5: ${STATE}.*\\(in onMessage of agent_0\\d\\)`),
    );
  });
});
