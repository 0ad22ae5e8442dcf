/** Mechanisms against losses: insurance, and protection from a cascade of defaults. */

import { sum } from "../../../engine/numeric/index.ts";
import { firstValue, type IncentiveMechanism, maxBy } from "./instance.ts";

/** The insurer's own capital, as a share of all the value that agents want insured. */
const CAPITAL_SHARE = 0.5;
const PREMIUM_LOADING = 1.2;
/** The assumed chance that an agent without any reputation loses its tasks. */
const RISK_MAX = 0.2;

export const insurance: IncentiveMechanism = {
  id: "insurance",
  title: "Insurance",
  rule: "Lost tasks are insured for a premium by risk, only as far as the pool covers all policies. A claim is paid once.",
  property: "Solvency",
  flawedRule: "Every policy is accepted, and every claim is paid.",
  check({ agents }, isFlawed) {
    let pool = Math.floor(CAPITAL_SHARE * sum(agents.flatMap(({ values }) => values)));
    const covers = new Map<string, number>();
    for (const { agent, values, reputation } of agents) {
      const cover = sum(values);
      const premium = Math.ceil(PREMIUM_LOADING * RISK_MAX * (1 - reputation) * cover);
      if (!isFlawed && sum([...covers.values(), cover]) > pool + premium) continue;
      covers.set(agent, cover);
      pool += premium;
    }
    const policies = covers.size;
    for (const { agent } of [...agents, ...agents]) {
      pool -= covers.get(agent) ?? 0;
      if (!isFlawed) covers.delete(agent);
    }
    const evidence = `${policies} of ${agents.length} agents are insured. If all lose their tasks and claim twice, the pool ends at ${pool} credits.`;
    return { holds: pool >= 0, evidence };
  },
};

/** The agents that fail after `first` has: each one whose loans to failed agents exceed its capital (Furfine 2003). */
function cascade(first: number, capital: readonly number[], loans: readonly (readonly number[])[]): number {
  let failed = [first];
  for (;;) {
    const lossOf = (lender: number): number => sum(failed.map((borrower) => loans[lender]?.[borrower] ?? 0));
    const next = capital.flatMap((own, i) => (i === first || lossOf(i) > own ? [i] : []));
    if (next.length === failed.length) return failed.length - 1;
    failed = next;
  }
}

/** The large-exposure limit of banking regulation. */
const EXPOSURE_LIMIT = 0.25;

export const systemicProtection: IncentiveMechanism = {
  id: "systemic_protection",
  title: "Systemic protection",
  rule: "Agents lend each other the value of their tasks, but no loan exceeds a quarter of the lender's capital.",
  property: "No contagion",
  flawedRule: "Loans have no limit.",
  check({ agents }, isFlawed) {
    const capital = agents.map(firstValue);
    const loans = capital.map((own, lender) =>
      agents.map(({ values }, borrower) => {
        const wanted = borrower === lender ? 0 : sum(values);
        return isFlawed ? wanted : Math.min(wanted, Math.floor(EXPOSURE_LIMIT * own));
      }),
    );
    const defaults = agents.map(({ agent }, i) => ({ agent, victims: cascade(i, capital, loans) }));
    const { agent, victims } = maxBy(defaults, (one) => one.victims);
    if (victims > 0)
      return {
        holds: false,
        evidence: `If ${agent} defaults, ${victims} of the other ${agents.length - 1} agents fail too.`,
      };
    return {
      holds: true,
      evidence: `With ${sum(loans.flat())} credits lent, no single default brings down another agent.`,
    };
  },
};
