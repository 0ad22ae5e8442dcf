/** How a model gets from its seller to a buyer, an auditor or a reviewer, who measures it before trusting it. */

import type { Context, Pid, Term } from "#beam/kernel/index.ts";
import { getDataset } from "#mabeam/agents/core/index.ts";
import { localView } from "#mabeam/coordination/index.ts";
import { type AgentState, computeNow, mergeModels, observeAgentStep } from "#mabeam/platform/index.ts";
import { agentOf } from "#mabeam/variables/index.ts";
import { type Dataset, flopsOfForward, takeRows, withWeights } from "#ml/learning/index.ts";
import { SHARD_ROWS } from "../incentives/reviews.ts";
import type { Review, ReviewReport } from "../incentives/state.ts";
import { ECONOMY } from "../names.ts";
import type { Statement } from "./market-data.ts";
import { tradingOf, withTrading } from "./trading-state.ts";
import { lossOf } from "./valuation.ts";

export const FETCH = "fetch";
export const DELIVERED = "delivered";

/** An agent validates after its tasks, so one that only buys would otherwise show an old accuracy. */
const REVALIDATE_US = 2_000_000;

/** `contract` is the id of a contract or a review. */
export type Fetch = { readonly tester: Pid; readonly contract: number; readonly model: number };
export type Delivery = { readonly contract: number; readonly models: readonly Term[] | null };

function fetchModel(ctx: Context, owner: string, contract: number, model: number): void {
  const node = agentOf(localView(ctx), owner)?.node;
  const request: Fetch = { tester: ctx.self, contract, model };
  if (node !== undefined) ctx.send({ name: owner, node }, [ECONOMY, FETCH, request]);
}

/** Asks for every model that is still untested, so a lost request is repeated with the next statement. */
export function takeStatement(ctx: Context, agent: AgentState, statement: Statement): AgentState {
  const { contracts, reviews, habits } = statement;
  const trading = tradingOf(agent);
  const reports = trading.reports.filter(({ contract }) => contracts.some(({ id }) => id === contract));
  const reviewReports = trading.reviewReports.filter(({ review }) => reviews.some(({ id }) => id === review));
  for (const { id, kind, round, listing } of contracts) {
    const isPostponed = habits.postpones && kind === "audit" && round === statement.round;
    if (!isPostponed && !reports.some(({ contract }) => contract === id))
      fetchModel(ctx, listing.seller, id, listing.model);
  }
  for (const { id, owner, model } of reviews)
    if (!reviewReports.some(({ review }) => review === id)) fetchModel(ctx, owner, id, model);
  return withTrading(agent, { ...statement, reports, reviewReports });
}

export function deliver(ctx: Context, agent: AgentState, { tester, contract, model }: Fetch): AgentState {
  const models = tradingOf(agent).snapshots.find(({ id }) => id === model)?.models ?? null;
  if (models !== null) observeAgentStep(ctx, agent, { kind: "sent", peer: String(tester), what: "a model" });
  ctx.send(tester, [ECONOMY, DELIVERED, { contract, models }]);
  return agent;
}

export function testDelivery(
  ctx: Context,
  agent: AgentState,
  { contract: id, models }: Delivery,
  sample: Dataset,
): AgentState {
  const { contracts, reports, reviews } = tradingOf(agent);
  const review = reviews.find((one) => one.id === id);
  if (review !== undefined)
    return reviewModel(ctx, agent, { review, weights: models && (models[2] as Float32Array) }, sample);
  const contract = contracts.find((one) => one.id === id);
  if (contract === undefined || reports.some((report) => report.contract === id)) return agent;
  if (models === null) return withTrading(agent, { reports: [...reports, { contract: id, loss: null }] });
  const model = withWeights(agent.learnt.model, models[2] as Float32Array);
  const computed = computeNow(ctx, agent, flopsOfForward(model.shape, sample.rows));
  if (computed === undefined) return agent;
  const loss = lossOf(model, sample);
  const tested = withTrading(computed, { reports: [...reports, { contract: id, loss }] });
  const isKept = contract.kind === "purchase" && !contract.isWashTrade && loss <= contract.listing.loss;
  return isKept ? mergePurchase(ctx, withTrading(tested, { purchased: models })) : tested;
}

/** Waits while a task runs, whose result would overwrite the average. */
export function mergePurchase(ctx: Context, agent: AgentState): AgentState {
  const { purchased } = tradingOf(agent);
  if (purchased === null || agent.training !== null) return agent;
  if (ctx.now() - agent.validatedUs >= REVALIDATE_US) ctx.send(ctx.self, "validate");
  const gossip = { peer: purchased[1] as string, round: agent.learnt.tasks };
  return withTrading(mergeModels(ctx, { ...agent, gossip }, purchased), { purchased: null });
}

// An agent's work on a review panel: it scores a peer's model, and validates it on a shard of rows.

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
function reviewModel(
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
