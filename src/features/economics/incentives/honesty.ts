/** Mechanisms against cheating: effort revelation, collusion resistance, and staking with slashing. */

import { median, sum } from "../../../engine/numeric/index.ts";
import { firstValue, type IncentiveMechanism, maxBy } from "./instance.ts";

const EFFORT_PERCENTS = [0, 25, 50, 75, 100];
const SPOT_CHECK_PROBABILITY = 0.25;
/** Times the pay that was claimed falsely. It deters as long as its product with that probability exceeds 1. */
const FINE_FACTOR = 5;

export const effortRevelation: IncentiveMechanism = {
  id: "effort_revelation",
  title: "Effort revelation",
  rule: "An auditor is paid for the effort it reports. One report in four is checked, and a false claim is fined fivefold.",
  property: "Incentive compatibility",
  flawedRule: "Reported effort is paid without checks.",
  check({ agents }, isFlawed) {
    const wage = Math.max(...agents.map(({ cost }) => cost)) + 1;
    const expectedFine = isFlawed ? 0 : SPOT_CHECK_PROBABILITY * FINE_FACTOR;
    const responses = agents.map(({ agent, cost }) => {
      const choices = EFFORT_PERCENTS.flatMap((effort) =>
        EFFORT_PERCENTS.map((claim) => {
          const gain = wage * (claim - expectedFine * Math.max(0, claim - effort)) - cost * effort;
          return { agent, effort, claim, gain: gain / 100 };
        }),
      );
      return maxBy(choices, ({ gain }) => gain);
    });
    const liar = responses.find(({ effort, claim }) => effort !== claim);
    if (liar === undefined)
      return {
        holds: true,
        evidence: `At a wage of ${wage} credits, the best response of all ${agents.length} agents is a true report.`,
      };
    const evidence = `${liar.agent} does best to work ${liar.effort}% and claim ${liar.claim}%, for ${liar.gain} credits.`;
    return { holds: false, evidence };
  },
};

const COLLUDERS_FACTOR = 10;

export const collusionResistance: IncentiveMechanism = {
  id: "collusion_resistance",
  title: "Collusion resistance",
  rule: "The team's estimate of what a task is worth is the median of the agents' reports.",
  property: "Robustness to a colluding minority",
  flawedRule: "The estimate is the mean of the reports.",
  check({ agents }, isFlawed) {
    const values = agents.map(firstValue);
    const size = Math.floor((values.length - 1) / 2);
    const lies = [0, COLLUDERS_FACTOR * Math.max(...values)];
    const attacks = values.flatMap((_, first) =>
      lies.map((lie) => {
        const honest = values.filter((_, i) => (i + first) % values.length >= size);
        const reports = [...honest, ...new Array<number>(size).fill(lie)];
        const estimate = Math.round(isFlawed ? sum(reports) / reports.length : median(reports));
        return { lie, estimate, low: Math.min(...honest), high: Math.max(...honest) };
      }),
    );
    const excess = ({ estimate, low, high }: (typeof attacks)[number]) =>
      Math.max(estimate - high, low - estimate);
    const worst = maxBy(attacks, excess);
    const evidence = `If ${size} of ${values.length} agents report ${worst.lie}, the estimate is ${worst.estimate}. Honest reports range from ${worst.low} to ${worst.high}.`;
    return { holds: excess(worst) <= 0, evidence };
  },
};

const FLAT_STAKE = 10;

export const staking: IncentiveMechanism = {
  id: "staking",
  title: "Staking and slashing",
  rule: "A seller stakes more than it could gain by fraud, divided by the chance of an audit, and loses the stake if caught.",
  property: "Fraud does not pay",
  flawedRule: `Every seller stakes ${FLAT_STAKE} credits.`,
  check({ agents }, isFlawed) {
    // One of the sellers is audited in a round, and a cheat could charge every other agent what a task is worth to it.
    const cheats = agents.map((seller) => {
      const loot = sum(agents.filter((other) => other !== seller).map(firstValue));
      const stake = isFlawed ? FLAT_STAKE : (loot + 1) * agents.length;
      return { agent: seller.agent, loot, stake, profit: loot - stake / agents.length };
    });
    const { agent, loot, stake, profit } = maxBy(cheats, (cheat) => cheat.profit);
    const evidence = `${agent} could take ${loot} credits and risks ${stake} at odds of 1 in ${agents.length}: an expected profit of ${Math.round(profit)}.`;
    return { holds: profit < 0, evidence };
  },
};
