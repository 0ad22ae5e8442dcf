/** `Node`, `:rpc` and servers across nodes, which the recorded programs cannot show on their one node. */

import { expect, it } from "vitest";
import type { Term } from "#beam/kernel/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { World } from "#beam/world/world.ts";
import { loadElixir } from "../index.ts";
import { CALLS_MAX } from "../runtime/execution.ts";
import { OUTPUT_EVENT } from "../runtime/output.ts";
import { createElixirCode, spawnable } from "../runtime/processes.ts";

const elixir = await loadElixir();

/** Three nodes run a server `Where`, and n1 then evaluates `text`. After a second, n1 is cut off from n3. */
function printedBy(text: string): string[] {
  const { program, main } = elixir.compile({
    file: "test.exs",
    text: `
      defmodule Where do
        use GenServer
        def handle_call(:node, _from, state), do: {:reply, node(), state}
      end
      Supervisor.start_link([%{id: :rex, start: {:elixir, :start_link, []}}], strategy: :one_for_one)
      GenServer.start_link(Where, nil, name: Where)
      Process.sleep(500)
      if node() == :n1 do
        ${text}
      end
      Process.sleep(:infinity)`,
  });
  const scenario: Scenario = {
    id: "nodes",
    title: "",
    summary: "",
    defaultSpeed: 1,
    nodes: 3,
    link: { latencyUs: { kind: "constant", value: 1_000 }, minUs: 1_000, lossPpm: 0 },
    schedulers: 1,
    handlerCostUs: 0,
    parameters: [],
    resources: [],
    checkers: [],
    code: () => [...createElixirCode({ program, callsMax: CALLS_MAX }).values()],
    boot: () => spawnable(main, []),
  };
  const world = new World({ scenario, seed: 1, parameters: {}, resources: {} });
  const lines: string[] = [];
  for (const node of world.nodes)
    node.onEmit = (event: string, data: Term) => event === OUTPUT_EVENT && lines.push(data[1].bytes.trim());
  world.runUntil(1_000_000, 100_000);
  world.take({ kind: "cut_link", target: "n1-n3" });
  world.runUntil(100_000_000, 100_000);
  return lines;
}

it("spawns and calls on other nodes", () => {
  expect(
    printedBy(`
      IO.inspect({Node.list(), Node.ping(:n2), Node.ping(:n9)})
      {pid, ref} = Node.spawn_monitor(:n2, fn -> exit(node()) end)
      receive do: ({:DOWN, ^ref, _, ^pid, reason} -> IO.inspect({node(pid), reason}))
      Process.flag(:trap_exit, true)
      pid = Node.spawn_link(:n3, Kernel, :exit, [:at_once])
      receive do: ({:EXIT, ^pid, reason} -> IO.inspect(reason))
      IO.inspect({:rpc.call(:n3, Node, :self, []), :erpc.call(:n2, fn -> GenServer.call({Where, :n3}, :node) end)})
      IO.inspect(GenServer.multi_call([:n1, :n2, :n9], Where, :node))`),
  ).toEqual([
    "{[:n2, :n3], :pong, :pang}",
    "{:n2, :n2}",
    ":at_once",
    "{:n3, :n3}",
    "{[n1: :n1, n2: :n2], [:n9]}",
  ]);
});

it("notices a lost connection", () => {
  expect(
    printedBy(`
      for node <- [:n2, :n3], do: Node.monitor(node, true)
      Process.sleep(501)
      IO.inspect(:rpc.call(:n3, Node, :self, [], 5))
      IO.inspect(:rpc.call(:n3, Node, :self, []))
      receive do: (message -> IO.inspect({message, Node.list()}))
      try do
        GenServer.call({Where, :n3}, :node)
      catch
        :exit, {reason, _} -> IO.inspect(reason)
      end
      IO.inspect(Process.info(self(), :messages))`),
  ).toEqual([
    "{:badrpc, :timeout}",
    "{:badrpc, :nodedown}",
    "{{:nodedown, :n3}, [:n2]}",
    "{:nodedown, :n3}",
    "{:messages, []}",
  ]);
});
