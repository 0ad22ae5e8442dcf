/** An agent's bet on a proposal, from the measurement that it made for its vote. */

import type { Context } from "../../../engine/kernel/index.ts";
import { normalCdf } from "../../../engine/numeric/index.ts";
import type { AgentRole } from "../../../platform/cluster/index.ts";
import { submitCommand } from "./follow-log.ts";

type Ballot = Parameters<NonNullable<AgentRole["beforeVote"]>>[2];

const STAKE = 100;
const Z_95 = 1.96;

/** The chance that another agent's measurement, as noisy as its own, clears the margin that a vote in favour needs. */
function beliefOf({ evaluation, decision }: Ballot): number {
  if (evaluation === undefined || evaluation.margin === 0) return Number(decision === "accept");
  const { currentLoss, proposedLoss, margin } = evaluation;
  return normalCdf((currentLoss - proposedLoss - margin) / ((Math.SQRT2 * margin) / Z_95));
}

/** Splits the stake by its belief, as a Kelly bettor does, so the market's odds are the mean belief. */
export function betOn(ctx: Context, agent: string, ballot: Ballot): void {
  if (ballot.decision === "abstain") return;
  const { number, changes } = ballot.proposal;
  const yes = Math.min(STAKE - 1, Math.max(1, Math.round(STAKE * beliefOf(ballot))));
  const question = changes.map(({ variable, value }) => `${variable} = ${value}`).join(", ");
  const bet = { agent, yes, no: STAKE - yes };
  submitCommand(
    ctx,
    { session: `bets/${agent}`, sequence: number },
    { kind: "bet", proposal: number, question, bet },
  );
}
