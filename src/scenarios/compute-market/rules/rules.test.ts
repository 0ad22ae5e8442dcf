// The economy's rules on small cases with known outcomes, without a cluster.

import { describe, expect, test } from "vitest";
import { totalOf } from "../../auctions/index.ts";
import { balanceOf, MONEY_SUPPLY } from "./ledger.ts";
import { applyCommand, openEconomy } from "./machine.ts";
import { makerQuotes } from "./market-maker.ts";
import { bestListing } from "./marketplace.ts";
import { payoutsOf } from "./predictions.ts";
import { procure } from "./procurement.ts";
import { reputationOf, scoreOf } from "./reputation.ts";
import { clearCall, matchContinuously } from "./resale.ts";
import { priceAuction } from "./slot-auction.ts";

const SETTINGS = {
  auction: "vcg",
  exchange: "call_market",
  procurement: "reverse",
  slots: 1,
  grants: 0,
  bidPercent: {},
  conduct: {},
  mechanisms: { vcg: "on", staking: "on" },
  deviators: {},
};

/** The next round of the agents a, b and c, who submit nothing but what is given. */
function roundOf(economy, given = {}, more = {}) {
  const idle = {
    values: [],
    bids: [],
    auditCost: 1e6,
    loss: 1_000,
    offer: null,
    buys: null,
    reports: [],
    responseMs: 0,
  };
  const submissions = ["a", "b", "c"].map((agent) => ({ agent, ...idle, ...given[agent] }));
  const lot = { rule: "vcg", supply: 1, bidders: submissions };
  const results = priceAuction(lot, []).map((priced, i) => ({ ...submissions[i], ...priced }));
  const auction = { rule: "vcg", supply: 1, results };
  return {
    kind: "settle",
    round: economy.round + 1,
    closedUs: 0,
    submissions,
    auction,
    resolutions: [],
    bugs: [],
    ...more,
  };
}

function play(economy, given = {}) {
  const next = applyCommand(economy, roundOf(economy, given), 0);
  expect(totalOf(next.ledger.accounts)).toBe(MONEY_SUPPLY);
  return next;
}

describe("the slot auction", () => {
  const truthful = (rule, supply, demands) =>
    priceAuction({ rule, supply, bidders: demands.map((bids) => ({ bids, values: bids })) }, []).map(
      ({ units, payment }) => [units, payment],
    );

  test.each([
    [
      "vcg",
      [
        [0, 0],
        [1, 30],
        [0, 0],
      ],
    ],
    [
      "uniform_price",
      [
        [0, 0],
        [1, 30],
        [0, 0],
      ],
    ],
    [
      "english",
      [
        [0, 0],
        [1, 30],
        [0, 0],
      ],
    ],
    [
      "pay_as_bid",
      [
        [0, 0],
        [1, 50],
        [0, 0],
      ],
    ],
    [
      "dutch",
      [
        [0, 0],
        [1, 50],
        [0, 0],
      ],
    ],
    [
      "first_come",
      [
        [1, 0],
        [0, 0],
        [0, 0],
      ],
    ],
  ])("%s with bids of 5, 50 and 30", (rule, awards) => {
    expect(truthful(rule, 1, [[5], [50], [30]])).toEqual(awards);
  });

  test("a lone bidder pays the reserve, and never its own second bid", () => {
    expect(truthful("vcg", 1, [[50, 40]])).toEqual([[1, 1]]);
  });

  test("overbidding wins a slot above its value, and loses the difference", () => {
    const bidders = [
      { values: [40], bids: [80] },
      { values: [50], bids: [50] },
    ];
    expect(priceAuction({ rule: "vcg", supply: 1, bidders }, [])[0]).toEqual({
      units: 1,
      payment: 50,
      misreportGain: -10,
    });
  });
});

describe("matching", () => {
  const orders = (...quotes) =>
    quotes.map((price, id) => ({
      id,
      trader: `t${id}`,
      side: price > 0 ? "buy" : "sell",
      price: Math.abs(price),
      units: 1,
    }));
  const pairs = (trades) => trades.map(({ buy, sell, price }) => [buy.id, sell.id, price]);

  test("a call market serves every crossing pair at one price", () => {
    expect(pairs(clearCall(orders(30, 20, 8, -5, -10, -25)))).toEqual([
      [0, 3, 15],
      [1, 4, 15],
    ]);
  });

  test("a bid of 10 against an ask of 20 has no price", () => {
    expect(clearCall(orders(10, -20))).toEqual([]);
  });

  test("equal prices are served in order of arrival", () => {
    expect(pairs(clearCall(orders(20, 20, -10)))).toEqual([[0, 2, 20]]);
    expect(pairs(matchContinuously(orders(-10, -10, -8, 20, 20)))).toEqual([
      [3, 2, 8],
      [4, 0, 10],
    ]);
  });

  test("the market maker lowers its quotes as its inventory grows, and keeps its limits", () => {
    const quotes = (inventory) =>
      makerQuotes({ ...openEconomy(SETTINGS), maker: { inventory, price: 100 } }, []).map(
        ({ side, price }) => `${side} ${price}`,
      );
    expect([0, 2, 4].map(quotes)).toEqual([["buy 102"], ["buy 85", "sell 115"], ["sell 92"]]);
  });
});

