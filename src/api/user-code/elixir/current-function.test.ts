/** `Process.info(pid, :current_function)` outside scripts. `programs/processes/current-function.exs` has the values of real Elixir. */

import { expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { loadElixir, OUTPUT_EVENT, outputTextOf } from "#elixir/index.ts";
import { openIexSession } from "#testing/testkit/iex-session.ts";
import { scenarioOfElixir } from "./load-elixir.ts";
import { compileTests } from "./test-scenario.ts";

const WAITER = `defmodule Waiter do
  def wait, do: receive(do: (:go -> :ok))

  def start_all do
    [{:ok, idle}, {:ok, busy}] = for _ <- 1..2, do: Agent.start(fn -> 0 end)
    Agent.cast(busy, fn _ -> wait() end)
    caller = spawn(fn -> GenServer.call(busy, :never, :infinity) end)
    pids = [spawn(fn -> Process.sleep(:infinity) end), spawn(Waiter, :wait, []), busy, idle, caller]
    Process.sleep(10)
    pids
  end

  def functions(pids), do: Enum.map_join(pids, " ", &inspect(elem(Process.info(&1, :current_function), 1)))
end
`;
/** As Elixir 1.19 prints it. */
const EXPECTED =
  "{Process, :sleep, 1} {Waiter, :wait, 0} {Waiter, :wait, 0} {:gen_server, :loop, 5} {:gen, :do_call, 4}";

it("names the function in a console", async () => {
  const { enter } = await openIexSession(WAITER, { fileName: "waiter.ex" });
  expect(enter("Waiter.functions(Waiter.start_all())")).toEqual([`"${EXPECTED}"`]);
});

it("names the function in a test", async () => {
  const text = `${WAITER}defmodule WaiterTest do
    use ExUnit.Case
    test "waits", do: assert(Waiter.functions(Waiter.start_all()) == "${EXPECTED}")
  end`;
  const suite = compileTests(await loadElixir(), [{ file: "waiter_test.exs", text }]);
  for (const seed of [1, 2, 3])
    expect(suite.run(1, seed)).toMatchObject({ failure: undefined, unsupported: [] });
});

it("names the function after a restore, and the asker's replay sees its first answer", async () => {
  const text = `${WAITER}
    pids = Waiter.start_all()
    Process.sleep(100)
    before = Waiter.functions(pids)
    send(Enum.at(pids, 1), :go)
    Process.sleep(100)
    IO.write(before)`;
  const scenario = await scenarioOfElixir({ fileName: "waiter.exs", text });
  const run = new Run({ scenario, seed: 1, parameters: { nodes: 1 }, resources: {} });
  const printed: string[] = [];
  run.onDomainEvent = ({ name, data }) => name === OUTPUT_EVENT && printed.push(outputTextOf(data));
  const checkpoints = [50_000, 150_000, 300_000].map((atUs) => {
    run.advance(atUs, Infinity);
    return run.capture();
  });
  const hash = run.world.hash();
  for (const checkpoint of checkpoints.slice(0, 2)) {
    run.restore(checkpoint);
    run.advance(300_000, Infinity);
    expect(run.world.hash()).toBe(hash);
  }
  expect(printed).toEqual([EXPECTED, EXPECTED, EXPECTED]);
});
