/** The wording of the nine incentive mechanisms. */

import type { MechanismId } from "../names.ts";

interface MechanismText {
  readonly title: string;
  /** What a deviator does, after its name. */
  readonly deviation: string;
  readonly on: string;
  readonly off: string;
}

export const MECHANISM_TEXT: Readonly<Record<MechanismId, MechanismText>> = {
  vcg: {
    title: "Second price (VCG)",
    deviation: "misreports its value",
    on: "Vickrey–Clarke–Groves: the winner of a training slot pays the bid that it displaces.",
    off: "The highest bids win, and pay nothing.",
  },
  effort_revelation: {
    title: "Effort revelation",
    deviation: "skips paid work",
    on: "Agents are paid to validate each other's models. Half of the results are checked, and a wrong one costs four wages.",
    off: "All claimed work is paid.",
  },
  collusion_resistance: {
    title: "Collusion resistance",
    deviation: "rigs peer scores",
    on: "A model earns a bonus by the median of a panel's scores, and a score unlike the majority's is fined.",
    off: "The bonus follows the mean score.",
  },
  staking: {
    title: "Staking and slashing",
    deviation: "oversells its model",
    on: "A seller whose model tests worse than advertised is not paid, and loses half its stake and its reputation.",
    off: "A seller is paid on delivery, whatever the test shows.",
  },
  insurance: {
    title: "Insurance",
    deviation: "fakes outages",
    on: "An agent gets a payout for a round that the log shows it has missed. A false claim is fined.",
    off: "Every claim is paid.",
  },
  systemic_protection: {
    title: "Systemic protection",
    deviation: "defaults on loans",
    on: "Loans are limited by the borrower's balance, which also covers a default. Lending stops while many are overdue.",
    off: "Loans have no limit, and all other agents share a default.",
  },
  multi_objective_allocation: {
    title: "Multi-objective allocation",
    deviation: "bids low, is late",
    on: "Audits are awarded by price, punctuality and reliability, and a late one is fined.",
    off: "The agents' record of delivery does not count.",
  },
  dynamic_allocation: {
    title: "Dynamic allocation",
    deviation: "pads its budget",
    on: "A training subsidy is rebalanced by what agents really spent, and an unspent advance is paid back twice.",
    off: "The subsidy is divided by the requested budgets.",
  },
  dynamic_pricing: {
    title: "Dynamic pricing",
    deviation: "hoards spot slots",
    on: "The posted price of a spot slot rises with excess demand, and falls without it.",
    off: "The price is fixed and low, and slots are rationed by lot.",
  },
};
