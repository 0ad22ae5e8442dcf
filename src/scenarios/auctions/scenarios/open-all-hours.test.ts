// @module-tag slow
// The exchange finds the equilibrium price, even with random traders, and no fault loses an order or a unit.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action, InputRecord } from "#beam/world/input.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { totalOf } from "../auction/index.ts";
import { type ExchangeReading, exchangeFigures, readExchange } from "../readings/exchange.ts";

const ALL = Number.POSITIVE_INFINITY;
const PERIOD_S = 15;

function exchangeOf(run: Run): ExchangeReading {
  const exchange = readExchange(run.world.nodes);
  if (exchange === undefined) throw new Error("the matching engine is down");
  return exchange;
}

function runWith(untilS: number, inputs: readonly InputRecord[] = [], guessing = 4): Run {
  const run = new Run({ ...optionsFor("open-all-hours", 1, { guessing }), inputs });
  run.advance(untilS * SECOND_US, ALL);
  expect(run.checks.firstViolation).toBeUndefined();
  const { credits, units } = exchangeOf(run).clearing;
  expect([totalOf(credits.accounts), totalOf(units.accounts)]).toEqual([160_000, 80]);
  return run;
}

const at = (atUs: number, action: Action): InputRecord => ({ atUs, action });

describe("what there is to gain by trade", () => {
  test.each([0, 4, 8])("is nearly all gained at the end of a period when %i of eight guess", (guessing) => {
    const run = runWith(6 * PERIOD_S, [], guessing);
    const ends = run.samples.filter(({ atUs }) => atUs > 0 && atUs % (PERIOD_S * SECOND_US) === 0);
    const shares = ends.flatMap(({ charts }) => Object.values(charts["gains"] ?? {}));
    expect(shares).toHaveLength(6);
    expect(shares.reduce((a, b) => a + b) / shares.length).toBeGreaterThan(0.85);
    expect(Math.max(...shares)).toBeLessThanOrEqual(1);
  });

  test("those who learn come closer to the competitive price than those who guess", () => {
    const [learnt, guessed] = [0, 8].map((guessing) => {
      const { samples } = runWith(6 * PERIOD_S, [], guessing);
      const ends = samples.filter(({ atUs }) => atUs > 0 && atUs % (PERIOD_S * SECOND_US) === 0);
      const misses = ends.map(({ charts: { price = {} } }) =>
        Math.abs((price["traded"] ?? 0) - (price["competitive"] ?? 0)),
      );
      return misses.reduce((a, b) => a + b);
    });
    expect(learnt).toBeLessThan(guessed as number);
  });
});

describe("under fire", () => {
  test("an engine that is killed: the next one has the same book, accounts and trades", () => {
    const run = runWith(4);
    const before = exchangeOf(run);
    giveInput(run.world, { kind: "kill_process", target: "n1:matching_engine", reason: "kill" });
    run.advance(run.world.nowUs + 100, ALL);
    const after = exchangeOf(run);
    expect(after.pid).not.toBe(before.pid);
    expect(after.clearing).toEqual(before.clearing);
  });

  test("a node that is down with the book: what traders write meanwhile is carried out when it is back", () => {
    const run = runWith(4);
    const before = exchangeOf(run);
    giveInput(run.world, { kind: "crash_node", target: "n1" });
    run.advance(6 * SECOND_US, ALL);
    const down = readExchange(run.world.nodes, before);
    expect([down?.pid, down?.clearing]).toEqual([null, before.clearing]);
    const unanswered = (down?.traders ?? []).flatMap(({ letter }) => letter ?? []);
    expect(unanswered.length).toBeGreaterThan(5);
    giveInput(run.world, { kind: "restart_node", target: "n1" });
    run.advance(8 * SECOND_US, ALL);
    const { letters } = exchangeOf(run).clearing;
    for (const { trader, number } of unanswered) expect(letters[trader]).toBeGreaterThanOrEqual(number);
    expect(run.checks.firstViolation).toBeUndefined();
  });

  test("a trader that crashes keeps its jobs and what it has gained; the others go on without one that is cut off", () => {
    const run = runWith(20, [
      at(17 * SECOND_US, { kind: "kill_process", target: "n2:agent_1", reason: "kill" }),
      at(17 * SECOND_US, { kind: "partition", target: "network", group: ["n3"] }),
    ]);
    const [first, , third] = exchangeOf(run).traders;
    expect(first?.workload?.period).toBe(1);
    expect(first?.gained).toBeGreaterThan(0);
    expect(third?.letter).not.toBeNull();
    expect(exchangeFigures(exchangeOf(run))?.gainShare).toBeGreaterThan(0.3);
  });
});

test("a trader is told to guess or to learn, and keeps to it when it is restarted", () => {
  const run = openRun("open-all-hours", 1);
  run.advance(SECOND_US, ALL);
  const give = (action: Action) => giveInput(run.world, action);
  expect(give({ kind: "set_strategy", target: "n2:agent_1", strategy: "zip" }).ok).toBe(true);
  run.advance(1.5 * SECOND_US, ALL);
  expect(give({ kind: "kill_process", target: "n2:agent_1", reason: "kill" }).ok).toBe(true);
  run.advance(2 * SECOND_US, ALL);
  expect(exchangeOf(run).traders[0]?.strategy).toBe("zip");
  const refused = give({ kind: "set_strategy", target: "n1:matching_engine", strategy: "zip" });
  expect(refused).toEqual({ ok: false, error: "n1:matching_engine is not a trader" });
});
