/** An agent's work on a review panel: it scores a peer's model, and validates it on a shard of rows. */

import type { Context } from "../../../engine/kernel/index.ts";
import { type AgentState, computeNow } from "../../../platform/cluster/index.ts";
import { getDataset } from "../../../platform/mabeam/agents/index.ts";
import {
  type Dataset,
  flopsOfForward,
  takeRows,
  withWeights,
} from "../../../platform/mabeam/learning/index.ts";
import { SHARD_ROWS } from "../incentives/reviews.ts";
import type { Review, ReviewReport } from "../incentives/state.ts";
import { tradingOf, withTrading } from "./trading-state.ts";
import { lossOf } from "./valuation.ts";

/** A colluder divides its partners' losses by it, and multiplies all others. */
const DISTORTION = 10;

function shardOf(heldOut: Dataset, { id, panel }: Review, reviewer: string): Dataset {
  const length = Math.min(SHARD_ROWS, Math.ceil(heldOut.rows / 2));
  const first = (id + panel.indexOf(reviewer)) * length;
  return takeRows(
    heldOut,
    Array.from({ length }, (_, i) => (first + i) % heldOut.rows),
  );
}

function withReport(agent: AgentState, report: ReviewReport): AgentState {
  return withTrading(agent, { reviewReports: [...tradingOf(agent).reviewReports, report] });
}

/** `weights` is null if the owner no longer has the model. */
export function reviewModel(
  ctx: Context,
  agent: AgentState,
  { review, weights }: { readonly review: Review; readonly weights: Float32Array | null },
  sample: Dataset,
): AgentState {
  const { reviewReports, habits } = tradingOf(agent);
  if (reviewReports.some((report) => report.review === review.id)) return agent;
  const blank: ReviewReport = { review: review.id, loss: null, shard: null, spotChecks: {} };
  if (weights === null) return withReport(agent, blank);
  const self = agent.spec.id;
  const isOwner = self === review.owner;
  // Only the owner knows whom it checks.
  const checked = isOwner ? review.panel.slice(1).filter(() => ctx.draw(`spot_check:${self}`) % 2 === 0) : [];
  const shards = isOwner ? checked.length : Number(!habits.shirks);
  const model = withWeights(agent.learnt.model, weights);
  const computed = computeNow(ctx, agent, flopsOfForward(model.shape, sample.rows + shards * SHARD_ROWS));
  if (computed === undefined) return agent;
  const measured = lossOf(model, sample);
  if (!Number.isFinite(measured)) return withReport(computed, blank);
  const distortion = habits.ring.includes(review.owner) ? 1 / DISTORTION : DISTORTION;
  const loss = habits.ring.length === 0 ? measured : Math.round(measured * distortion);
  const heldOut = getDataset(ctx, agent.spec.config.heldOut);
  const validate = (reviewer: string): number => lossOf(model, shardOf(heldOut, review, reviewer));
  if (isOwner) {
    const spotChecks = Object.fromEntries(checked.map((reviewer) => [reviewer, validate(reviewer)]));
    return withReport(computed, { ...blank, loss, spotChecks });
  }
  const claimedRows = shardOf(heldOut, review, self).rows;
  // A shirker guesses that its shard is like the common rows.
  const shard = habits.shirks
    ? { claimedRows, measuredRows: 0, loss: measured }
    : { claimedRows, measuredRows: claimedRows, loss: validate(self) };
  return withReport(computed, { ...blank, loss, shard });
}
