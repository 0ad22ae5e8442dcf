// @module-tag slow
// The economy on the running platform: a default run, users' actions, faults, and the four hot calls.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { readCalls, readServerState } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { AUCTION_MANAGER } from "../names.ts";
import { summarizeEconomy } from "../readings/summary.ts";
import { MONEY_SUPPLY } from "../rules/ledger.ts";
import { createComputeMarketView } from "../view/economy-views.ts";

const SMALL = { agentsPerNode: 1, slots: 2, trialEveryTasks: 0, learningRate: 0.05 };

function open(parameters, plan = "") {
  const run = new Run({
    ...optionsFor("compute-market", 1, parameters),
    inputs: scriptOf(plan, ALL_ACTIONS.specs),
  });
  const at = (seconds) => {
    run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    expect([run.checks.firstViolation, run.skipped]).toEqual([undefined, []]);
    return summarizeEconomy(run.world.nodes);
  };
  return { run, at };
}

test("a default run trades slots and models, resolves bets, and bars the cheat", () => {
  const summary = open({}).at(8);
  expect(summary).toMatchObject({ money: MONEY_SUPPLY, efficiency: 1 });
  expect(summary.modelsSold).toBeGreaterThan(0);
  expect(summary.marketMaker.cashGain).not.toBe(0);
  expect(summary.agents.filter(({ penalty }) => penalty > 0)).toMatchObject([
    { agent: "agent_02", maySell: false },
  ]);
  expect(summary.predictions[0]).toMatchObject({ outcome: "accepted", pool: 600, paidOut: 600 });
  const { on, deviators } = summary.incentives.find(({ id }) => id === "staking");
  expect([deviators, on.deviator < 0, on.honest > 0]).toEqual([["agent_02"], true, true]);
});

test("an agent that bids nothing does not learn, unless it can buy models", () => {
  const accuracies = (sharing) =>
    open({ ...SMALL, bidPercent: 0, grants: 0, learningRate: 0.2, conduct: "honest", sharing })
      .at(8)
      .agents.map(({ accuracy }) => accuracy);
  const [idle, ...others] = accuracies("off");
  expect(Math.min(...others)).toBeGreaterThan(idle + 0.1);
  expect(accuracies("market")[0]).toBeGreaterThan(idle + 0.1);
});

test("users change the rules, a strategy and a conduct, and a new agent joins the market", () => {
  const plan = `
    at 1 s: auction slots by pay as bid
    at 1 s: resell slots by order book
    at 1 s: buy audits by multi attribute
    at 1 s: make agent_01 bid 90 % of its value
    at 1 s: give agent_03 the conduct wash trade
    at 2 s: add an agent`;
  const { rules, procurement, agents } = open({ ...SMALL, conduct: "honest" }, plan).at(10);
  expect(rules).toEqual({ auction: "pay_as_bid", exchange: "order_book", procurement: "multi_attribute" });
  expect(procurement.rule).toBe("multi_attribute");
  expect(agents[0].misreportGain).toBeGreaterThan(0);
  expect(agents.map(({ offences }) => offences[0])).toEqual([
    undefined,
    undefined,
    "wash_trading",
    undefined,
  ]);
  expect(agents[3].tasks).toBeGreaterThan(0);
});

test("without a quorum the page says that the market has stalled, and afterwards it goes on", () => {
  const { run, at } = open(SMALL, "at 3 s: crash n1 for 6 s\nat 3 s: crash n2 for 6 s");
  const stalledS = () => createComputeMarketView().render(run).data.progress.stalledS;
  const { rounds } = at(8.5);
  expect(stalledS()).toBeGreaterThanOrEqual(5);
  expect(at(14).rounds).toBeGreaterThanOrEqual(rounds + 2);
  expect(stalledS()).toBeNull();
});

test.each(["auction_manager", "market_data", "pricing_calculator", "reputation", "economy_tasks"])(
  "killing %s on every node costs at most two rounds",
  (server) => {
    const plan = [1, 2, 3].map((node) => `at 2.1 s: kill n${node}:${server}`).join("\n");
    const { at } = open(SMALL, plan);
    const { rounds } = at(2);
    expect(at(6).rounds).toBeGreaterThanOrEqual(rounds + 2);
  },
);

test("each hot call waits while its flag is off, and no longer once it is on", () => {
  const flags = ["async_auctions", "market_read_table", "async_pricing", "reputation_read_table"];
  const parameters = { ...SMALL, ...Object.fromEntries(flags.map((flag) => [flag, "off"])) };
  const { run, at } = open(parameters, flags.map((flag) => `at 4 s: switch ${flag} on`).join("\n"));
  expect(at(4).rounds).toBeGreaterThanOrEqual(3);
  expect(at(8).rounds).toBeGreaterThanOrEqual(7);
  const calls = readCalls(run.world.nodes).hotCalls.filter(({ id }) => flags.includes(id));
  expect(calls.map(({ blocking, cured }) => [blocking.p99Ms > 0, cured.p99Ms])).toEqual(
    flags.map(() => [true, 0]),
  );
});

test("a request that is lost with a hung consensus server takes effect soon after its restart", () => {
  const plan = "at 2 s: hang n1:consensus\nat 2.1 s: auction slots by dutch\nat 2.5 s: kill n1:consensus";
  expect(open(SMALL, plan).at(5.5).rules.auction).toBe("dutch");
});

test("a request is not submitted again while its consensus server is only slow", () => {
  const { run, at } = open(SMALL, "at 2 s: suspend n1:consensus for 2.5 s\nat 2.1 s: auction slots by dutch");
  at(4.4);
  const { pending } = readServerState(run.world.nodes[0], AUCTION_MANAGER).log;
  expect(pending.map(({ sentUs }) => sentUs < 2_200_000)).toEqual([true]);
  expect(at(5.5).rules.auction).toBe("dutch");
});
