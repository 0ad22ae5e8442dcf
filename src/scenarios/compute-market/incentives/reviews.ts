/**
 * Peer review of models, which carries two mechanisms. Every third round an agent's model goes to a panel.
 *
 * Effort revelation: each reviewer validates it on rows of its own, and is paid for the rows that it claims. The owner
 * repeats half of those measurements, and a wrong one is fined four wages, so skipping the work loses on average.
 *
 * Collusion resistance: all members also score it on the same rows, and the owner gets a bonus or pays a malus by the
 * agreed loss. That is the median, which a minority cannot move, and a score that differs from the majority's is fined.
 */

import { lowerMedian, mean } from "#beam/numeric/index.ts";
import { BUGS, type Bugs } from "../names.ts";
import type { Economy } from "../rules/state.ts";
import { SAMPLE_ROWS } from "../rules/value.ts";
import { earn, fine, isEnforced, isRunning, type Participant, transfer, withIncentives } from "./accounts.ts";
import type { Review, ReviewReport } from "./state.ts";

export const SHARD_ROWS = 32;
const WAGE_PER_ROW = 15;
const FINE_WAGES = 4;

const REVIEW_EVERY_ROUNDS = 3;
const PANEL_MAX = 5;
/** With fewer scores, no majority outvotes a false one. A colluding majority of a panel gets the honest members fined. */
const SCORES_MIN = 3;
const BONUS_MAX = 2_000;
const FALSE_SCORE_FINE = 500;
const DEADLINE_ROUNDS = 2;

type Answer = ReviewReport & Pick<Participant, "agent" | "auditCost">;

function payForEffort(before: Economy, { owner }: Review, answers: readonly Answer[], bugs: Bugs): Economy {
  const id = "effort_revelation";
  if (!isRunning(before, id)) return before;
  const spotChecks = answers.find(({ agent }) => agent === owner)?.spotChecks ?? {};
  return answers.reduce((economy, { agent, shard, auditCost }) => {
    if (shard === null) return economy;
    const wage = WAGE_PER_ROW * Math.min(SHARD_ROWS, shard.claimedRows);
    const paid = bugs.includes(BUGS.withholdsWage)
      ? earn(economy, id, agent, { credits: wage })
      : transfer(economy, id, agent, wage);
    const worked = earn(paid, id, agent, {
      value: -Math.round((auditCost * shard.measuredRows) / SAMPLE_ROWS),
    });
    const isWrong = (spotChecks[agent] ?? shard.loss) !== shard.loss;
    return isWrong && isEnforced(economy, id) ? fine(worked, id, agent, FINE_WAGES * wage) : worked;
  }, before);
}

function payByScore(before: Economy, { owner, teamLoss }: Review, answers: readonly Answer[]): Economy {
  const id = "collusion_resistance";
  const losses = answers.flatMap(({ loss }) => loss ?? []);
  if (!isRunning(before, id) || losses.length < SCORES_MIN) return before;
  const agreed = isEnforced(before, id) ? lowerMedian(losses) : mean(losses);
  const bonus = Math.round((BONUS_MAX * (teamLoss - agreed)) / Math.max(1, teamLoss + agreed));
  const paid = transfer(before, id, owner, bonus);
  const dissenters = answers.filter(({ loss }) => loss !== null && loss !== agreed);
  if (!isEnforced(before, id) || 2 * dissenters.length >= losses.length) return paid;
  return dissenters.reduce((economy, { agent }) => fine(economy, id, agent, FALSE_SCORE_FINE), paid);
}

/** A review waits for its whole panel until the deadline, and is then settled with the answers that there are. */
function settleReview(
  economy: Economy,
  review: Review,
  participants: readonly Participant[],
  bugs: Bugs,
): Economy {
  const answers = participants.flatMap(({ agent, auditCost, requests }) => {
    const report = requests.reviews.find((one) => one.review === review.id);
    return report !== undefined && review.panel.includes(agent) ? [{ ...report, agent, auditCost }] : [];
  });
  if (answers.length < review.panel.length && economy.round - review.round < DEADLINE_ROUNDS) return economy;
  const paid = payByScore(payForEffort(economy, review, answers, bugs), review, answers);
  const { reviews, settledReviews } = paid.incentives;
  return withIncentives(paid, {
    reviews: bugs.includes(BUGS.keepsReviewOpen) ? reviews : reviews.filter((one) => one !== review),
    settledReviews: [...settledReviews, review.id],
  });
}

function openReviews(economy: Economy, participants: readonly Participant[]): Economy {
  const { round, lastId, incentives } = economy;
  const losses = participants.map(({ loss }) => loss).filter(Number.isFinite);
  const teamLoss = lowerMedian(losses);
  const owners = participants.filter((_, i) => (i + round) % REVIEW_EVERY_ROUNDS === 0);
  const opened = owners.map(({ agent: owner, requests }, i): Review => {
    const others = participants.map(({ agent }) => agent).filter((agent) => agent !== owner);
    const first = (round + i * REVIEW_EVERY_ROUNDS) % Math.max(1, others.length);
    const panel = [owner, ...others.slice(first), ...others.slice(0, first)].slice(0, PANEL_MAX);
    return { id: lastId + 1 + i, round, owner, model: requests.snapshot, teamLoss, panel };
  });
  const reviews = [...incentives.reviews, ...opened];
  return withIncentives({ ...economy, lastId: lastId + opened.length }, { reviews });
}

export function runReviews(before: Economy, participants: readonly Participant[], bugs: Bugs): Economy {
  const settled = before.incentives.reviews.reduce(
    (economy, review) => settleReview(economy, review, participants, bugs),
    before,
  );
  return openReviews(settled, participants);
}
