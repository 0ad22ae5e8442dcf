/** The marketplace in which agents sell their models to each other: listings, matching, purchases and audits. */

import { isEnforced } from "../incentives/accounts.ts";
import { deliveryRisk } from "../incentives/punctuality.ts";
import { BUGS, type Bugs } from "../names.ts";
import { chargeFee, openContract, settleContracts } from "./contracts.ts";
import { STAKES, tryPay } from "./ledger.ts";
import { procure } from "./procurement.ts";
import { forgetPenalties, NEUTRAL, passesGate, reputationOf } from "./reputation.ts";
import {
  type ByAgent,
  type Economy,
  type Listing,
  type Submission,
  traderOf,
  updateTrader,
} from "./state.ts";
import { creditsFor } from "./value.ts";

const LISTING_FEE = 5;
export const LISTING_ROUNDS = 2;
const STAKE = 1_000;

/**
 * The listing with the highest expected gain to a buyer, if any gains. Averaging with a model closes about half of the gap
 * in loss, and the seller's reputation is taken as the chance that its claim is true.
 */
export function bestListing(
  listings: readonly Listing[],
  reputations: ByAgent<number>,
  buyerLoss: number,
): Listing | undefined {
  const gain = ({ seller, loss, price }: Listing): number =>
    (reputations[seller] ?? NEUTRAL) * (creditsFor(buyerLoss, loss) / 2 - price);
  return listings.filter((listing) => gain(listing) > 0).sort((a, b) => gain(b) - gain(a))[0];
}

function buy(economy: Economy, { agent, buys, loss }: Submission): Economy {
  const listing = economy.listings.find(({ id }) => id === buys);
  if (listing === undefined || listing.seller === agent) return economy;
  const isWashTrade = listing.loss >= loss;
  return openContract(economy, {
    kind: "purchase",
    listing,
    tester: agent,
    price: listing.price,
    cost: 0,
    isWashTrade,
  });
}

/** Replaces the seller's listing, after topping up its stake. */
function list(economy: Economy, { agent: seller, offer }: Submission, bugs: Bugs): Economy {
  if (offer === null) return economy;
  const staked = tryPay(economy, seller, STAKES, STAKE - traderOf(economy, seller).stake);
  if (staked === undefined) return economy;
  const paid = chargeFee(
    updateTrader(staked, seller, () => ({ stake: STAKE })),
    seller,
    LISTING_FEE,
    bugs,
  );
  const listing = { ...offer, id: economy.lastId + 1, seller, round: economy.round };
  const others = economy.listings.filter((one) => one.seller !== seller);
  return { ...paid, lastId: listing.id, listings: [...others, listing] };
}

/** One listing is audited in each round, the sellers in turn. */
function audit(economy: Economy, submissions: readonly Submission[], bugs: Bugs): Economy {
  const bySeller = economy.listings.toSorted((a, b) => (a.seller < b.seller ? -1 : 1));
  const listing = bySeller[economy.round % Math.max(1, bySeller.length)];
  const tenders = submissions
    .filter(({ agent }) => agent !== listing?.seller && passesGate(economy, agent))
    .map(({ agent, auditCost, auditAsk, responseMs }) => ({
      agent,
      ask: auditAsk ?? auditCost,
      risk: deliveryRisk(economy, agent),
      responseMs,
      reputation: reputationOf(economy, agent),
    }));
  const procurement = procure(economy.settings.procurement, tenders, bugs);
  if (listing === undefined || procurement === null) return { ...economy, procurement: null };
  const { winner: tester, price } = procurement;
  const cost = tenders.find(({ agent }) => agent === tester)?.ask ?? 0;
  return openContract(
    { ...economy, procurement },
    { kind: "audit", listing, tester, price, cost, isWashTrade: false },
  );
}

export function runMarketplace(before: Economy, submissions: readonly Submission[], bugs: Bugs): Economy {
  const isGated = isEnforced(before, "staking");
  const maySell = (economy: Economy, agent: string): boolean =>
    !isGated || bugs.includes(BUGS.skipsGate) || passesGate(economy, agent);
  const delist = (economy: Economy): Economy => ({
    ...economy,
    listings: economy.listings.filter(
      ({ seller, round }) => economy.round - round <= LISTING_ROUNDS && maySell(economy, seller),
    ),
  });
  const settled = delist(settleContracts(forgetPenalties(before, bugs), submissions, bugs));
  // A purchase can bring a penalty, so the gate is applied again.
  const bought = delist(submissions.reduce(buy, settled));
  const sellers = submissions.filter(({ agent }) => maySell(bought, agent));
  const listed = sellers.reduce((economy, seller) => list(economy, seller, bugs), bought);
  return audit({ ...listed, isGated }, submissions, bugs);
}
