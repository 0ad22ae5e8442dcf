/** The marketplace in which agents sell their models to each other: listings, matching, purchases and audits. */

import { earn, isEnforced } from "../incentives/accounts.ts";
import { deliveryRisk, recordAudit } from "../incentives/punctuality.ts";
import { BUGS, type Bugs } from "../names.ts";
import { balanceOf, ESCROW, FEES, pay, STAKES, TREASURY, tryPay, withBalance } from "./ledger.ts";
import { procure } from "./procurement.ts";
import { forgetPenalties, NEUTRAL, passesGate, penalise, rate, reputationOf } from "./reputation.ts";
import {
  type ByAgent,
  type ClosedContract,
  type Contract,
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

// Purchases and audits, from escrow to settlement.
//
// Invariants: a contract is closed once, by its tester's report or by its deadline, and its escrow is then paid out in
// full. A seller is slashed once for a listing, however many report it.
//
// With the staking mechanism off, a seller is paid on delivery, and an overstated model has no consequence.

const SALE_FEE_PERCENT = 5;
const SLASH_PERCENT = 50;
const DEADLINE_ROUNDS = 3;
const CLOSED_KEPT = 20;
/** An honest buyer makes none, so the detection has no false positives. */
const WASH_TRADES_PER_PENALTY = 3;

function payerOf({ kind, tester }: Pick<Contract, "kind" | "tester">): string {
  return kind === "audit" ? TREASURY : tester;
}

function openContract(economy: Economy, terms: Omit<Contract, "id" | "round">): Economy {
  const paid = tryPay(economy, payerOf(terms), ESCROW, terms.price);
  if (paid === undefined) return economy;
  const contract = { ...terms, id: economy.lastId + 1, round: economy.round };
  const opened = { ...paid, lastId: contract.id, contracts: [...paid.contracts, contract] };
  if (!contract.isWashTrade) return opened;
  const { tester, listing } = contract;
  const washTrades = traderOf(opened, tester).washTrades + 1;
  const counted = updateTrader(opened, tester, () => ({ washTrades }));
  const isDue = washTrades % WASH_TRADES_PER_PENALTY === 0;
  return isDue ? penalise(counted, tester, "wash_trading", listing.id) : counted;
}

function chargeFee(economy: Economy, from: string, fee: number, bugs: Bugs): Economy {
  if (bugs.includes(BUGS.dropsFee)) return withBalance(economy, from, balanceOf(economy, from) - fee);
  return pay(economy, from, FEES, fee);
}

function punishFraud(economy: Economy, { id, seller }: Listing): Economy {
  const { stake, penalties } = traderOf(economy, seller);
  if (penalties.some(({ offence, listing }) => offence === "fraud" && listing === id)) return economy;
  const slashed = Math.floor((stake * SLASH_PERCENT) / 100);
  const paid = updateTrader(pay(economy, STAKES, TREASURY, slashed), seller, () => ({
    stake: stake - slashed,
  }));
  return penalise(earn(paid, "staking", seller, { credits: -slashed }), seller, "fraud", id);
}

function isAccepted(economy: Economy, outcome: ClosedContract["outcome"]): boolean {
  return outcome === "as_listed" || (outcome === "overstated" && !isEnforced(economy, "staking"));
}

function release(economy: Economy, contract: ClosedContract, bugs: Bugs): Economy {
  const { kind, outcome, price, fee, tester, listing } = contract;
  const isMeasured = outcome === "as_listed" || outcome === "overstated";
  if (kind === "audit") {
    const paid = pay(economy, ESCROW, isMeasured ? tester : TREASURY, price);
    return recordAudit(isMeasured ? rate(paid, tester, true) : paid, contract, isMeasured);
  }
  if (!isAccepted(economy, outcome)) return pay(economy, ESCROW, tester, price);
  const sold = { ...pay(economy, ESCROW, listing.seller, price), sales: economy.sales + 1 };
  return earn(chargeFee(sold, listing.seller, fee, bugs), "staking", listing.seller, {
    credits: price - fee,
  });
}

function close(
  economy: Economy,
  contract: Contract,
  outcome: ClosedContract["outcome"],
  bugs: Bugs,
): Economy {
  const { kind, price, listing, isWashTrade } = contract;
  const isGood = isAccepted(economy, outcome);
  const isSold = kind === "purchase" && isGood;
  const closed = { ...contract, outcome, fee: isSold ? Math.ceil((price * SALE_FEE_PERCENT) / 100) : 0 };
  const released = {
    ...release(economy, closed, bugs),
    contracts: economy.contracts.filter(({ id }) => id !== contract.id),
    closed: [...economy.closed, closed].slice(-CLOSED_KEPT),
  };
  // After a timeout nobody knows which side failed.
  if (outcome === "timed_out" || isWashTrade) return released;
  const rated = rate(released, listing.seller, isGood);
  return outcome === "overstated" && !isGood ? punishFraud(rated, listing) : rated;
}

function settleContracts(before: Economy, submissions: readonly Submission[], bugs: Bugs): Economy {
  return before.contracts.reduce((economy, contract) => {
    const reports = submissions.find(({ agent }) => agent === contract.tester)?.reports;
    const loss = reports?.find((report) => report.contract === contract.id)?.loss;
    if (loss === null) return close(economy, contract, "not_delivered", bugs);
    if (loss !== undefined)
      return close(economy, contract, loss <= contract.listing.loss ? "as_listed" : "overstated", bugs);
    const isOverdue = economy.round - contract.round >= DEADLINE_ROUNDS;
    return isOverdue ? close(economy, contract, "timed_out", bugs) : economy;
  }, before);
}
