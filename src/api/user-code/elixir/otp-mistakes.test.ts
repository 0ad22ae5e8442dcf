// A mistake with a supervisor or a registry gets Elixir's answer wherever the code runs. `programs.test.ts` runs the same
// recordings as scripts.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { loadElixir, TestSuite } from "#elixir/index.ts";
import { openIexSession } from "#testing/testkit/iex-session.ts";

const read = (name: string): string => readFileSync(`src/elixir/programs/otp/${name}`, "utf8");

test.each(["wrong-supervisor", "supervisor-crashes", "supervisor-states", "message-shapes"])(
  "the Playground prints what Elixir prints for %s",
  async (name) => {
    const { view } = await openIexSession(read(`${name}.exs`));
    const printed = view().lines.flatMap(({ kind, text }) => (kind === "stdio" ? [text] : []));
    expect(printed.join("").replace(/\bn1\b/g, "nonode@nohost")).toBe(read(`${name}.out`));
  },
);

test("a call to a supervisor is reported at the prompt, and ends the linked shell", async () => {
  const { view, enter } = await openIexSession("");
  const [, exit] = enter(
    "{:ok, top} = Supervisor.start_link([], strategy: :one_for_one, name: Top)",
    "GenServer.call(top, :get)",
  );
  const noClause = "no function clause matching in :supervisor.handle_call/3";
  expect(exit).toContain(noClause);
  const report = view().lines.find(({ text }) => text.includes("[error] GenServer Top terminating"));
  expect(report?.text).toContain(noClause);
  expect(report?.text).toMatch(/Last message \(from #PID<.*>\): :get/);
});

const MISTAKES_TEST = `defmodule MistakesTest do
  use ExUnit.Case
  import ExUnit.CaptureLog

  test "mistakes" do
    Process.flag(:trap_exit, true)
    child = {Agent, fn -> 7 end}
    {:ok, top} = Supervisor.start_link([], strategy: :one_for_one)
    {:ok, pool} = DynamicSupervisor.start_link([])
    assert {:error, {:invalid_child_spec, _}} = DynamicSupervisor.start_child(top, child)

    {:ok, agent} = DynamicSupervisor.start_child(pool, child)
    id = :gen_server.send_request(agent, {:get, & &1})
    assert_receive {[:alias | ^id], 7}

    assert capture_log(fn -> send(top, :poll) && Supervisor.count_children(top) end) =~
             "Supervisor received unexpected message: :poll"

    assert capture_log(fn -> catch_exit(Supervisor.start_child(pool, child)) end) =~
             "no function clause matching in DynamicSupervisor.handle_start_child/2"
  end
end`;

test("a test gets the same answers under every schedule", async () => {
  const files = [{ file: "mistakes_test.exs", text: MISTAKES_TEST }];
  const suite = new TestSuite((await loadElixir()).compileProject(files, { environment: "test" }), files);
  expect(suite.list({ include: [], exclude: [] }, 1).listed).toHaveLength(1);
  for (let seed = 1; seed <= 12; seed++) expect(suite.run(1, seed).failure).toBeUndefined();
});
