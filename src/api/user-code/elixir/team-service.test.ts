/** Agents in Elixir beside an application. */

import { describe, expect, it } from "vitest";
import { playTeam } from "./testkit/play-team.ts";

const FEATURE = `def platform_feature do
    [
      id: :shop,
      settings: ["shop.share": [initial: 1.0, min: 0, max: 9], "shop.mode": [initial: "a", choices: ["a", "b"]]],
      metrics: ["shop.orders": [kind: :counter, event: [:order]], "shop.share": [kind: :gauge, event: [:order], measurement: :share]],
      variables: [[name: :share, setting: "shop.share"]]
    ]
  end`;

/** `body` begins on line 4. */
const fileOf = (body: string, { options = "count: 1", feature = FEATURE } = {}): string => `defmodule Bee do
  use MABEAM.Agent, ${options}
  def init(_agent), do: %{seen: nil}
  ${body}
  def handle_message(_message, state, _agent), do: state
end
defmodule Shop do
  use MABEAM.Simulation, nodes: 1
  def workload do
    :telemetry.execute([:order], %{share: Application.get_env(:shop, :share, 0)})
    Process.sleep(100)
    workload()
  end
  ${feature}
end`;

const seeing = (expression: string): string =>
  `def step(_state, _agent), do: %{seen: inspect(${expression})}`;

describe("a team beside an application", () => {
  it("changes its settings, which keep their types, and reads its metrics", async () => {
    const body = `def handle_start(state, _agent) do
        propose(:share, 2)
        propose(:mode, "b")
        state
      end
      ${seeing('{variable(:share), variable(:mode), Application.get_env(:shop, :mode), metric("shop.share"), metric("shop.orders", :count)}')}`;
    const team = await playTeam(
      fileOf(body, { options: 'count: 1, variables: [mode: [setting: "shop.mode"]]' }),
    );
    expect(team.agentsAt(4)[0].fields).toEqual({ seen: '{2.0, "b", "b", 2, 5}' });
    expect(team.violation()).toBeUndefined();
  });

  it("gets a rate as a float, also a whole one", async () => {
    const team = await playTeam(fileOf(seeing('Float.round(metric("shop.orders"), 1)')));
    expect([team.agentsAt(4)[0].fields, team.violation()]).toEqual([{ seen: "10.0" }, undefined]);
  });

  it.each([FEATURE, ""])("has its invariants, with and without platform_feature/0", async (feature) => {
    const body = `${seeing(":done")}\n  def invariant_idle(states), do: states.agent_01.seen == nil`;
    const team = await playTeam(fileOf(body, { feature }));
    team.agentsAt(3);
    expect(team.violation()).toMatch(/^idle: /);
  });

  it.each([
    ['metric("shop.order")', /team.ex:4: there is no metric "shop.order"; did you mean shop.orders\?/],
    ['metric("shop.share", :p95)', /team.ex:4: the gauge shop.share has no statistic "p95"; it has value/],
    ["variable(:shares)", /team.ex:4: .*there is no variable :shares; did you mean :share\?/],
  ])("names the mistake in %s", async (call, reason) => {
    const team = await playTeam(fileOf(seeing(call)));
    team.agentsAt(3);
    expect(team.violation()).toMatch(reason);
  });

  it.each([
    [{ options: "nodes: 4" }, /^team.ex:2: .*give nodes to use MABEAM.Simulation/],
    [{ options: "count: :bees" }, /^team.ex:2: .*count names "bees"/],
    [
      { feature: FEATURE.replace('setting: "shop.share"', 'setting: "shop.shar"') },
      /^team.ex:14: .*did you mean shop.share/,
    ],
  ])("refuses %j at its line", async (options, reason) => {
    await expect(playTeam(fileOf("", options))).rejects.toThrow(reason);
  });
});
