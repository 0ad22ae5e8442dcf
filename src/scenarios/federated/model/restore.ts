/**
 * Bringing back the last good global model when a harmful change is rolled back. Each agent has kept the global model from
 * before the change, and offers it with its updates.
 *
 * Invariant: only a majority of a round's updates restores a model, so a few attackers cannot replace it.
 */

import { type AgentState, roleState } from "#mabeam/platform/index.ts";
import { aggregate } from "./aggregators.ts";
import type { GlobalModel, Update } from "./federation.ts";

/** An offer that no majority has joined by then is dropped. */
const OFFER_ROUNDS = 10;

export type LastGoodModel = { readonly proposal: string; readonly weights: Float32Array };

const OFFER = roleState<LastGoodModel & { readonly untilRound: number }>("lastGoodOffer");

export function offerLastGood(agent: AgentState, proposal: string, round: number): AgentState {
  const { weights } = agent.learnt.model;
  return OFFER.withLive(agent, { proposal, weights, untilRound: round + OFFER_ROUNDS });
}

export function offeredModel(
  agent: AgentState,
  round: number,
  { restoredFor }: GlobalModel,
): LastGoodModel | undefined {
  const offer = OFFER.live(agent);
  if (offer === undefined || offer.proposal === restoredFor || round > offer.untilRound) return undefined;
  return { proposal: offer.proposal, weights: offer.weights };
}

/** An agent that applied the change late has kept a harmed model, which the median leaves out. */
export function restoredModel(updates: readonly Update[]): LastGoodModel | undefined {
  const offers = updates.flatMap(({ lastGood }) => lastGood ?? []);
  for (const { proposal, weights } of offers) {
    const same = offers.filter((one) => one.proposal === proposal && one.weights.length === weights.length);
    if (2 * same.length <= updates.length) continue;
    const vectors = same.map((one) => one.weights);
    return {
      proposal,
      weights: aggregate(vectors, { rule: "median", rows: [], assumedAttackers: 0 }).weights,
    };
  }
  return undefined;
}
