// @module-tag slow
/** `:global` and `:pg` on three nodes, through partitions and crashes. */

import { describe, expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { World } from "#beam/world/world.ts";
import { loadElixir } from "./index.ts";
import { externalFun } from "./runtime/closures.ts";
import { CALLS_MAX } from "./runtime/execution.ts";
import { OUTPUT_EVENT } from "./runtime/output.ts";
import { createElixirCode, spawnable } from "./runtime/processes.ts";

const elixir = await loadElixir();

/** A node runs `main(node())` whenever it boots. `at/2` runs a function in a new process, which stays. */
const source = (clauses: string): string => `
  defmodule Demo do
    def boot do
      Logger.configure(level: :none)
      Supervisor.start_link([%{id: :rex, start: {:elixir, :start_link, []}}], strategy: :one_for_one)
      main(node())
      Process.sleep(:infinity)
    end
    def at(seconds, fun), do: spawn(fn -> Process.sleep(round(seconds * 1000)); fun.(); Process.sleep(:infinity) end)
    def say(term), do: IO.puts("#{node()} #{inspect(term)}")
    def holder(name), do: with(pid when is_pid(pid) <- :global.whereis_name(name), do: node(pid))
    def members(group), do: Enum.sort(Enum.map(:pg.get_members(group), &node/1))
    ${clauses}
  end`;

/** What each node printed. The world is restored from a snapshot again and again, which must not change the run. */
function run(clauses: string, plan = "", seed = 1): Record<string, string[]> {
  const { program } = elixir.compile({ file: "demo.exs", text: source(clauses) });
  const scenario = {
    nodes: 3,
    link: { latencyUs: { kind: "uniform", low: 200, high: 5000 }, minUs: 200, lossPpm: 0 },
    schedulers: 1,
    handlerCostUs: 0,
    parameters: [],
    checkers: [],
    code: () => [...createElixirCode({ program, callsMax: CALLS_MAX }).values()],
    boot: () => spawnable(externalFun("Elixir.Demo", "boot", 0), []),
    script: plan === "" ? [] : scriptOf(plan),
  };
  const [world, restored] = [0, 1].map(() => new World({ scenario, seed, parameters: {}, resources: {} }));
  const printed = {};
  for (const node of world.nodes)
    node.onEmit = (event, data) => {
      if (event === OUTPUT_EVENT)
        printed[node.name] = [...(printed[node.name] ?? []), data[1].bytes.slice(3, -1)];
    };
  world.runUntil(30 * SECOND_US, Infinity);
  while (restored.runUntil(30 * SECOND_US, 97) === 97) restored.restore(restored.snapshot());
  expect(restored.hash()).toBe(world.hash());
  return printed;
}

const SPLIT = "at 2 s: split into n1, n2 | n3\nat 10 s: heal every link";

describe(":global", () => {
  it.each([1, 2, 3])(
    "gives a name to one of three rivals, and frees it when that exits (seed %i)",
    (seed) => {
      const printed = run(
        `def main(_) do
        at(0, fn -> say(:global.register_name(:leader, self())); Process.sleep(1000); exit(:done) end)
        at(0.5, fn -> say(holder(:leader)); Process.sleep(2000); say(holder(:leader)) end)
      end`,
        "",
        seed,
      );
      const winners = Object.keys(printed).filter((node) => printed[node][0] === ":yes");
      expect(winners).toHaveLength(1);
      for (const lines of Object.values(printed))
        expect(lines.slice(1)).toEqual([`:${winners[0]}`, ":undefined"]);
    },
  );

  it("splits the views in a partition, and kills one of two holders when it heals", () => {
    const printed = run(
      `def main(me) do
        if me == :n1, do: at(0, fn -> :global.register_name(:leader, self()) end)
        if me == :n3 do
          at(8, fn -> :global.register_name(:only_n3, self()) end)
          Process.monitor(at(8, fn -> :global.register_name(:leader, self()) end))
        end
        for time <- [1, 7, 9, 20], do: at(time, fn -> say({holder(:leader), holder(:only_n3)}) end)
        receive do: ({:DOWN, _, _, _, reason} -> say(reason))
      end`,
      SPLIT,
    );
    const majority = ["{:n1, :undefined}", "{:n1, :undefined}", "{:n1, :undefined}", "{:n1, :n3}"];
    expect(printed).toEqual({
      n1: majority,
      n2: majority,
      n3: ["{:n1, :undefined}", "{:undefined, :undefined}", "{:n3, :n3}", ":killed", "{:n1, :n3}"],
    });
  });

  it("calls a name's own resolver once", () => {
    const printed = run(
      `def main(me) do
        claim = fn ->
          :global.register_name(:leader, self(), &:global.notify_all_name/3)
          for _ <- 1..2, do: receive(do: ({:global_name_conflict, name, other} -> say({name, node(other)})))
        end
        if me != :n2, do: at(8, claim)
        at(20, fn -> say(holder(:leader)) end)
      end`,
      SPLIT,
    );
    expect(printed).toEqual({
      n1: ["{:leader, :n3}", ":undefined"],
      n2: [":undefined"],
      n3: ["{:leader, :n1}", ":undefined"],
    });
  });

  it("drops the names of a crashed node, and tells the others to a restarted node or server", () => {
    const printed = run(
      `def main(me) do
        if System.os_time(:second) == 1_577_836_800, do: at(0, fn -> :global.register_name(me, self()) end)
        at(6, fn -> say(Enum.sort(:global.registered_names())) end)
      end`,
      "at 2 s: crash n3 for 2 s\nat 3 s: kill n2:global_name_server",
    );
    expect(printed).toEqual({ n1: ["[:n1, :n2]"], n2: ["[:n1, :n2]"], n3: ["[:n1, :n2]"] });
  });

  it("lets one process at a time into a transaction", () => {
    const printed = run(
      `def main(me) do
        if me == :n1, do: Agent.start(fn -> 0 end, name: :count)
        increment = fn ->
          count = Agent.get({:count, :n1}, & &1)
          Agent.update({:count, :n1}, fn _ -> count + 1 end)
        end
        for _ <- 1..2, do: at(1, fn -> :global.trans({:count, self()}, increment) end)
        if me == :n1, do: at(25, fn -> say(Agent.get(:count, & &1)) end)
      end`,
    );
    expect(printed).toEqual({ n1: ["6"] });
  });

  it("locks on a node that has not used it yet, and frees the lock of a holder that is cut off", () => {
    const printed = run(
      `def main(:n3), do: at(0, fn -> say(:global.set_lock({:door, self()}, [:n1], 0)) end)
      def main(:n2), do: for(time <- [1, 8], do: at(time, fn -> say(:global.set_lock({:door, self()}, [:n1], 0)) end))
      def main(:n1), do: :ok`,
      SPLIT,
    );
    expect(printed).toEqual({ n2: ["false", "true"], n3: ["true"] });
  });
});

describe(":pg", () => {
  it("has the members of connected nodes, and tells a monitor of each change", () => {
    const printed = run(
      `def main(me) do
        :pg.start_link()
        at(0, fn -> :pg.join(:workers, self()); if me == :n2, do: (Process.sleep(8000); exit(:done)) end)
        for time <- [1, 7, 20], do: at(time, fn -> say(members(:workers)) end)
        if me == :n1 do
          Process.sleep(1500)
          {ref, _} = :pg.monitor(:workers)
          for _ <- 1..4, do: receive(do: ({^ref, change, :workers, [pid]} -> say({change, node(pid)})))
        end
      end`,
      SPLIT,
    );
    const [all, healed] = ["[:n1, :n2, :n3]", "[:n1, :n3]"];
    expect(printed).toEqual({
      n1: [all, "{:leave, :n3}", "[:n1, :n2]", "{:leave, :n2}", "{:join, :n3}", healed],
      n2: [all, "[:n1, :n2]", healed],
      n3: [all, "[:n3]", healed],
    });
  });

  it("forgets a crashed node's members, and tells the groups to a scope that starts late", () => {
    const printed = run(
      `def main(me) do
        if me == :n2, do: Process.sleep(4000)
        :pg.start_link()
        :pg.join(:workers, [self(), self()])
        :pg.leave(:workers, self())
        at(5, fn -> say({members(:workers), length(:pg.get_local_members(:workers))}) end)
      end`,
      "at 2 s: crash n3",
    );
    expect(printed).toEqual({ n1: ["{[:n1, :n2], 1}"], n2: ["{[:n1, :n2], 1}"] });
  });
});

it.each([1, 2, 3])("agrees on one leader and all members after faults that overlap (seed %i)", (seed) => {
  const plan = [
    `at ${3 * seed} ms: cut n1-n2 for 4 s`,
    "at 3 s: crash n3 for 10 ms",
    "at 5 s: cut the links n3>n1",
    `at ${5000 + 100 * seed} ms: kill n2:global_name_server`,
    "at 9 s: split into n1 | n2 | n3",
    "at 13 s: heal every link",
    `at ${13_000 + 15 * seed} ms: crash n1 for 1 s`,
  ];
  const printed = run(
    `def main(_) do
      :pg.start_link()
      :pg.join(:nodes, self())
      at((1_577_836_825_000 - System.os_time(:millisecond)) / 1000, fn -> say({members(:nodes), holder(:leader)}) end)
      campaign()
    end
    def campaign do
      if holder(:leader) == :undefined, do: at(0, fn -> :global.register_name(:leader, self()) end)
      Process.sleep(700)
      campaign()
    end`,
    plan.join("\n"),
    seed,
  );
  expect(printed.n1).toEqual([expect.stringMatching(/^\{\[:n1, :n2, :n3\], :n\d\}$/)]);
  expect(printed).toEqual({ n1: printed.n1, n2: printed.n1, n3: printed.n1 });
});
