// @vitest-environment happy-dom
// @module-tag slow
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { attach } from "#worker/attachments/attach.ts";
import { exampleRun } from "#worker/diagnosis/examples.ts";
import { ELIXIR_APPLICATION, TESTS_SCENARIO } from "#worker/user-code.ts";
import { PictureWidth } from "../../../../parts/picture/picture.tsx";

const START = { page: "distribution", seed: 1, startUs: 1_000_000 } as const;

function openWorkload(body: string, nodes: number, params = {}) {
  const text = `defmodule S do\nuse MABEAM.Simulation\ndef workload do\n${body}\nProcess.sleep(:infinity)\nend\nend\n`;
  const parameters = { nodes, code: attach("app.ex", text) };
  return openFigure({ ...START, scenario: ELIXIR_APPLICATION, parameters, params });
}

test.each([
  ["example-singleton", "bad", 0, "schedulers: 1 active, 0 with the global name"],
  ["example-singleton-repaired", "good", 1, undefined],
])("%s has two owners in a split, and then ends as %s", async (example, tone, owners, violation) => {
  const figure = await openFigure({ ...exampleRun(example), ...START });
  expect((await figure.press(500_000)).outcome.text).toMatch(/not noticed the cut yet.*one owner/);
  const split = figure.seek(3_000_000);
  expect(split.outcome.text).toMatch(/split into 2 sides, and Billing.Scheduler has 2 owners/);
  const { outcome, assigns, run, picture } = figure.seek(8_000_000);
  expect(outcome.tone).toBe(tone);
  for (const value of [880, 360]) {
    const markup = renderToStaticMarkup(createElement(PictureWidth, { value }, picture));
    expect(markup).toContain(">2 owners<");
    expect(markup.includes(">no owner<")).toBe(owners === 0);
  }
  expect(run.invariants.one_scheduler.violation?.text).toBe(violation);
  const counts = assigns.chosen.ownerCounts.map(({ value }) => value);
  expect([...counts.slice(0, 2), counts.at(-1)]).toEqual([1, 2, owners]);
  expect(Math.min(...counts), "the fewest owners at any time").toBe(owners);
  expect(figure.seek(3_000_000).assigns).toEqual(split.assigns);
});

test("a name that was given up is not lost, and one that nodes disagree on is chosen first", async () => {
  const body = `:global.register_name({:job, node()}, self())
    Process.sleep(100)
    :global.unregister_name({:job, node()})
    if node() == :n2, do: :global.register_name(:boss, self())
    :ets.insert(:ets.new(:"keys_Elixir.Rooms", [:named_table]), {{:room, 1}, nil, {self(), nil}})
    :ets.insert(:ets.new(:keys_of_doors, [:named_table]), {:front, 1})`;
  const { assigns, outcome } = (await openWorkload(body, 2)).read();
  expect(assigns.names).toEqual([
    { label: "{:room, 1} in Rooms", owners: ["n1", "n2"] },
    { label: ":boss", owners: ["n2"] },
  ]);
  expect(outcome.tone).toBe("bad");
  expect((await openWorkload(body, 2, { name: ":boss" })).read().action.label).toMatch(/^Cut off n2/);
});

test("a test's cluster has only the nodes that it has started and named", async () => {
  const text = `defmodule ATest do\nuse ExUnit.Case\ntest "a" do
    for name <- [:east, :west] do
      {:ok, peer, _} = :peer.start_link(%{name: name, connection: :standard_io})
      :peer.call(peer, Agent, :start, [Map, :new, [], [name: {:global, :boss}]])
    end
    Process.sleep(2000)\nend\nend\n`;
  const parameters = { code: attach("a_test.exs", text) };
  const figure = await openFigure({ ...START, scenario: TESTS_SCENARIO, parameters });
  const { assigns, outcome } = figure.read();
  expect(assigns.nodes.map(({ name }) => name)).toEqual(["east", "west"]);
  expect(outcome.text).toBe("The cluster is split into 2 sides, and :boss has 2 owners: n2 and n3.");
  expect(figure.seek(3_000_000).outcome.text).toBe("n2 and n3 are down, and :boss has no owner.");
});

test("a large cluster without names shows its split, and keeps a stopped node in view", async () => {
  const figure = await openWorkload("if node() == :n9, do: (Process.sleep(6000); System.halt(0))", 9);
  expect((await figure.press(2_000_000)).outcome.text).toBe("The cluster is split into 2 sides.");
  const { assigns, action } = figure.seek(7_000_000);
  expect([assigns.nodes.length, assigns.nodes.at(-1).role, action.label]).toEqual([7, "down", "Restart n9"]);
});