test("a reverse auction pays the second-lowest ask, and a multi-attribute auction pays for quality", () => {
  const tenders = [
    { agent: "cheap", ask: 100, reputation: 0.3, responseMs: 200, risk: 0 },
    { agent: "good", ask: 300, reputation: 0.9, responseMs: 100, risk: 0 },
  ];
  expect(procure("reverse", tenders, [])).toMatchObject({ winner: "cheap", price: 300 });
  expect(procure("multi_attribute", tenders, [])).toMatchObject({ winner: "good", price: 800 });
  expect(procure("reverse", [{ ...tenders[0], ask: 2_001 }], [])).toBeNull();
});

test("winners share the pool to the last credit, and late or void bets are refunded", () => {
  const bets = [70, 20, 20, 99].map((yes, index) => ({ agent: `a${index}`, yes, no: 100 - yes, index }));
  expect(payoutsOf(bets, { outcome: "accepted", index: 3 }, [])).toEqual([191, 55, 54, 100]);
  expect(payoutsOf(bets, { outcome: "rejected", index: 3 }, [])).toEqual([48, 126, 126, 100]);
  expect(payoutsOf(bets, { outcome: "void", index: 3 }, [])).toEqual([100, 100, 100, 100]);
});

test("a round or a bet that is submitted twice moves money once", () => {
  const opened = openEconomy(SETTINGS);
  const round = roundOf(opened, { a: { bids: [50] }, b: { bids: [30] } });
  const settled = applyCommand(opened, round, 1);
  expect(balanceOf(settled, "b") - balanceOf(settled, "a")).toBe(30);
  expect(applyCommand(settled, round, 2)).toBe(settled);
  const bet = { kind: "bet", proposal: 1, question: "", bet: { agent: "a", yes: 60, no: 40 } };
  const placed = applyCommand(settled, bet, 3);
  expect(balanceOf(settled, "a") - balanceOf(placed, "a")).toBe(100);
  for (const command of [bet, undefined, null, { kind: "mint" }])
    expect(applyCommand(placed, command, 4)).toBe(placed);
});

describe("the marketplace", () => {
  const offer = { model: 1, loss: 500, price: 200 };
  const listed = play(openEconomy(SETTINGS), { a: { offer } });
  const bought = play(listed, { b: { buys: 1 }, c: { buys: 1 } });
  const report = (contract, loss) => ({ reports: [{ contract, loss }] });
  const gain = (before, after, account) => balanceOf(after, account) - balanceOf(before, account);

  test("pays the seller from escrow, less the fee, once", () => {
    const sold = play(play(bought, { b: report(2, 500) }), { b: report(2, 500) });
    expect(["a", "b", "fees"].map((account) => gain(listed, sold, account))).toEqual([190, -200, 10]);
    expect(balanceOf(listed, "fees")).toBe(5);
  });

  test("refunds after the deadline, and lets the listing expire", () => {
    const later = play(play(play(bought)));
    expect([gain(listed, later, "b"), later.contracts, later.listings]).toEqual([0, [], []]);
  });

  test("refunds a fraud, slashes once for two reports, and bars the seller", () => {
    const caught = play(bought, { a: { offer }, b: report(2, 900), c: report(3, 900) });
    expect(caught.traders.a).toMatchObject({ stake: 500, penalties: [{ offence: "fraud" }] });
    expect([gain(listed, caught, "b"), caught.listings]).toEqual([0, []]);
  });

  test("gives no rating for a wash trade, and penalises the third", () => {
    let economy = listed;
    for (let i = 0; i < 3; i++) {
      const reports = economy.contracts.map(({ id }) => ({ contract: id, loss: 500 }));
      economy = play(economy, { a: { offer }, b: { buys: economy.listings[0].id, loss: 400, reports } });
    }
    expect([economy.sales, reputationOf(economy, "a"), reputationOf(economy, "b")]).toEqual([2, 0.5, 0.3]);
  });

  test("matches a buyer by gain, price and reputation", () => {
    const listings = [
      { seller: "a", loss: 500, price: 100 },
      { seller: "b", loss: 600, price: 100 },
    ];
    expect(bestListing(listings, {}, 1_000).seller).toBe("a");
    expect(bestListing(listings, { a: 0.3, b: 0.9 }, 1_000).seller).toBe("b");
    expect(bestListing(listings, {}, 505)).toBeUndefined();
  });
});

test("ratings decay to neutral, and penalties outlast both time and good ratings", () => {
  const ratings = Array.from({ length: 10 }, () => ({ round: 0, isGood: true }));
  const penalties = [{ offence: "fraud" }, { offence: "fraud" }];
  expect(scoreOf({ ratings, penalties: [] }, 0)).toBeCloseTo(11 / 12);
  expect(scoreOf({ ratings, penalties: [] }, 200)).toBeCloseTo(0.5);
  expect(scoreOf({ ratings: [...ratings, ratings[0]], penalties }, 0)).toBeCloseTo(12 / 13 - 0.6);
  expect(scoreOf({ ratings, penalties }, 200)).toBe(0);
});
