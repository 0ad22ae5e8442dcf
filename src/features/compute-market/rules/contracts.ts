/**
 * Purchases and audits, from escrow to settlement.
 *
 * Invariants: a contract is closed once, by its tester's report or by its deadline, and its escrow is then paid out in
 * full. A seller is slashed once for a listing, however many report it.
 *
 * With the staking mechanism off, a seller is paid on delivery, and an overstated model has no consequence.
 */

import { earn, isEnforced } from "../incentives/accounts.ts";
import { recordAudit } from "../incentives/punctuality.ts";
import { BUGS, type Bugs } from "../names.ts";
import { balanceOf, ESCROW, FEES, pay, STAKES, TREASURY, tryPay, withBalance } from "./ledger.ts";
import { penalise, rate } from "./reputation.ts";
import {
  type ClosedContract,
  type Contract,
  type Economy,
  type Listing,
  type Submission,
  traderOf,
  updateTrader,
} from "./state.ts";

const SALE_FEE_PERCENT = 5;
const SLASH_PERCENT = 50;
const DEADLINE_ROUNDS = 3;
const CLOSED_KEPT = 20;
/** An honest buyer makes none, so the detection has no false positives. */
const WASH_TRADES_PER_PENALTY = 3;

function payerOf({ kind, tester }: Pick<Contract, "kind" | "tester">): string {
  return kind === "audit" ? TREASURY : tester;
}

export function openContract(economy: Economy, terms: Omit<Contract, "id" | "round">): Economy {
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

export function chargeFee(economy: Economy, from: string, fee: number, bugs: Bugs): Economy {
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

export function settleContracts(before: Economy, submissions: readonly Submission[], bugs: Bugs): Economy {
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
