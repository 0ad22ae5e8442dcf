/** Invariants of the incentive mechanisms' settlement. That a deviation does not pay is a statistical claim, and is tested over seeds. */

import { pluralize } from "#beam/base/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { exposureLimit } from "../incentives/credit.ts";
import { freeReserve } from "../incentives/insurance.ts";
import { talliedCredits } from "../incentives/scoreboard.ts";
import { MECHANISM_IDS } from "../names.ts";
import { balanceOf } from "../rules/ledger.ts";
import { economyChecker } from "./economy-checker.ts";

export const insurerIsSound = economyChecker(
  {
    id: "incentive_properties_hold",
    title: "The insurer pays once for a missed round, and could pay all policies in full",
    source: "mechanism design",
    appliesTo: ({ incentives }) => Object.keys(incentives.policies).length > 0,
  },
  (economy) => {
    for (const [agent, { outages, payouts }] of Object.entries(economy.incentives.policies))
      if (payouts > outages)
        return `${agent} was paid for ${pluralize(payouts, "round")}, but has missed ${outages}`;
    const reserve = freeReserve(economy);
    return reserve < 0
      ? `the insurer lacks ${pluralize(-reserve, "credit")} to cover its policies`
      : undefined;
  },
);

const earningsMatchLedger = economyChecker(
  {
    id: "earnings_match_ledger",
    title: "The credits that agents have earned from a mechanism are those that have left its fund",
    source: "account reconciliation",
    appliesTo: ({ incentives }) => Object.keys(incentives.capital).length > 0,
  },
  (economy) => {
    for (const id of MECHANISM_IDS) {
      const capital = economy.incentives.capital[id];
      if (capital === undefined) continue;
      const [earned, paid] = [talliedCredits(economy.incentives, id), capital - balanceOf(economy, id)];
      if (earned !== paid)
        return `agents have earned ${pluralize(earned, "credit")} from ${id}, but its fund paid ${paid}`;
    }
    return undefined;
  },
);

const reviewsSettleOnce = economyChecker(
  {
    id: "reviews_settled_once",
    title: "The wages, bonus and fines of a review are settled in one round only",
    source: "exactly-once settlement",
    appliesTo: ({ incentives }) => incentives.settledReviews.length > 0,
  },
  (after, before) => {
    if (before === undefined || before.round === after.round) return undefined;
    const again = after.incentives.settledReviews.find((id) => before.incentives.settledReviews.includes(id));
    return again === undefined
      ? undefined
      : `review ${again} was settled in round ${before.round} and again in round ${after.round}`;
  },
);

const loansAreLimited = economyChecker(
  {
    id: "loans_within_limit",
    title: "Under systemic protection no loan exceeds its borrower's exposure limit",
    source: "large-exposure limits",
    appliesTo: ({ incentives }) => Object.keys(incentives.loans).length > 0,
  },
  ({ incentives }) => {
    for (const [agent, { amount, collateral }] of Object.entries(incentives.loans))
      if (collateral !== null && amount > exposureLimit(collateral))
        return `${agent} has borrowed ${pluralize(amount, "credit")} with a limit of ${exposureLimit(collateral)}`;
    return undefined;
  },
);

const spotSalesAreSound = economyChecker(
  {
    id: "spot_sales_sound",
    title: "The spot market sells at most its supply, and to nobody above its limit",
    source: "posted-price selling",
    appliesTo: ({ incentives }) => incentives.spotSales.length > 0,
  },
  ({ round, incentives: { spotSales, spotSupply } }) => {
    if (spotSales.length > spotSupply)
      return `round ${round} sold ${spotSales.length} of ${spotSupply} spot slots`;
    const dear = spotSales.find(({ price, limit }) => price > limit);
    return dear && `in round ${round} ${dear.agent} paid ${dear.price} with a limit of ${dear.limit}`;
  },
);

export const INCENTIVE_CHECKERS: readonly Checker[] = [
  earningsMatchLedger,
  reviewsSettleOnce,
  loansAreLimited,
  spotSalesAreSound,
];
