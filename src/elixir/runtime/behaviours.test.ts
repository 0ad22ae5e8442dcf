/** Elixir and TypeScript processes call and supervise each other, and observers see Elixir's as they see any other. */

import { describe, expect, it } from "vitest";
import {
  type Blocking,
  type Context,
  type Module,
  Node,
  receive,
  receiveWithin,
  type Term,
} from "#beam/kernel/index.ts";
import * as otp from "#beam/otp/index.ts";
import { loadElixir } from "../index.ts";
import { CALLS_MAX, callElixir } from "./execution.ts";
import { createElixirCode } from "./processes.ts";

const elixir = await loadElixir();

const MODULES = `
defmodule Counter do
  use GenServer
  def start_link(count), do: GenServer.start_link(Counter, count, name: Counter)
  def init(count), do: {:ok, %{count: count}}
  def handle_call({:add, n}, _from, %{count: count}), do: {:reply, count + n, %{count: count + n}}
end

defmodule Tree do
  use Supervisor
  def init(count), do: Supervisor.init([{Counter, count}], strategy: :rest_for_one)
end

defmodule Pool do
  use DynamicSupervisor
  def init(_), do: DynamicSupervisor.init(max_restarts: 7)
end
`;

const doubler: Module = {
  ...otp.defineServer<number>("doubler", {
    init: (_ctx, calls: number) => otp.started(calls),
    handleCall: (_ctx, value: number, _from, calls) => otp.reply([2 * value, calls], calls + 1),
  }),
  functions: { start_link: (ctx: Context) => otp.startLink(ctx, "doubler", 0, { name: "doubler" }) },
};

const root = otp.defineSupervisor("root", () => [
  "ok",
  [{}, [{ id: "counter", start: ["Elixir.Counter", "start_link", [10]] }]],
]);

/** Runs `script` as the first process, which stays alive. `main` evaluates `text`. */
function run(text: string, script: (ctx: Context, main: Term) => Blocking<Term>) {
  const { program, main } = elixir.compile({ file: "test.exs", text: MODULES + text });
  let result: Term;
  function* first(ctx: Context): Blocking<void> {
    result = yield* script(ctx, main);
    yield* receive(() => false);
  }
  const code = createElixirCode({ program, callsMax: CALLS_MAX }, [
    doubler,
    root,
    { name: "test", functions: { first } },
  ]);
  const node = new Node({ index: 0, seed: 1, code });
  const restarts: Term[] = [];
  node.onEmit = (event, data) => event === "otp.child_restarted" && restarts.push(data);
  node.boot(["test", "first", []], 0);
  while (node.step());
  return { result, restarts, named: (name: string) => node.find(node.names.get(name)) };
}

const evaluate = (ctx: Context, main: Term): Blocking<Term> => callElixir(ctx, main, []);

describe("TypeScript", () => {
  it("calls an Elixir server and restarts it, with Elixir's exit reason", () => {
    const { result, restarts, named } = run("", function* (ctx) {
      yield* otp.supervisor.startLink(ctx, root.name, null);
      const before = yield* otp.call(ctx, "Elixir.Counter", ["add", 5]);
      yield* otp.tryCall(ctx, "Elixir.Counter", ["add", "word"]);
      yield* receiveWithin(1000, () => false);
      return [before, yield* otp.call(ctx, "Elixir.Counter", ["add", 1])];
    });
    expect(result).toEqual([15, 11]);
    expect(restarts).toMatchObject([{ id: "counter", reason: ["badarith", { $: "list" }] }]);
    expect(otp.serverStateOf(named("Elixir.Counter"))).toEqual({
      module: "Elixir.Counter",
      state: { count: 11 },
    });
  });

  it("starts an Elixir supervisor by its module, and awaits an Elixir task", () => {
    const { result } = run("Task.async(fn -> GenServer.call(Counter, {:add, 1}) end)", function* (ctx, main) {
      yield* otp.supervisor.startLink(ctx, "Elixir.Tree", 3);
      return yield* otp.taskAwait(ctx, (yield* evaluate(ctx, main)) as otp.Task);
    });
    expect(result).toBe(4);
  });

  it("finds a name that Elixir has put in a registry", () => {
    const text = `Registry.start_link(keys: :unique, name: :names)
      GenServer.start_link(Counter, 1, name: {:via, Registry, {:names, {:counter, 1}}})`;
    const { result } = run(text, function* (ctx, main) {
      yield* evaluate(ctx, main);
      return yield* otp.call(ctx, ["via", "names", ["counter", 1]], ["add", 1]);
    });
    expect(result).toBe(2);
  });
});

describe("Elixir", () => {
  it("calls a TypeScript server and restarts it", () => {
    const { result, restarts } = run(
      `Supervisor.start_link([%{id: :it, start: {:doubler, :start_link, []}}], strategy: :one_for_one)
      before = {GenServer.call(:doubler, 1), GenServer.call(:doubler, 2)}
      Process.exit(Process.whereis(:doubler), :kill)
      Process.sleep(1)
      {:ok, own} = GenServer.start_link(:doubler, 9)
      {before, GenServer.call(:doubler, 3), GenServer.call(own, 4), :sys.get_state(own)}`,
      evaluate,
    );
    expect(JSON.stringify(result)).toBe("[[[2,0],[4,1]],[6,0],[8,9],10]");
    expect(restarts).toMatchObject([{ id: "it", reason: "killed" }]);
  });

  it("has supervisors that observers can read", () => {
    const { named } = run(
      `Supervisor.start_link(Tree, 0, name: Tree)
      DynamicSupervisor.start_link(Pool, nil, name: Pool)
      DynamicSupervisor.start_child(Pool, {Agent, fn -> 0 end})`,
      evaluate,
    );
    expect(otp.readSupervisor(named("Elixir.Tree"))).toMatchObject({
      module: "Elixir.Tree",
      strategy: "rest_for_one",
      children: [{ id: "Elixir.Counter", pid: named("Elixir.Counter").pid }],
    });
    expect(otp.readSupervisor(named("Elixir.Pool"))).toMatchObject({
      module: "Elixir.Pool",
      intensity: 7,
      children: [{ id: "Elixir.Agent" }],
    });
  });
});
