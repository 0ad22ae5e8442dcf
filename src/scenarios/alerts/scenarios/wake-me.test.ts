// @module-tag slow
// The alerts of wake-me: when they fire, that commands reach them, and that a crash of the alert service repeats no alert.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action } from "#beam/world/input.ts";
import { readAlertServers } from "#foundation/alerts/read-alerts.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { readDrill } from "../model/wake-me-drill.ts";

const ALL = Number.POSITIVE_INFINITY;

const open = (run: Run) =>
  readAlertServers(run.world.nodes).flatMap(({ book }) =>
    book.open.map(({ rule, subject }) => `${rule} ${subject}`),
  );

function at(run: Run, seconds: number): Run {
  run.advance(seconds * SECOND_US, ALL);
  expect(run.checks.firstViolation).toBeUndefined();
  return run;
}

function give(run: Run, action: Action): void {
  expect(giveInput(run.world, action)).toMatchObject({ ok: true });
}

/** No server degrades by itself within the duration of these tests. */
const healthy = { illEveryS: 3_600, illForS: 1, lookEveryS: 1, windowS: 5, lightMs: 60_000, fairMs: 60_000 };
const openHealthy = (): Run => {
  const run = new Run(optionsFor("wake-me", 1, healthy));
  return at(run, 10);
};

/** The servers for which the rule about silent servers has emitted the event `name`. */
const toldOf = (run: Run, name: string) =>
  run.domain
    .since(0)
    .flatMap(({ name: event, data }) => (event === name ? [data as Readonly<Record<string, Term>>] : []))
    .flatMap(({ rule, subject }) => (rule === "silent" ? [subject] : []));

describe("alerts", () => {
  test("a server that hangs is called once, by its name, and over when it is back", () => {
    const run = openHealthy();
    expect(open(run)).toEqual([]);
    give(run, { kind: "suspend_process", target: "n1:server_2" });
    expect(open(at(run, 19))).toEqual([]);
    expect(open(at(run, 22))).toEqual(["silent server_2"]);
    give(run, { kind: "kill_process", target: "n1:alerts", reason: "kill" });
    expect(open(at(run, 30))).toEqual(["silent server_2"]);
    expect(toldOf(run, "alerts.raised")).toEqual(["server_2"]);
    give(run, { kind: "resume_process", target: "n1:server_2" });
    at(run, 40);
    expect(toldOf(run, "alerts.resolved")).toEqual(["server_2"]);
  });

  test("one threshold changes one rule, and outlives who was told", () => {
    const run = openHealthy();
    const thresholds = () =>
      readAlertServers(run.world.nodes)[0]?.rules.map(({ id, threshold }) => [id, threshold]);
    const before = thresholds();
    give(run, { kind: "set_threshold", target: "n1:alerts", rule: "light", threshold: 20 });
    expect(open(at(run, 12))).toEqual(["light all"]);
    give(run, { kind: "kill_process", target: "n1:alerts", reason: "kill" });
    at(run, 13);
    expect(thresholds()).toEqual(before?.map(([id, value]) => [id, id === "light" ? 20 : value]));
  });

  test("silence holds a call back", () => {
    const run = openHealthy();
    give(run, { kind: "silence_alert", target: "n1:alerts", rule: "light", subject: "all", seconds: 10 });
    give(run, { kind: "set_threshold", target: "n1:alerts", rule: "light", threshold: 20 });
    expect(open(at(run, 19))).toEqual([]);
    expect(open(at(run, 22))).toEqual(["light all"]);
  });

  test("an order for a rule that does not exist is refused", () => {
    const order: Action = { kind: "set_threshold", target: "n1:alerts", rule: "loud", threshold: 1 };
    const reply = giveInput(openHealthy().world, order);
    expect(reply.ok ? "" : reply.error).toMatch(/no rule "loud"; the nearest is "(light|fair|deep)"/);
  });
});

test("who ends the ill server is told so, and that there is nothing to call for any more", () => {
  const run = at(new Run(optionsFor("wake-me", 1, {})), 235);
  const ill = readDrill(run.world.nodes)?.current?.server ?? "";
  const told = () => run.domain.since(0).filter(({ name }) => name === "drill.cured");
  const others = ["server_1", "server_2", "server_3", "server_4"].filter((name) => name !== ill);
  give(run, { kind: "kill_process", target: `n1:${others[0]}`, reason: "kill" });
  expect(told()).toEqual([]);
  give(run, { kind: "kill_process", target: `n1:${ill}`, reason: "kill" });
  at(run, 236);
  expect(told()).toMatchObject([{ data: { server: ill } }]);
  // The degradation would have lasted until 273 s, and the alert until 300 s.
  expect(open(at(run, 272))).not.toContain("fair all");
});

test("what falls ill when does not depend on the rules", () => {
  const drills = [85, 5_000].map((lightMs) => {
    const run = at(new Run(optionsFor("wake-me", 2, { lightMs })), 580);
    return readDrill(run.world.nodes);
  });
  expect(drills[0]?.scores["light"]).not.toEqual(drills[1]?.scores["light"]);
  expect(drills[0]?.begun).toBe(drills[1]?.begun);
  expect(drills[0]?.scores["fair"]).toEqual(drills[1]?.scores["fair"]);
});
