/**
 * Dynamic allocation of a training subsidy. It is advanced in proportion to the budgets that agents request, which rewards
 * padding. So a round later it is rebalanced by what they really spent in the auction, and an unspent advance is paid back twice.
 *
 * With only two agents, padding can still pay.
 */

import { sum } from "#beam/numeric/index.ts";
import { apportion } from "../rules/apportion.ts";
import type { Economy } from "../rules/state.ts";
import { isEnforced, type Participant, transfer, withIncentives } from "./accounts.ts";

const ID = "dynamic_allocation";
const SUBSIDY_PER_AGENT = 100;

function rebalance(before: Economy): Economy {
  const advances = Object.entries(before.incentives.advances);
  const spent = advances.map(
    ([agent]) => before.auction.results.find((result) => result.agent === agent)?.payment ?? 0,
  );
  // If nobody has spent anything, as when slots are free, all advances are unspent.
  const shares = sum(spent) === 0 ? [] : apportion(sum(advances.map(([, advance]) => advance)), spent);
  return advances.reduce((economy, [agent, advance], i) => {
    const due = (shares[i] ?? 0) - advance;
    return transfer(economy, ID, agent, due < 0 ? 2 * due : due);
  }, before);
}

export function runBudget(before: Economy, participants: readonly Participant[]): Economy {
  let economy = isEnforced(before, ID) ? rebalance(before) : before;
  const budgets = participants.map(({ requests }) => requests.budget);
  const shares = sum(budgets) === 0 ? [] : apportion(SUBSIDY_PER_AGENT * participants.length, budgets);
  const advances = participants.map(({ agent }, i) => [agent, shares[i] ?? 0] as const);
  for (const [agent, advance] of advances) economy = transfer(economy, ID, agent, advance);
  return withIncentives(economy, { advances: Object.fromEntries(advances) });
}
