// @module-tag slow
/** The platform's Elixir API in a user's file, and a user's own modules of the same names. */

import { expect, it } from "vitest";
import { OUTPUT_EVENT, outputTextOf } from "#elixir/index.ts";
import { playFeatures } from "#testing/testkit/sim/run-with-features.ts";
import { runScenario } from "../../run-scenario.ts";
import { scenarioOfElixir } from "./load-elixir.ts";

const town = (workload: string): string => `defmodule Town do
  use MABEAM.Simulation, nodes: 1
  def children, do: []
  def workload do
    ${workload}
    Process.sleep(:infinity)
  end
  def platform_feature do
    tax = [name: :tax, type: :float, min: 0, max: 1, initial: 0.0]
    [variables: [tax], defaults: [agents_per_node: 1, tuning: :off]]
  end
end
`;

async function outputOf(text: string, fileName = "town.ex"): Promise<string> {
  const { run } = playFeatures({ nodes: 1 }, "", 1, { scenario: await scenarioOfElixir({ fileName, text }) });
  let output = "";
  run.onDomainEvent = ({ name, data }) => {
    if (name === OUTPUT_EVENT) output += outputTextOf(data);
  };
  run.advance(2_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return output;
}

it("lets a file on the platform propose, read settings and import the API, also from the Playground", async () => {
  const text = town(`import MABEAM.Coordination
    IO.inspect(elem(propose_variable_change(:tax, 0.25), 1).outcome)
    IO.inspect(get_variable(:tax))
    IO.inspect(Foundation.Config.get([:cluster, :nodes]))`);
  expect(await outputOf(text, "town.iex.ex")).toBe(":accepted\n{:ok, 0.25}\n{:ok, 1}\n");
});

it("runs the roadmap's three snippets as they are written, in a file that defines their free names", async () => {
  const text = town(`{request, agent_id} = {{:get, [:cluster, :nodes]}, :agent_01}
    {:ok, config_pid} = Foundation.ProcessRegistry.lookup(:production, :config_server)
    IO.inspect(config_pid == Process.whereis(:config_server))
    MABEAM.Foundation.Interface.with_service_fallback(
      :config_server,
      fn pid -> GenServer.call(pid, request) end,
      fn -> get_cached_config() end
    )
    |> IO.inspect()
    MABEAM.Events.emit_agent_event(agent_id, :parameter_updated, %{variable: :learning_rate, value: 0.01})
    |> IO.inspect()
    {:ok, consensus} = MABEAM.Coordination.propose_variable_change(:batch_size, 128)
    IO.inspect(consensus.outcome in [:accepted, :rejected])
    {:ok, events} = MABEAM.Events.query_agent_history(agent_id)
    IO.inspect(for %{type: :parameter_updated, data: data} <- events, do: data.value)`).replace(
    "  def children",
    "  def get_cached_config, do: :cached\n  def children",
  );
  expect(await outputOf(text)).toBe("true\n{:ok, 1}\n:ok\ntrue\n[0.01]\n");
});

it("prefers the user's module of the same name, also one that is defined after its use", async () => {
  const own = `defmodule MABEAM.Coordination do\n  def get_variable(_), do: :mine\nend\n`;
  const text = town("import MABEAM.Coordination\n IO.inspect(get_variable(:tax))") + own;
  expect(await outputOf(text)).toBe(":mine\n");
});

it("runs a project with its own MABEAM.Agent as an application, without the platform's API", async () => {
  const text = `defmodule Worker do
  use MABEAM.Agent
end
defmodule MABEAM.Agent do
  defmacro __using__(_), do: quote(do: def(hello, do: :own))
end
:own = Worker.hello()
false = Code.ensure_loaded?(MABEAM.Coordination)`;
  const report = await runScenario(await scenarioOfElixir({ fileName: "own.exs", text }), { until: "100ms" });
  expect(report.scenario).toBe("elixir-application");
  expect(report.invariants.flatMap(({ violation }) => violation ?? [])).toEqual([]);
});
