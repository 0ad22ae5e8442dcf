/** How a model gets from its seller to a buyer, an auditor or a reviewer, who measures it before trusting it. */

import type { Context, Pid, Term } from "../../../engine/kernel/index.ts";
import {
  type AgentState,
  computeNow,
  mergeModels,
  observeAgentStep,
} from "../../../platform/cluster/index.ts";
import { localView } from "../../../platform/mabeam/coordination/index.ts";
import { type Dataset, flopsOfForward, withWeights } from "../../../platform/mabeam/learning/index.ts";
import { agentOf } from "../../../platform/mabeam/variables/index.ts";
import { ECONOMY } from "../names.ts";
import type { Statement } from "./market-data.ts";
import { reviewModel } from "./reviewing.ts";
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
