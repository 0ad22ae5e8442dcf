// @module-tag slow
/** Applications on Erlang's distribution: recordings from real nodes, faults, joining and campaigns. */

import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { runSeed } from "#analysis/campaign/seed-run.ts";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { readTraffic } from "#beam/world/traffic.ts";
import { World } from "#beam/world/world.ts";
import { OUTPUT_EVENT, outputTextOf } from "#elixir/index.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { scenarioOfElixir } from "./load-elixir.ts";

const UNTIL_US = 15_000_000;
const CASES = "src/elixir/distribution/cases";

const simulation = (body: string): string => `defmodule Sim do\nuse MABEAM.Simulation\n${body}\nend`;

/** A second world runs each stretch twice, with a rewind in between, and must end with the same hash. */
async function run(text: string, plan = "", given = {}, seed = 1) {
  const loaded = await scenarioOfElixir({ fileName: "app.ex", text });
  const scenario = { ...loaded, script: plan === "" ? [] : scriptOf(plan) };
  const options = { scenario, seed, parameters: given, resources: {} };
  const first = new Run(options);
  const lines: string[] = [];
  first.onDomainEvent = ({ name, data }) => name === OUTPUT_EVENT && lines.push(outputTextOf(data).trim());
  first.advance(UNTIL_US, Infinity);
  const { sent, delivered, lost, underWay } = readTraffic(first.world);
  expect(delivered + lost + underWay).toBe(sent);
  const rewound = new World(options);
  while (rewound.steps < first.world.steps) {
    const snapshot = rewound.snapshot();
    rewound.runUntil(UNTIL_US, 60);
    rewound.restore(snapshot);
    expect(rewound.runUntil(UNTIL_US, Math.min(37, first.world.steps - rewound.steps))).toBeGreaterThan(0);
  }
  expect(rewound.hash()).toBe(first.world.hash());
  return { lines, violation: first.checks.firstViolation?.text };
}

it.each(readdirSync(CASES).filter((name) => name.endsWith(".exs")))(
  "%s gives what real nodes gave",
  async (name) => {
    const driver = simulation(`def workload do
    nodes = [:n1@localhost, :n2@localhost, :n3@localhost]
    if node() == hd(nodes), do: Enum.each(Case.run(nodes), &IO.inspect(&1, width: :infinity))
  end`);
    const { lines } = await run(readFileSync(`${CASES}/${name}`, "utf8") + driver, "", {
      join: "manual",
      hostNames: true,
    });
    expect(`${lines.join("\n")}\n`).toBe(readFileSync(`${CASES}/${name.replace(/exs$/, "out")}`, "utf8"));
  },
);

describe("a stream from n1 to n2", () => {
  const STREAM = simulation(`def workload do
    :net_kernel.monitor_nodes(true, [:nodedown_reason])
    if node() == :n2, do: listen(0), else: Enum.each(1..100, &(Process.sleep(50) && send({:workload, :n2}, &1)))
  end
  defp listen(100), do: IO.puts("end")
  defp listen(last) do
    receive do
      {change, _, info} -> IO.puts(info[:nodedown_reason] || change); listen(last)
      n -> if(n != last + 1, do: IO.puts("gap")); listen(n)
    end
  end`);

  it.each([
    ["at 1 s: cut n1-n2 for 300 ms", "end"],
    ["at 1 s: cut n1>n2 for 900 ms\nat 1950 ms: cut n1-n2 for 900 ms", "end"],
    ["at 1 s: n1-n2 loses 60%", "end"],
    ["at 1 s: disturb n1-n2, copies 50%, reordering 200 ms", "end"],
    ["at 1 s: clog n1-n2 for 500 ms", "end"],
    ["at 1 s: pause n2 for 500 ms", "end"],
    ["at 1 s: cut n1-n2 for 2 s", "net_tick_timeout nodeup gap end"],
    ["at 1 s: n1-n2 loses 100% for 2 s", "net_tick_timeout nodeup gap end"],
    ["at 1 s: crash n1 for 10 ms", "connection_closed nodeup gap end"],
  ])("%s", async (plan, expected) => {
    expect((await run(STREAM, plan, { nodes: 2 })).lines.join(" ")).toBe(expected);
  });
});

it("a DOWN comes after the messages that waited for a paused node", async () => {
  const text = simulation(`def workload do
    Process.sleep(10)
    if node() == :n1 do
      Process.sleep(1100); send({:workload, :n2}, {:last}); Process.sleep(:infinity)
    else
      Process.monitor({:workload, :n1})
      for _ <- 1..2, do: receive(do: (message -> IO.puts(elem(message, 0))))
    end
  end`);
  const { lines } = await run(text, "at 1 s: pause n2 for 4 s\nat 2 s: cut n1-n2 for 1500 ms", { nodes: 2 });
  expect(lines).toEqual(["last", "DOWN"]);
});

it.each([
  ["cut n1-n3", {}, "0 0 0 2 2 2"],
  ["cut n1-n3", { preventOverlap: false }, "1 2 1 2 2 2"],
  ["cut off n3", {}, "1 1 0 2 2 2"],
  ["cut off n3", { join: "manual" }, "0 0 0 0 0 0"],
])("counts each node's peers during and after: %s %j", async (fault, parameters, expected) => {
  const text = simulation(
    "def workload, do: for(_ <- 1..2, do: Process.sleep(3000) && IO.puts(length(Node.list())))",
  );
  expect((await run(text, `at 1 s: ${fault} for 3 s`, parameters)).lines.join(" ")).toBe(expected);
});

