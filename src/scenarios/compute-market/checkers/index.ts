/** The invariants of the economy. Those of the markets for slots are in `slots.ts`, and those of the mechanisms in `incentives.ts`. */

import { sum } from "#beam/numeric/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { totalOf } from "../../auctions/index.ts";
import { BETTING_POOLS, balanceOf, ESCROW, MONEY_SUPPLY, STAKES } from "../rules/ledger.ts";
import { LISTING_ROUNDS } from "../rules/marketplace.ts";
import { poolOf } from "../rules/predictions.ts";
import { tenderScore } from "../rules/procurement.ts";
import { passesGate } from "../rules/reputation.ts";
import { traderOf } from "../rules/state.ts";
import { economyChecker } from "./economy-checker.ts";
import { INCENTIVE_CHECKERS, insurerIsSound } from "./incentives.ts";
import { auctionIsSound, bundlesAreFeasible, makerIsCovered, resaleClears, trainingIsPaid } from "./slots.ts";

const moneyIsConserved = economyChecker(
  {
    id: "ledger_conserves_money",
    title:
      "All accounts add up to the money supply, none is overdrawn, and escrow, stakes and pools hold what is owed",
    source: "double-entry bookkeeping",
  },
  (economy) => {
    const { ledger, contracts, traders, predictions } = economy;
    const total = totalOf(ledger.accounts);
    if (total !== MONEY_SUPPLY) return `the accounts hold ${total} credits instead of ${MONEY_SUPPLY}`;
    const odd = Object.entries(ledger.accounts).find(
      ([, balance]) => balance < 0 || !Number.isInteger(balance),
    );
    if (odd !== undefined) return `${odd[0]} has a balance of ${odd[1]}`;
    const owed = Object.entries({
      [ESCROW]: sum(contracts.map(({ price }) => price)),
      [STAKES]: sum(Object.values(traders).map(({ stake }) => stake)),
      [BETTING_POOLS]: poolOf(predictions.flatMap(({ bets, resolved }) => (resolved === null ? bets : []))),
    });
    const wrong = owed.find(([account, amount]) => balanceOf(economy, account) !== amount);
    return wrong && `${wrong[0]} holds ${balanceOf(economy, wrong[0])} credits, but owes ${wrong[1]}`;
  },
);

const payoutsSumToPool = economyChecker(
  {
    id: "payouts_sum_to_pool",
    title: "A resolved prediction market has paid out exactly its pool",
    source: "pari-mutuel betting",
    appliesTo: ({ predictions }) => predictions.some(({ resolved }) => resolved !== null),
  },
  ({ predictions }) => {
    for (const { proposal, bets, resolved } of predictions) {
      if (resolved === null || sum(resolved.payouts) === poolOf(bets)) continue;
      return `the market on proposal ${proposal} paid out ${sum(resolved.payouts)} of ${poolOf(bets)} credits`;
    }
    return undefined;
  },
);

const bestTenderWins = economyChecker(
  {
    id: "best_tender_wins",
    title: "An audit goes to the tender with the best score, for at least its ask",
    source: "Che 1993",
    appliesTo: ({ procurement }) => procurement !== null,
  },
  ({ round, procurement }) => {
    if (procurement === null) return undefined;
    const { rule, tenders, winner, price } = procurement;
    const won = tenders.find(({ agent }) => agent === winner);
    if (won === undefined || price < won.ask)
      return `in round ${round} ${winner} got an audit for less than its ask`;
    const better = tenders.find((tender) => tenderScore(rule, tender) > tenderScore(rule, won));
    return better && `in round ${round} ${winner} got the audit, although ${better.agent} scored higher`;
  },
);

const listingsAreEligible = economyChecker(
  {
    id: "listings_eligible",
    title: "Every listing is unexpired, and its seller has a stake and passes the reputation gate",
    source: "the marketplace's contract",
    appliesTo: ({ listings }) => listings.length > 0,
  },
  (economy) => {
    for (const { seller, round } of economy.listings) {
      if (economy.round - round > LISTING_ROUNDS)
        return `a listing of ${seller} from round ${round} has not expired`;
      if (economy.isGated && !passesGate(economy, seller))
        return `${seller} is listed with a reputation below the gate`;
      if (traderOf(economy, seller).stake === 0) return `${seller} is listed without a stake`;
    }
    return undefined;
  },
);

const penaltiesLast = economyChecker(
  {
    id: "penalties_last",
    title: "No penalty ever leaves an agent's history",
    source: "the reputation system's contract",
    appliesTo: ({ traders }) => Object.values(traders).some(({ penalties }) => penalties.length > 0),
  },
  (after, before) => {
    for (const [agent, { penalties }] of Object.entries(before?.traders ?? {})) {
      const kept = traderOf(after, agent).penalties;
      const lost = penalties.find(({ round }, i) => kept[i]?.round !== round);
      if (lost !== undefined) return `the penalty that ${agent} got in round ${lost.round} is gone`;
    }
    return undefined;
  },
);

/** Conservation follows the markets, so that a mistake in one market is reported by that market's own invariant. */
export const CHECKERS: readonly Checker[] = [
  auctionIsSound,
  trainingIsPaid,
  resaleClears,
  makerIsCovered,
  payoutsSumToPool,
  bestTenderWins,
  listingsAreEligible,
  penaltiesLast,
  insurerIsSound,
  moneyIsConserved,
  bundlesAreFeasible,
  ...INCENTIVE_CHECKERS,
];
