// The market shows the intended effect under every rule, and conserves money under faults.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action, InputRecord } from "#beam/world/input.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { totalOf } from "../auction/index.ts";
import { type MarketReading, readMarket } from "../readings/market.ts";

const ALL = Number.POSITIVE_INFINITY;
const ROUNDS = 12;
const CREDITS = 1_120_000;

const marketOf = (run: Run): MarketReading => {
  const market = readMarket(run.world.nodes);
  if (market === undefined) throw new Error("the auctioneer is down");
  return market;
};

const accountsOf = (run: Run) => marketOf(run).ledger?.book.accounts ?? {};
const gainsOf = (run: Run) => marketOf(run).agents.map(({ gains }) => gains);

function runWith(parameters: Parameters, inputs: readonly InputRecord[] = [], untilS = ROUNDS + 1): Run {
  const run = new Run({ ...optionsFor("who-gets-the-gpu", 1, parameters), inputs });
  run.advance(untilS * SECOND_US, ALL);
  expect(run.checks.firstViolation).toBeUndefined();
  expect(totalOf(accountsOf(run))).toBe(CREDITS);
  return run;
}

/** Mean of the only line of a chart. */
function mean(run: Run, chart: string): number {
  const values = run.samples.flatMap(({ charts }) => Object.values(charts[chart] ?? {}));
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

describe("rules", () => {
  test.each(["pay_as_bid", "uniform_price", "vcg", "english", "dutch"])("%s wastes nothing", (mechanism) => {
    const run = runWith({ mechanism });
    expect(mean(run, "welfare")).toBeGreaterThan(0.995);
    expect(mean(run, "price")).toBeGreaterThan(10);
  });

  test("an equal share is fair and wastes some; the first come is neither fair nor thrifty", () => {
    const [equal, first] = ["equal_share", "first_come"].map((mechanism) => runWith({ mechanism }));
    expect(mean(equal as Run, "fairness")).toBeGreaterThan(0.99);
    expect(mean(equal as Run, "welfare")).toBeLessThan(0.97);
    expect(mean(first as Run, "fairness")).toBeLessThan(0.7);
    expect(mean(first as Run, "welfare")).toBeLessThan(0.8);
    expect(mean(first as Run, "price")).toBe(0);
  });

  test("jobs are the same whatever the rule and whoever lies", () => {
    const jobs = [{}, { mechanism: "first_come" }, { mechanism: "english", lie: 40 }].map((parameters) =>
      marketOf(runWith(parameters)).agents.map(({ finished }) => finished?.jobs),
    );
    expect(jobs[1]).toEqual(jobs[0]);
    expect(jobs[2]).toEqual(jobs[0]);
  });
});

describe("under fire", () => {
  const at = (atUs: number, action: Action): InputRecord => ({ atUs, action });

  test("an auctioneer that ends between booking and telling: the next one tells", () => {
    const [sound, crashed] = [
      runWith({}, [], 2),
      runWith({}, [at(1_200_045, { kind: "kill_process", target: "n1:auctioneer", reason: "kill" })], 2),
    ];
    expect(marketOf(crashed).pid).not.toBe(marketOf(sound).pid);
    expect(marketOf(crashed).closed).toBeNull();
    expect(gainsOf(crashed)).toEqual(gainsOf(sound));
    expect(accountsOf(crashed)).toEqual(accountsOf(sound));
  });

  test("an agent that ends between bid and result has paid, and has nothing of it", () => {
    const kill = at(1_150_000, { kind: "kill_process", target: "n2:agent_1", reason: "kill" });
    const [{ units, paid, surplus } = { units: 0, paid: 0, surplus: 0 }] = gainsOf(runWith({}, [kill], 2));
    expect(units).toBeGreaterThan(0);
    expect(surplus).toBe(-paid);
  });

  test("a ledger that sleeps: the round is void, and not booked when it wakes up", () => {
    const run = runWith(
      {},
      [
        at(1_100_000, { kind: "suspend_process", target: "n1:ledger" }),
        at(1_600_000, { kind: "resume_process", target: "n1:ledger" }),
      ],
      2,
    );
    expect(marketOf(run).closed).toMatchObject({ round: 1, voidReason: "no_answer" });
    expect(marketOf(run).ledger?.book.postedId).toBe(0);
    expect(gainsOf(run).every(({ units, paid }) => units === 0 && paid === 0)).toBe(true);
    run.advance(3 * SECOND_US, ALL);
    expect(marketOf(run).closed).toMatchObject({ round: 2, voidReason: null });
  });

  test("a node that is cut off does not bid, and the others go on", () => {
    const run = runWith({}, [at(1_500_000, { kind: "partition", target: "network", group: ["n2"] })]);
    const { closed, agents } = marketOf(run);
    expect(closed?.round).toBe(ROUNDS);
    expect([...(closed?.bidders ?? [])].sort()).toEqual(["agent_3", "agent_4", "agent_5", "agent_6"]);
    expect(agents.find(({ name }) => name === "agent_1")?.finished?.round).toBe(1);
  });

  test("a node that crashes takes no money with it", () => {
    const run = runWith({}, [
      at(3_200_030, { kind: "crash_node", target: "n1" }),
      at(5_500_000, { kind: "restart_node", target: "n1" }),
    ]);
    expect(marketOf(run).ledger?.book.postedId).toBe(ROUNDS);
  });
});

test("orders hold from the next round on, and outlive who got them", () => {
  const run = openRun("who-gets-the-gpu", 1);
  run.advance(SECOND_US / 2, ALL);
  const give = (action: Action) => {
    const reply = giveInput(run.world, action);
    expect(reply.ok ? "" : reply.error).toBe("");
  };
  give({ kind: "set_rule", target: "n1:auctioneer", rule: "vcg" });
  give({ kind: "shade_bids", target: "n2:agent_2", percent: 30 });
  run.advance(1.5 * SECOND_US, ALL);
  expect(marketOf(run).closed?.rule).toBe("vcg");
  give({ kind: "kill_process", target: "n1:auctioneer", reason: "kill" });
  give({ kind: "kill_process", target: "n2:agent_2", reason: "kill" });
  run.advance(2.5 * SECOND_US, ALL);
  expect(marketOf(run).closed?.rule).toBe("vcg");
  expect(marketOf(run).agents.map(({ shadePercent }) => shadePercent)).toEqual([0, 30, 0, 0, 0, 0]);
  const refused = giveInput(run.world, { kind: "shade_bids", target: "n1:ledger", percent: 1 });
  expect(refused).toEqual({ ok: false, error: "n1:ledger is not a bidder" });
});