it("nodes start alone and join in the seed's order, and a start may wait for that", async () => {
  const text = simulation(`def children do
    [] = Node.list()
    :net_kernel.monitor_nodes(true)
    peers = for _ <- 1..2, do: receive(do: ({:nodeup, node} -> node))
    if node() == :n1, do: IO.puts(Enum.join(peers, " "))
    []
  end`);
  const orders = new Set<string>();
  for (const seed of [1, 2, 3, 4, 5, 6]) {
    const { lines, violation } = await run(text, "", { join: "seeded" }, seed);
    orders.add(violation ?? lines.join());
  }
  expect([...orders].sort()).toEqual(["n2 n3", "n3 n2"]);
});

it("a name that a node has just brought along cannot be taken", async () => {
  const text = simulation(`def workload do
    if node() == :n1, do: Process.sleep(100) && Node.connect(:n2)
    IO.puts(:global.register_name(:boss, self()))
    Process.sleep(:infinity)
  end`);
  expect((await run(text, "", { join: "manual", nodes: 2 })).lines).toEqual(["yes", "no"]);
});

describe("an application that stops", () => {
  const FRAGILE =
    simulation(`def children, do: for(id <- [:a, :b, :c, :d], do: %{id: id, start: {Task, :start_link, [fn -> watch(id) end]}})
  defp watch(id) do
    Process.register(self(), id)
    :net_kernel.monitor_nodes(true)
    receive do: ({:nodedown, :n2} -> exit(:shutdown))
  end`);
  const GAVE_UP =
    "on n1, application simulation exited: shutdown. Its supervisor :root gave up when the child :d exceeded the restart intensity (3 in 5 s)";

  it.each([
    ["at 1 s: cut n1-n2", GAVE_UP],
    ["at 1 s: crash n2", GAVE_UP],
    ["at 1 s: kill n1:d\nat 9 s: cut n1-n2", GAVE_UP],
    ["at 1 s: kill n2:d\nat 3 s: cut n1-n2", GAVE_UP],
    [[1, 2, 3, 4].map((second) => `at ${second} s: kill n1:a`).join("\n"), undefined],
    ["at 1 s: pause n1 for 8 s\nat 2 s: kill n1:a", undefined],
    ["at 1 s: pause n1 for 8 s", GAVE_UP],
    ["at 1 s: kill n1:root", undefined],
  ])("%j", async (plan, expected) => {
    expect((await run(FRAGILE, plan, { nodes: 2 })).violation).toBe(expected);
  });

  it.each([
    ["at 1 s: kill n1:inner\nat 2 s: cut n1-n2", GAVE_UP],
    ["at 1 s: kill n1:inner\nat 1500 ms: kill n1:inner\nat 2 s: cut n1-n2", undefined],
  ])("is excused only by a kill that has cost the top supervisor a child: %j", async (plan, expected) => {
    const text = FRAGILE.replace(
      "def children, do: ",
      `defp inner, do: %{id: :inner, start: {Agent, :start_link, [fn -> 0 end, [name: :inner]]}}
      def children, do: [%{id: :nested, start: {Supervisor, :start_link, [[inner()], [strategy: :one_for_one, max_restarts: 1]]}}] ++ `,
    );
    expect((await run(text, plan, { nodes: 2 })).violation).toBe(expected);
  });

  it("is excused by a kill on another node that ends its children", async () => {
    const text = FRAGILE.replace(
      "receive do: ({:nodedown, :n2} ->",
      `if node() == :n1, do: Process.sleep(100) && Process.monitor({:a, :n2})
      receive do: ({:nodedown, :n1} -> IO.puts("down"); Process.sleep(:infinity)
        {:DOWN, _, _, _, _} ->`,
    );
    const { lines, violation } = await run(text, "at 1 s: kill n2:a", { nodes: 2 });
    expect([lines.includes("down"), violation]).toEqual([true, undefined]);
  });

  it("also fails the run with the reason :normal", async () => {
    const text =
      "defmodule Brief do\nuse Application\ndef start(_, _), do: Task.start_link(fn -> Process.sleep(100) end)\nend";
    expect((await run(text, "", { nodes: 1 })).violation).toBe("on n1, application brief exited: normal");
  });
});

describe("a campaign", async () => {
  const text = readFileSync("src/api/user-code/elixir/fixtures/correct-cluster.ex", "utf8");
  const scenario = await scenarioOfElixir({ fileName: "app.ex", text });
  const options = {
    scenario,
    parameters: {},
    resources: {},
    defects: [],
    faultsUs: 8_000_000,
    healthyUs: 4_000_000,
    meanGapUs: 250_000,
  };

  it.each(testSeeds([1, 2, 3], 20))("passes a correct program under a BEAM's faults with seed %i", (seed) => {
    const { violation, faults, idle } = runSeed({ ...options, seed });
    expect([violation, idle]).toEqual([undefined, []]);
    expect(faults.length).toBeGreaterThan(0);
    expect(JSON.stringify(faults)).not.toMatch(/exit_process|double_messages|duplicatePercent|reorderMs/);
  });

  it("draws only the chosen kinds", () => {
    const { faults } = runSeed({ ...options, seed: 1, kinds: ["crash_node"] });
    expect(new Set(faults.map(({ action }) => action.kind))).toEqual(new Set(["crash_node", "restart_node"]));
  });
});
