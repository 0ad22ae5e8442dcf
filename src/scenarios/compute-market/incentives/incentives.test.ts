// Each mechanism's settlement on small cases with known amounts, without a cluster.

import { expect, test } from "vitest";
import { totalOf } from "../../auctions/index.ts";
import { MECHANISM_IDS } from "../names.ts";
import { balanceOf, ENDOWMENT, MONEY_SUPPLY } from "../rules/ledger.ts";
import { applyCommand, openEconomy } from "../rules/machine.ts";
import { freeReserve } from "./insurance.ts";

const AGENTS = ["a", "b", "c"];
const REQUESTS = {
  snapshot: 0,
  reviews: [],
  claims: [],
  borrows: 0,
  repays: true,
  budget: 0,
  spotLimits: [],
};
const IDLE = {
  values: [],
  bids: [],
  auditCost: 0,
  loss: 1_000,
  offer: null,
  buys: null,
  reports: [],
  responseMs: 0,
};

function open(mechanisms, deviators = {}) {
  const rules = { auction: "vcg", exchange: "call_market", procurement: "reverse", slots: 1, grants: 0 };
  return openEconomy({ ...rules, bidPercent: {}, conduct: {}, mechanisms, deviators });
}

/** `spent` is what agents paid in the auction. */
function roundOf(economy, requests = {}, agents = AGENTS, spent = {}) {
  const submissions = agents.map((agent) => ({
    ...IDLE,
    agent,
    requests: { ...REQUESTS, ...requests[agent] },
  }));
  const results = submissions.map((one) => ({
    ...one,
    units: 0,
    payment: spent[one.agent] ?? 0,
    misreportGain: 0,
  }));
  const auction = { rule: "vcg", supply: 1, isFree: false, results };
  return {
    kind: "settle",
    round: economy.round + 1,
    closedUs: 0,
    submissions,
    auction,
    resolutions: [],
    bugs: [],
  };
}

function play(economy, ...round) {
  const command = roundOf(economy, ...round);
  const next = applyCommand(economy, command, 0);
  expect(totalOf(next.ledger.accounts)).toBe(MONEY_SUPPLY);
  expect(applyCommand(next, command, 0), "the same round again").toBe(next);
  return next;
}

const gains = (economy) => AGENTS.map((agent) => balanceOf(economy, agent) - ENDOWMENT);

/** The first round opens a review of c's model by all three. */
function reviewed(mechanisms, reports) {
  const opened = play(open(mechanisms));
  const [{ id: review, owner }] = opened.incentives.reviews;
  expect(owner).toBe("c");
  const blank = { review, loss: 1_000, shard: null, spotChecks: {} };
  const requests = Object.fromEntries(
    AGENTS.map((agent) => [agent, { reviews: [{ ...blank, ...reports[agent] }] }]),
  );
  return gains(play(play(opened, requests), requests));
}

test("claimed rows are paid once, and only a result that fails a spot check is fined", () => {
  const shard = (loss) => ({ shard: { claimedRows: 32, measuredRows: 0, loss } });
  const reports = { a: shard(7), b: shard(8), c: { spotChecks: { a: 7, b: 9 } } };
  expect(reviewed({ effort_revelation: "on" }, reports)).toEqual([480, -1_440, 0]);
  expect(reviewed({ effort_revelation: "off" }, reports)).toEqual([480, 480, 0]);
});

test("a false score moves the mean but not the median, and without a majority nobody is fined", () => {
  const rigged = { a: { loss: 7_000 } };
  expect(reviewed({ collusion_resistance: "on" }, rigged)).toEqual([-500, 0, 0]);
  expect(reviewed({ collusion_resistance: "off" }, rigged)).toEqual([0, 0, -1_000]);
  expect(reviewed({ collusion_resistance: "on" }, { ...rigged, b: { loss: 1 } })).toEqual([0, 0, 0]);
});

test("a missed round is paid once, raises the premium, and a repeated claim is fined", () => {
  const missed = play(play(open({ insurance: "on" })), {}, ["b", "c"]);
  const paid = play(missed, { a: { claims: [2] } });
  expect(gains(paid)).toEqual([1_000 - 30 - 60, -90, -90]);
  expect(gains(play(paid, { a: { claims: [2] } }))[0]).toBe(gains(paid)[0] - 500 - 60);
});

test("the insurer refuses the policies that it could not pay", () => {
  const many = Array.from({ length: 200 }, (_, i) => `agent_${i}`);
  const economy = play(open({ insurance: "on" }), {}, many);
  expect(Object.keys(economy.incentives.policies)).toHaveLength(168);
  expect(freeReserve(economy)).toBeGreaterThanOrEqual(0);
});

test("a default costs only the borrower, or without protection only the others", () => {
  const defaulted = (state) => {
    const lent = play(open({ systemic_protection: state }), { a: { borrows: 6_000 } });
    return gains([1, 2].reduce((economy) => play(economy, { a: { repays: false } }), lent));
  };
  expect(defaulted("on")).toEqual([-500, 0, 0]);
  expect(defaulted("off")).toEqual([6_000, -3_000, -3_000]);
});

test("lending stops while more than a third of the agents are overdue", () => {
  const lent = play(open({ systemic_protection: "on" }), { a: { borrows: 100 }, b: { borrows: 100 } });
  const borrowers = (agents) => Object.keys(play(lent, { c: { borrows: 100 } }, agents).incentives.loans);
  expect(borrowers(["c"])).toEqual(["a", "b"]);
  expect(borrowers(["b", "c"])).toEqual(["a", "c"]);
});

test("a subsidy moves to those who spent, and an unspent advance is paid back twice", () => {
  const rebalanced = (state) => {
    const advanced = play(open({ dynamic_allocation: state }), { a: { budget: 2 }, b: { budget: 1 } });
    return gains(play(advanced, {}, AGENTS, { b: 10 }));
  };
  expect(rebalanced("on")).toEqual([-200, 290, 0]);
  expect(rebalanced("off")).toEqual([200, 90, 0]);
});

test("a padded advance is also paid back when nobody has spent anything", () => {
  const advanced = play(open({ dynamic_allocation: "on" }), { a: { budget: 2 }, b: { budget: 1 } });
  expect(gains(play(advanced))).toEqual([-200, -100, 0]);
});

test("the spot price rises with excess demand and falls without demand", () => {
  const scarce = play(open({ dynamic_pricing: "on" }), {
    a: { spotLimits: [1_000, 1_000] },
    b: { spotLimits: [999] },
  });
  expect([gains(scarce), scarce.traders.a.slots, scarce.incentives.spotPrice]).toEqual([
    [-1_000, 0, 0],
    1,
    1_250,
  ]);
  expect(play(scarce).incentives.spotPrice).toBe(938);
});

test("who is named a deviator changes no payment", () => {
  const all = (value) => Object.fromEntries(MECHANISM_IDS.map((id) => [id, value]));
  const requests = { a: { claims: [1], borrows: 9_000, repays: false, budget: 9, spotLimits: [5_000] } };
  const ledgerWith = (deviators) =>
    [1, 2, 3, 4].reduce((economy) => play(economy, requests), open(all("on"), all(deviators))).ledger;
  expect(ledgerWith(["b"])).toEqual(ledgerWith(["a"]));
});
