// @module-tag slow
/** What the commands give a new run of Elixir source, and the options that cluster libraries' tests rely on. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { provideScenario } from "#catalog/load-scenario.ts";
import { runCommand } from "#testing/testkit/released.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-cluster-"));
afterAll(() => rmSync(folder, { recursive: true }));

const cli = (line: string) =>
  runCommand(
    folder,
    line.split(" ").map((word) => word.replace("␣", " ")),
  ).finally(() => provideScenario(undefined));

const project = (name: string, options: string): Record<string, string> => ({
  [`${name}/mix.exs`]: `defmodule P do
    use Mix.Project
    def project, do: [app: :p, deps: [{:telemetry_poller, "~> 1.0"}], ${options}]
    def application, do: [mod: {Old, []}]
  end`,
  [`${name}/lib/old.ex`]: `defmodule Old do
    use Supervisor
    def start(_, _), do: Supervisor.start_link(Old, nil, name: Old)
    def init(_), do: supervise([worker(:telemetry_poller, [[]])], strategy: :one_for_one)
  end`,
  [`${name}/test/test_helper.exs`]: `[:cluster] = ExUnit.configuration()[:exclude]
    Application.put_env(:p, :by, :helper)
    ExUnit.start(exclude: [:slow])`,
  [`${name}/test/p_test.exs`]: `defmodule PTest do
    use ExUnit.Case
    Application.put_env(:p, :by, :body)
    test "starts by hand" do
      assert {Application.get_env(:p, :by), ExUnit.configuration()[:exclude]} == {:body, [:cluster, :slow]}
      assert :net_kernel.monitor_nodes(true, node_type: :visible) == :ok
      assert {:ok, _} = Old.start(:normal, [])
      assert :telemetry_poller in Application.spec(:p, :applications)
    end
  end`,
});

/** A project whose `runtime.exs` needs an environment variable, and whose invariant reports the setting. */
const configured = (name: string, env: string): Record<string, string> => ({
  [`${name}/mix.exs`]: 'defmodule P do use Mix.Project; def project, do: [app: :p, version: "1.0.0"] end',
  [`${name}/config/config.exs`]: "import Config; config :p, shards: 0",
  [`${name}/config/runtime.exs`]: 'import Config; config :p, shards: System.fetch_env!("SHARDS")',
  [`${name}/simulation.exs`]: `defmodule Sim do
    use MABEAM.Simulation, env: ${env}
    def workload, do: :ok
    def invariant_shards, do: {:error, "it has #{Application.get_env(:p, :shards)} shards"}
  end`,
});

const FILES = {
  ...configured("configured", '%{"SHARDS" => "6"}'),
  ...configured("misconfigured", "[SHARDS: 6]"),
  "peers_test.exs": `defmodule PeersTest do
    use ExUnit.Case
    test "asks five peers" do
      nodes = for number <- 1..5, do: elem(:peer.start_link(%{name: :"p#{number}"}), 2)
      assert :rpc.call(List.last(nodes), Node, :self, []) == node()
    end
  end`,
  ...project("plain", "aliases: []"),
  ...project("aliased", 'aliases: [test: "test --no-start"]'),
  "crashing.ex": `defmodule Sim do
    use MABEAM.Simulation, nodes: 1
    def workload, do: Process.sleep(1000) && spawn(fn -> raise "oops" end) && workload()
  end`,
  "loop.ex": `defmodule Job do
    use GenServer
    def start_link(_), do: GenServer.start_link(Job, nil, name: Job)
    def init(_), do: {:ok, nil, 200}
    def handle_info(:timeout, _),
      do: if(Application.get_env(:p, :down), do: {:stop, :provider_down, nil}, else: {:noreply, nil, 200})
  end
  defmodule Sim do
    use MABEAM.Simulation, nodes: 1
    def children, do: [%{id: :jobs, start: {Supervisor, :start_link, [[Job], [strategy: :one_for_one, max_restarts: 99]]}}]
    def fault_down, do: Application.put_env(:p, :down, true)
    def cure_down, do: Application.put_env(:p, :down, false)
  end`,
  "loop.txt": "at 1.1 s: fault down for 2 s\nat 10.1 s: fault down",
  "kills.txt": [1, 2, 3].map((seconds) => `at ${seconds} s: kill n1:Job`).join("\n"),
  "app.ex": `defmodule Sim do
    use MABEAM.Simulation, nodes: 2
    def unused, do: :net_kernel.allow([])
    def workload do
      IO.puts("I am #{node()}.")
      :net_kernel.monitor_nodes(true, node_type: :visible)
      receive do: ({:nodedown, _, _} -> System.halt(1))
    end
  end`,
};
for (const [file, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), text);
}

it.each([
  ["run app.ex", 0, "I am n1."],
  ["run app.ex", 0, /:net_kernel.allow\/1 is not supported/],
  ["run app.ex --set hostNames=true", 0, "I am n1@localhost."],
  ["run app.ex --set edition=latest", 0, "I am n1@localhost."],
  ["run app.ex --set edition=4", 0, "I am n1."],
  ["run app.ex --set join=seeded", 0, "n1 is connected to n2."],
  ["run crashing.ex --until 2500ms", 0, /passed, with 2 crashes that no fault caused\n {2}warning .*oops/],
  [
    "run loop.ex --faults loop.txt --until 11.1s --summary",
    0,
    /crash loop: Job crashed 10 times in 1\.8\ss\. It lasted until 3\.0 s\.\ncrash loop: Job has crashed 5 times in .* It goes on\./,
  ],
  ["run loop.ex --faults loop.txt --until 11s --summary --json", 0, /"crashLoops":.*"count": ?10/s],
  ["run loop.ex --faults kills.txt --until 5s --summary", 0, /^(?!.*crash loop).*Job +<n1\.\d+> +3/s],
  ["campaign crashing.ex --seeds 1 --threads 1", 0, /oops.*\n.*0 failed, 1 passed with a warning/],
  ["run configured", 1, "it has 6 shards"],
  ["run misconfigured", 2, ":env must give each variable a string"],
  ["campaign app.ex --kinds cuts", 2, 'there is no fault "cuts"'],
  ["campaign app.ex --kinds network --set nodes=1", 2, 'there is no fault "network"'],
  ["test plain --seeds 2 --exclude cluster --no-start", 0, "0 failures"],
  ["test peers_test.exs --erl -hidden", 2, "the flag -hidden of erl"],
  ["test aliased --seeds 2 --exclude cluster", 0, "0 failures"],
])("%s", async (line, code, text) => {
  const { exitCode, stdout, stderr } = await cli(line);
  expect(stdout + stderr).toMatch(text);
  expect(stderr).not.toContain("telemetry_poller");
  expect(exitCode).toBe(code);
});

it.each([
  ["campaign app.ex --kinds crash_node --seeds 1 --threads 1", "--kinds crash_node", "halted"],
  ["test plain --seeds 1 --exclude cluster", "--exclude cluster --seed 1", "already_started"],
  ["test peers_test.exs --erl -sname␣main", "RPC to :p5@localhost: Node.self()", "right: :main@localhost"],
])("the failure of %s can be repeated and replayed", async (line, options, failure) => {
  expect((await cli(`${line} --save failure.json`)).stdout).toContain(options);
  const report = JSON.parse((await cli("run --input failure.json --allow-code --json")).stdout);
  expect([report.hashMatchesJournal, report.invariants[0].violation]).toEqual([
    true,
    expect.stringContaining(failure),
  ]);
});
