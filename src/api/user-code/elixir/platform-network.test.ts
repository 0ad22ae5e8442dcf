/** On the platform, an application loses messages in a cut only together with the connection, as on the BEAM. */

import { expect, test } from "vitest";
import { OUTPUT_EVENT, outputTextOf } from "#elixir/index.ts";
import { playTeam } from "./testkit/play-team.ts";

/** n1 sends n2 the numbers up to 40, one every 50 ms. */
const streamOf = (platform) => `defmodule Stream.Simulation do
  use MABEAM.Simulation, nodes: 2
  def children, do: [{Task, fn -> play(node()) end}]
  ${platform}

  defp play(:n1), do: Enum.each(1..40, &(Process.sleep(50) && send({:listener, :n2}, &1)))
  defp play(:n2) do
    Process.register(self(), :listener)
    :net_kernel.monitor_nodes(true)
    listen(0)
  end

  defp listen(40), do: IO.puts("end")
  defp listen(last) do
    receive do
      {change, _} -> IO.puts(change); listen(last)
      n -> if(n != last + 1, do: IO.puts("gap")); listen(n)
    end
  end
end`;

test.each([
  ["cut n1-n2 for 300 ms", "end"],
  ["cut n1>n2 for 950 ms", "end"],
  ["flap n1-n2 every 200 ms, 4 times", "end"],
  ["cut n1-n2 for 1200 ms", "nodedown nodeup gap end"],
])("after %j, the receiver prints %j with and without the platform", async (action, expected) => {
  for (const platform of ["", "def platform_feature, do: []"]) {
    const parameters = platform === "" ? {} : { agentsPerNode: 1, tuning: "off" };
    const { run, violation } = await playTeam(streamOf(platform), {
      plan: `at 0.5 s: ${action}`,
      parameters,
    });
    const lines = [];
    run.onDomainEvent = ({ name, data }) => name === OUTPUT_EVENT && lines.push(outputTextOf(data).trim());
    run.advance(3_000_000, Number.POSITIVE_INFINITY);
    expect(lines.join(" "), platform).toBe(expected);
    expect(violation()).toBeUndefined();
  }
});
