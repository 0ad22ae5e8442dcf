// @vitest-environment happy-dom
// @module-tag slow
// The Registry page on a user's Elixir.
import { expect, test } from "vitest";
import type { Run } from "#analysis/run/run.ts";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { attach } from "#worker/attachments/attach.ts";
import type { Action } from "#worker/protocol.ts";
import { ELIXIR_APPLICATION } from "#worker/user-code.ts";
import { createRegistryView } from "../view/registry-view.ts";
import { cardsOf } from "./name-cards.ts";

const SLOW = { timeout: 120_000 };

const read = (run: Run, params = {}) => createRegistryView().render(run, {} as never, params);
const told = (run: Run): string =>
  cardsOf(read(run).chosen)
    .map(({ title }) => title)
    .join(" ");
const kill = (target: string): Action => ({ kind: "kill_process", target, reason: "kill" });

function give(run: Run, action: Action, seconds: number): void {
  run.world.take(action);
  run.advance(run.world.nowUs + 1e6 * seconds, Number.POSITIVE_INFINITY);
}

const ROOMS = `defmodule S do
  use MABEAM.Simulation
  def workload do
    lobby = %{id: :lobby, start: {Agent, :start_link, [Map, :new, [], [name: {:via, Registry, {Rooms, "lobby"}}]]}}
    children = [{Registry, keys: :unique, name: Rooms}, {Registry, keys: :duplicate, name: Topics}, lobby]
    Supervisor.start_link(children, strategy: :one_for_one)
    for _ <- 1..12, do: spawn(fn ->
      Process.flag(:trap_exit, true)
      Registry.register(Topics, :news, nil)
      Process.sleep(:infinity)
    end)
    for n <- 1..30, do: Agent.start(Map, :new, [], name: {:global, {:job, n}})
    for n <- 1..30, rem(n, 3) > 0, do: :global.unregister_name({:job, n})
    Process.sleep(:infinity)
  end
end`;

test("Elixir's unique, duplicate and global names have lanes", SLOW, async () => {
  const parameters = { nodes: 1, code: attach("app.ex", ROOMS) };
  const figure = await openFigure({
    page: "distribution",
    seed: 1,
    startUs: 1_000_000,
    scenario: ELIXIR_APPLICATION,
    parameters,
  });
  const run = figure.simulation();
  const jobs = read(run, { filter: ":job", count: 50 }).lanes;
  expect(jobs.map(({ label, periods }) => `${label} ${periods.map(({ state }) => state)}`)).toEqual(
    Array.from({ length: 30 }, (_, n) => `{:job, ${n + 1}} ${n % 3 === 2 ? "held" : "held,free"}`),
  );
  give(run, kill(read(run, { name: '"lobby"' }).chosen.holder.pid), 0.1);
  expect(told(run)).toMatch(/^You killed "lobby". A new process/);
  expect(read(run, { name: ":news" }).chosen.periods.at(-1)).toMatchObject({
    holderCount: 12,
    state: "held",
  });
  give(run, kill(read(run, { name: "Topics.PIDPartition0" }).chosen.holder.pid), 0.1);
  expect(told(run)).toBe("The registry lost its entries. No process has registered it since.");
});
