// @module-tag slow
// The supervision page's data in real runs: exit forecasts, incarnations, explanations and restart budgets.

import { beforeAll, describe, expect, test } from "vitest";
import { EXITS_MAX } from "#analysis/crash/crash.ts";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import type { SupervisionAssigns } from "#worker/assigns/views.ts";
import { createView, loadView } from "#worker/views/index.ts";
import { readCrash } from "./supervision-crash.ts";

const DRIVING = { playing: true, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

beforeAll(() => loadView("supervision"));

/** A run with the view mounted and rendered every tenth of a second, as frames would do. */
function watched(seconds: number, id = "supervision-strategies") {
  const run = openRun(id, 42);
  const view = createView("supervision");
  const look = (params = {}) => view?.render(run, DRIVING, params) as SupervisionAssigns;
  const advance = (untilS: number) => {
    for (let us = run.world.nowUs; us < untilS * SECOND_US;) {
      us = Math.min(untilS * SECOND_US, us + 100_000);
      run.advance(us, Number.POSITIVE_INFINITY);
      look({ at: "n1/root/one_for_all/b" });
    }
  };
  advance(seconds);
  return { run, look, advance };
}

function kill(run: Run, assigns: SupervisionAssigns, row: string): void {
  giveInput(run.world, { kind: "kill_process", target: assigns.rows[row]?.pid ?? "", reason: "kill" });
  run.advance(run.world.nowUs + 50_000, Number.POSITIVE_INFINITY);
}

describe("the rows", () => {
  test("of one specification are told apart, and keep their place across restarts", () => {
    const { run, look } = watched(1);
    const pool = "n1/root/simple_one_for_one/pool";
    const ids = () => look().order.filter((id) => id.startsWith(`${pool}/`));
    expect(ids()).toEqual([1, 2, 3].map((n) => `${pool}/connection ${n}`));
    const before = look().rows[`${pool}/connection 2`]?.pid;
    kill(run, look(), `${pool}/connection 2`);
    expect([...ids()].sort()).toEqual([1, 2, 3].map((n) => `${pool}/connection ${n}`));
    expect(look().rows[`${pool}/connection 2`]).toMatchObject({ lives: 2 });
    expect(look().rows[`${pool}/connection 2`]?.pid).not.toBe(before);
  });
  test("say what matters about automatic shutdown", () => {
    const { rows } = watched(1).look();
    expect(rows["n1/root/job"]).toMatchObject({ autoShutdown: "any_significant", restart: "transient" });
    expect(rows["n1/root/job/task"]?.significant).toBe(true);
    expect(rows["n1/root"]?.autoShutdown).toBeNull();
  });
  test("count restarts as OTP does: by whole seconds", () => {
    const { run, look, advance } = watched(1.9);
    kill(run, look(), "n1/root/one_for_one/b");
    const used = () => look().rows["n1/root/one_for_one"]?.budget?.used;
    advance(11.99);
    expect(used()).toBe(1);
    advance(12);
    expect(used()).toBe(0);
    expect(look().rows["n1/root/one_for_one"]?.budget?.restartsUs).toEqual([]);
  });
});

describe("growth rings", () => {
  test("tell an end of one's own from being taken along", () => {
    const { run, look } = watched(1);
    kill(run, look(), "n1/root/one_for_all/b");
    const endOf = (id: string) => look({ at: `n1/root/one_for_all/${id}` }).focus?.incarnations[1]?.ended;
    expect(["a", "b", "c"].map(endOf)).toEqual(["stopped", "itself", "stopped"]);
  });
  test("go on when the supervisor itself was restarted", () => {
    const { look } = watched(6);
    const id = "n1/root/escalation/fragile/crash_loop";
    expect(look().rows[id]).toMatchObject({ lives: 4, restarts: 0 });
    const { incarnations } = look({ at: id }).focus ?? { incarnations: [] };
    expect(incarnations.map(({ number }) => number)).toEqual([4, 3, 2, 1]);
    expect(incarnations[1]).toMatchObject({ reason: "{no_connection, $stack}", ended: "itself" });
    expect(incarnations[1]?.explanation).toContain("uncaught error: no_connection");
    expect(incarnations[0]).toMatchObject({ diedUs: null, reason: null });
  });
  test("of children whose supervisor was killed under them: the trace knows the reason", () => {
    const { run, look } = watched(1);
    kill(run, look(), "n1/root/one_for_one");
    const { incarnations } = look({ at: "n1/root/one_for_one/a" }).focus ?? { incarnations: [] };
    expect(incarnations.map(({ ended, reason }) => [ended, reason])).toEqual([
      [null, null],
      ["supervisor", "killed"],
    ]);
    expect(incarnations[1]?.explanation).toContain("cannot be trapped");
  });
  test("of a node that crashed and came back", () => {
    const { run, look } = watched(1);
    giveInput(run.world, { kind: "crash_node", target: "n1" });
    run.advance(1.5 * SECOND_US, Number.POSITIVE_INFINITY);
    look();
    giveInput(run.world, { kind: "restart_node", target: "n1" });
    run.advance(2 * SECOND_US, Number.POSITIVE_INFINITY);
    const assigns = look({ at: "n1/root/one_for_one/a" });
    expect(assigns.focus?.incarnations.map(({ ended }) => ended)).toEqual([null, "node"]);
    expect(assigns.rows["n1"]?.lives).toBe(2);
  });
});

describe("what would follow", () => {
  test("from killing b: who stops, who starts, what it costs", () => {
    const { preview } = watched(1).look({ at: "n1/root/one_for_all/b" });
    expect(preview).toMatchObject({ reason: "killed", orderly: false });
    expect(preview?.lines).toEqual([
      "Exit of b: killed from outside.",
      "Exit of c and a: shut down by one_for_all.",
      "Restart of a, b and c: by one_for_all (1 restart in 10 s, 4 allowed).",
    ]);
    expect(preview?.marks).toEqual({
      "n1/root/one_for_all/a": "restarts",
      "n1/root/one_for_all/b": "restarts",
      "n1/root/one_for_all/c": "restarts",
    });
  });
  test("from another reason, as the person writes it", () => {
    const { look } = watched(1);
    const at = "n1/root/restart_types/transient";
    expect(look({ at, reason: "{shutdown, done}" }).preview).toMatchObject({
      reason: "{shutdown, done}",
      orderly: true,
    });
    expect(look({ at, reason: "{shutdown, done}" }).preview?.marks).toEqual({ [at]: "ends" });
    expect(look({ at, reason: "not an exit reason" }).preview?.reason).toBe("killed");
  });
  test.each([
    ["one_for_one/b", "killed", "b restarts"],
    ["rest_for_one/b", "killed", "b restarts, c restarts"],
    ["simple_one_for_one/pool/connection 2", "killed", "connection 2 restarts"],
    ["restart_types/permanent", "normal", "permanent restarts"],
    ["restart_types/transient", "shutdown", "transient ends"],
    ["restart_types/transient", "oops", "transient restarts"],
    ["restart_types/temporary", "oops", "temporary ends"],
    ["job/task", "normal", "task ends, helper stops, job stops"],
    ["crew/left", "normal", "left ends"],
  ])("from %s exiting with %s, and not from the crash loop beside it", (path, reason, expected) => {
    const { marks } = watched(1).look({ at: `n1/root/${path}`, reason }).preview;
    expect(
      Object.entries(marks)
        .map(([id, mark]) => `${id.split("/").at(-1)} ${mark}`)
        .join(", "),
    ).toBe(expected);
  });
  test("from the root is the end of the node", () => {
    expect(watched(1).look({ at: "n1/root" }).preview?.summary).toBe("If it crashes, all of n1 stops.");
  });
  test("is tried again when the restart budget changes, also while the run plays", () => {
    const { run, look } = watched(1);
    const summary = () => look({ at: "n1/root/one_for_one/a" }).preview?.summary;
    expect(summary()).toBe("If it crashes, no other process stops. one_for_one restarts it.");
    for (let kills = 0; kills < 4; kills++) kill(run, look(), "n1/root/one_for_one/b");
    expect(summary()).toBe(
      "If it crashes, 3 processes stop too. one_for_one exceeds its restart limit. All come back.",
    );
  });
  test("does not come from the future after a rewind while the run plays", () => {
    const { run, look, advance } = watched(1);
    const earlier = run.capture();
    const basis = () => look({ at: "n1/root/one_for_one/a" }).preview?.basis;
    advance(1.2);
    expect(basis()).toContain("at 1.2");
    run.restore(earlier);
    expect(basis()).toContain("at 1.0");
  });
  test("leaves out what the user did later, before rewinding", () => {
    const { run, look } = watched(1);
    run.world.schedule({ atUs: run.world.nowUs + 1, action: { kind: "crash_node", target: "n1" } });
    expect(look({ at: "n1/root/one_for_one/a" }).preview?.summary).toContain("one_for_one restarts it");
  });
  test("is not tried on a paused node", () => {
    const { run, look, advance } = watched(1);
    run.world.take({ kind: "pause_node", target: "n1" });
    advance(1.1);
    expect(look({ at: "n1/root/one_for_one/a" }).preview?.summary).toContain("paused");
  });
  test("is not tried in a world that is too large to copy", () => {
    const run = new Run({ ...optionsFor("million", 1, { processes: 21_000 }), checks: false });
    while (run.world.nodes[0].processCount <= 20_000) run.advance(60 * SECOND_US, 1_000);
    const view = createView("supervision");
    const at = view.render(run, DRIVING, {}).loose.at(-1);
    expect(view.render(run, DRIVING, { at }).preview).toMatchObject({
      summary: expect.stringContaining("too large"),
      basis: null,
    });
  });
  test("goes up the tree when the budget is spent", () => {
    const { preview } = watched(5).look({ at: "n1/root/escalation/fragile/crash_loop" });
    expect(preview?.lines).toEqual([
      "Exit of crash_loop: killed from outside.",
      "Exit of bystander: shut down by fragile.",
      "Exit of fragile: restart limit exceeded (3 restarts in 5 s, 2 allowed).",
      "Restart of fragile: by escalation (1 restart in 60 s, 3 allowed).",
      "Restart of crash_loop and bystander: by fragile.",
    ]);
    expect(preview?.marks).toMatchObject({
      "n1/root/escalation/fragile": "gives_up_restarts",
      "n1/root/escalation/fragile/bystander": "restarts",
    });
  });
  test("is nothing for a row without a process, and for unknown rows", () => {
    const { look } = watched(7);
    expect(look({ at: "n1/root/job" }).preview).toBeNull();
    expect(look({ at: "n1/nobody" })).toMatchObject({ preview: null, focus: null });
  });
});

describe("what happened last", () => {
  test("after a kill: the crash that the cards tell, from any row that took part", () => {
    const { run, look } = watched(1);
    kill(run, look(), "n1/root/rest_for_one/b");
    const { focus, crash } = look({ at: "n1/root/rest_for_one/c" });
    expect(focus.last).toMatchObject([
      { text: "Exit of b: killed from outside.", event: crash.event },
      { text: "Exit of c: shut down by rest_for_one.", event: expect.stringMatching(/^n1#\d+$/) },
      { text: "Restart of b and c: by rest_for_one (1 restart in 10 s, 4 allowed).", event: null },
    ]);
    expect(focus.last.map(({ text }) => text)).toEqual(crash.lines);
    expect(look({ at: "n1/root/rest_for_one" }).focus.last).toEqual(focus.last);
    expect(look({ at: "n1/root/rest_for_one/a" }).focus.last).toEqual([]);
  });
  test("when a supervisor gave up: from the child's crash to the restart by the one above", () => {
    const { last, giveUps } = watched(6).look({ at: "n1/root/escalation/fragile" }).focus;
    expect(last.map(({ text }) => text)).toEqual([
      "Exit of crash_loop: exit reason {no_connection, $stack}.",
      "Exit of bystander: shut down by fragile.",
      "Exit of fragile: restart limit exceeded (3 restarts in 5 s, 2 allowed).",
      "Restart of fragile: by escalation (1 restart in 60 s, 3 allowed).",
      "Restart of crash_loop and bystander: by fragile.",
    ]);
    expect(giveUps).toMatchObject([
      {
        text: "gave up at restart 3 in 5 s, 2 allowed, with reason shutdown",
        event: expect.stringMatching(/#/),
      },
    ]);
  });
  test("when the fifth kill of a person was one too many", () => {
    const { run, look } = watched(1);
    for (let kills = 0; kills < 5; kills++) kill(run, look(), "n1/root/one_for_one/b");
    const { focus, restart } = look({ at: "n1/root/one_for_one/b" });
    expect(restart.steps.slice(0, 4).map(({ kind }) => kind)).toEqual([
      "exited",
      "gave_up",
      "stopped",
      "stopped",
    ]);
    expect(focus.giveUps).toHaveLength(1);
  });
  test("the end of a supervisor stands with its children too", () => {
    const { focus } = watched(6).look({ at: "n1/root/escalation/fragile/bystander" });
    expect(focus?.giveUps).toHaveLength(1);
  });
  test("is told alike by a page that is opened only afterwards", () => {
    const row = "n1/root/escalation/fragile";
    const textsOf = (assigns: SupervisionAssigns) => assigns.focus?.last.map(({ text }) => text);
    const run = openRun("supervision-strategies", 42);
    run.advance(6 * SECOND_US, Number.POSITIVE_INFINITY);
    const late = createView("supervision")?.render(run, DRIVING, { at: row }) as SupervisionAssigns;
    expect(textsOf(late)).toEqual(textsOf(watched(6).look({ at: row })));
    expect(late.rows[row]).toEqual(watched(6).look().rows[row]);
  });
  test("after an automatic shutdown", () => {
    const { giveUps } = watched(7).look({ at: "n1/root/job" }).focus;
    expect(giveUps).toMatchObject([{ text: "shut down automatically after task, with reason shutdown" }]);
  });
});

test("the story of a kill outlasts other crashes, and is the same after a rewind to any of its steps", () => {
  const { run, look } = watched(1);
  giveInput(run.world, {
    kind: "kill_process",
    target: look().rows["n1/root/one_for_all/b"].pid,
    reason: "kill",
  });
  const captures = Array.from({ length: 25 }, () => run.step() && run.capture());
  const storyAt7 = () => {
    run.advance(7 * SECOND_US, Number.POSITIVE_INFINITY);
    return createView("supervision").render(run, DRIVING, {}).crash;
  };
  const story = storyAt7();
  expect(story.cards.map(({ title }) => title).join(" ")).toMatch(
    /^You killed b\. one_for_all restarted it\. All back in /,
  );
  for (const capture of captures) {
    run.restore(capture);
    expect(run.crashes.capture()).toEqual(capture.crashes);
    expect(storyAt7()).toEqual(story);
  }
});

test("looking changes nothing: the same hash with and without the page", () => {
  const { run } = watched(8);
  const alone = openRun("supervision-strategies", 42);
  alone.advance(8 * SECOND_US, Number.POSITIVE_INFINITY);
  expect(run.world.hash()).toBe(alone.world.hash());
});

test("the record of a huge crash is bounded, and its words follow the restart", { timeout: 120_000 }, () => {
  const run = new Run({ ...optionsFor("million", 1, { processes: 22_000 }), checks: false });
  const cards = () => readCrash(run, {}, String).crash.cards;
  while (run.world.nodes[0].processCount < 21_500) run.advance(60 * SECOND_US, 1_000);
  const before = run.capture();
  run.world.take({ kind: "kill_process", target: "n1:districts", reason: "kill" });
  while (!run.crashes.shown?.isDeliberate || run.crashes.shown.exits.length < 300) run.step();
  expect(cards()[0].detail).not.toContain("At least");
  run.advance(run.world.nowUs + SECOND_US, Number.POSITIVE_INFINITY);
  expect(run.crashes.shown.exits.length).toBe(EXITS_MAX + 1);
  expect(cards()).toMatchObject([
    { detail: expect.stringMatching(/^At least 20.000 processes stopped too/) },
    { title: "root restarted it." },
  ]);
  expect(cards()).toBe(cards());
  run.restore(before);
  run.world.take({ kind: "kill_process", target: "n1:root", reason: "kill" });
  run.advance(run.world.nowUs + SECOND_US, Number.POSITIVE_INFINITY);
  expect([run.crashes.shown.exits.length, cards()[0].detail]).toEqual([EXITS_MAX + 1, "All of n1 stopped."]);
});
