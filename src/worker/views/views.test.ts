// The data that the worker sends to the pages: the ids, counts and states that they rely on.

import { describe, expect, test } from "vitest";
import type { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import type { AssignsByView, ViewName } from "../assigns/views.ts";
import { createView, loadView, loadViewExtensions } from "./index.ts";

const DRIVING = { playing: true, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

await Promise.all(
  (["stage", "supervision", "tuning", "processes", "events", "telemetry", "inspector"] as const).map(
    loadView,
  ),
);

function assigns<V extends ViewName>(run: Run, view: V, params = {}): AssignsByView[V] {
  return createView(view)?.render(run, DRIVING, params) as AssignsByView[V];
}

function basics(): Run {
  const run = openRun("supervision-basics", 42);
  run.advance(1_000_000, 1_000_000);
  return run;
}

describe("a world of one node without consensus", () => {
  const run = basics();
  test("has its own headline, and no role, term or variables to speak of", () => {
    expect(assigns(run, "run").headline).toBe(run.world.scenario.summary);
    expect(assigns(run, "stage").hasConsensus).toBe(false);
    expect(assigns(run, "tuning")).toEqual({ data: null });
  });
  test("shows each process under its supervisor, a restarted one in its old place", () => {
    const processes = assigns(run, "stage").nodes["n1"]?.processes ?? [];
    const labelOf = (pid: string | null) => processes.find((process) => process.pid === pid)?.label ?? null;
    const family = processes.map(({ label, supervisor }) => `${labelOf(supervisor)}/${label}`);
    expect(family.slice(0, 9)).toEqual([
      "null/root",
      "root/one_for_one",
      "one_for_one/a",
      "one_for_one/b",
      "one_for_one/c",
      "root/one_for_all",
      "one_for_all/a",
      "one_for_all/b",
      "one_for_all/c",
    ]);
    expect(processes.some(({ restarts }) => restarts > 0)).toBe(true);
  });
  test("sorts pids as numbers", () => {
    const serials = assigns(run, "processes", { sort: "pid" }).rows.map(({ pid }) =>
      Number(pid.slice(4, -1)),
    );
    expect(serials).toEqual([...serials].sort((a, b) => a - b));
  });
});

describe("the events", () => {
  const run = basics();
  const { rows, kinds, kept, nodes, total } = assigns(run, "events", { tab: "trace" });
  test("are counted per kind over all that is kept, whatever the filter", () => {
    expect(Object.values(kinds).reduce((sum, count) => sum + count, 0)).toBe(kept);
    expect(kept).toBe(total);
    expect(nodes).toEqual(["n1"]);
    expect(assigns(run, "events", { tab: "trace", kinds: ["exit"], filter: "shutdown" }).kinds).toEqual(
      kinds,
    );
  });
  test("call a process as the tree does", () => {
    const actors = new Set(rows.map(({ actor }) => actor?.split(" ")[0]));
    expect([...actors].filter((actor) => actor === "b" || actor === "job_worker")).toEqual(["b"]);
  });
  test("tell why: the asked event first, what began it all last", () => {
    const asked = rows[0]?.id;
    const why = assigns(run, "events", { select: asked }).why;
    expect(why?.steps[0]).toMatchObject({ id: asked });
    expect(why?.end).toBe("start");
    expect(why?.steps.at(-1)).toMatchObject({
      kind: "start",
      cause: null,
      text: "“Supervision basics” starts",
    });
  });
});

describe("an intervention", () => {
  test("suspending shows in the tree, until it is resumed", () => {
    const run = basics();
    const row = () => assigns(run, "supervision").rows["n1/root/one_for_one/b"];
    const target = row()?.pid ?? "";
    giveInput(run.world, { kind: "suspend_process", target });
    run.advance(1_001_000, 1_000);
    expect(row()?.state).toBe("suspended");
    giveInput(run.world, { kind: "resume_process", target });
    run.advance(1_002_000, 1_000);
    expect(row()?.state).toBe("running");
  });
  test("killing leads the inspector from the dead process to the one in its place", () => {
    const run = basics();
    const row = () => assigns(run, "supervision").rows["n1/root/one_for_one/b"];
    const target = row()?.pid ?? "";
    giveInput(run.world, { kind: "kill_process", target, reason: "kill" });
    run.advance(1_010_000, 1_000);
    const { gone, facts, why } = assigns(run, "inspector", { target });
    expect(gone).toContain("under a new pid");
    expect(facts[0]).toMatchObject({ name: "Restarted as", target: row()?.pid });
    expect(why).toMatchObject({ end: "input", endText: `You killed b ${target}` });
  });
});

describe("teams that search for a value", () => {
  test("show each trial and what the best so far still loses", async () => {
    await loadViewExtensions({ scenario: "eight-agents" });
    const run = openRun("eight-agents", 42);
    run.advance(600_000, Number.POSITIVE_INFINITY);
    const { searches = {} } = assigns(run, "tuning");
    expect(Object.keys(searches)).toEqual(["random", "alone", "together"]);
    for (const { trials, places, searchers, regrets } of Object.values(searches)) {
      expect([trials, places.length, searchers.length, regrets.length]).toEqual([160, 160, 160, 160]);
      expect(regrets).toEqual([...regrets].sort((a, b) => b - a));
    }
  });
});
