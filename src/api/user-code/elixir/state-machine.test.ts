/** Observers treat an Elixir `:gen_statem` as any server. */

import { expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { inspectProcess } from "#worker/views/inspect-process.ts";
import { runScenario } from "../../run-scenario.ts";
import { scenarioOfElixir } from "./load-elixir.ts";

const text = `defmodule Light do
  def child_spec(_), do: %{id: Light, start: {:gen_statem, :start_link, [{:local, Light}, Light, 0, []]}}
  def callback_mode, do: :state_functions
  def init(changes), do: {:ok, :red, changes, {:state_timeout, 500, :go}}
  def red(:state_timeout, :go, changes), do: {:next_state, :green, changes + 1}
end

defmodule Crossing do
  use Application
  def start(_, _), do: Supervisor.start_link([Light], strategy: :one_for_one)
end

defmodule Sim do
  use MABEAM.Simulation, nodes: 1
  def invariant_red, do: with(%{n1: {:green, _} = state} <- states(Light), do: {:error, state}, else: (_ -> :ok))
end`;

const scenario = await scenarioOfElixir({ fileName: "app.ex", text });

it("the inspector shows a machine's module, state and data, also after a restart", () => {
  const inputs = [{ atUs: 700_000, action: { kind: "kill_process", target: "n1:Light" } }];
  const parameters = { nodes: 1 };
  const run = new Run({ scenario, seed: 1, parameters, resources: {}, inputs, defects: [], checks: false });
  const shownAt = (timeUs: number): string => {
    run.advance(timeUs, Number.POSITIVE_INFINITY);
    const target = String(run.world.nodes[0].names.get("Elixir.Light"));
    const context = { run, params: {}, timeline: undefined, driving: { playing: false } };
    return JSON.stringify(inspectProcess(context, target));
  };
  expect(shownAt(600_000)).toMatch(/gen_statem, module .*Light.*\{:green, 1\}/);
  expect(shownAt(900_000)).toContain("{:red, 0}");
});

it("an invariant reads a machine's state and data", async () => {
  const { invariants } = await runScenario(scenario, { until: "1s" });
  expect(invariants.find(({ id }) => id === "red")?.violation).toBe("{:green, 1}");
});
