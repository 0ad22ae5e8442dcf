/** What training is worth to an agent: measured on a copy of its model that is then discarded, or paid by customers. */

import { createPrng } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { getDataset, optionsOf } from "#mabeam/agents/core/index.ts";
import type { AgentState } from "#mabeam/platform/index.ts";
import {
  type Dataset,
  evaluate,
  flopsOfForward,
  flopsOfStep,
  type PackedModel,
  takeRows,
  trainSteps,
} from "#ml/learning/index.ts";
import type { Demand } from "../../auctions/index.ts";
import type { Bundle } from "../rules/state.ts";
import { creditsFor, SAMPLE_ROWS } from "../rules/value.ts";

export type Valuation = {
  /** Of the next two tasks. */
  readonly values: Demand;
  /** Only for a combinatorial auction. */
  readonly bundles?: readonly Omit<Bundle, "bid">[];
  readonly loss: number;
  /** What the computation of an audit would be worth if it were spent on training. */
  readonly auditCost: number;
};

/** The caller spends the time of `flops`. */
type Valued = { readonly valuation: Valuation; readonly flops: number };

const MILLIONTHS = 1_000_000;
const ORDER_CREDITS_MAX = 200;

/** All agents measure on the same validation rows, so a claim about a model can be checked exactly. */
export function sampleOf(heldOut: Dataset): Dataset {
  const length = Math.min(SAMPLE_ROWS, heldOut.rows);
  return takeRows(
    heldOut,
    Array.from({ length }, (_, i) => Math.floor((i * heldOut.rows) / length)),
  );
}

/** In millionths of a nat. */
export function lossOf(model: PackedModel, sample: Dataset): number {
  return Math.round(MILLIONTHS * evaluate(model, sample).loss);
}

/** Auctions need values that never rise, so a second task that gains more than the first shares its gain with it. */
function demandOf(first: number, second: number): Demand {
  const mean = Math.floor((first + second) / 2);
  const values = second > first ? [mean, mean] : [first, second];
  return values.filter((value) => value >= 1);
}

/**
 * Undefined while the agent has no learning rate. The agent looks two tasks ahead. If neither lowers its loss it bids nothing,
 * and trains again only with a granted slot or another model. A value depends on the slots won before, so under VCG an agent
 * can still gain by waiting for a later round.
 */
export function valueTraining(
  ctx: Context,
  agent: AgentState,
  sample: Dataset,
  withBundles: boolean,
): Valued | undefined {
  const options = optionsOf(agent);
  if (options === undefined) return undefined;
  const { spec, learnt } = agent;
  const dataset = getDataset(ctx, spec.config.dataset);
  const steps = Math.max(1, Math.round(spec.examplesPerTask / options.batchSize));
  const source = createPrng("valuation", ctx.draw(`valuation:${spec.id}`));
  const first = trainSteps<PackedModel>(
    learnt.model,
    dataset,
    { ...options, steps, cursor: learnt.cursor },
    source,
  );
  const second = trainSteps(first.model, dataset, { ...options, steps, cursor: first.cursor }, source);
  const loss = lossOf(learnt.model, sample);
  const afterOne = creditsFor(loss, lossOf(first.model, sample));
  const afterTwo = creditsFor(loss, lossOf(second.model, sample));
  const values = demandOf(afterOne, afterTwo - afterOne);
  const testFlops = flopsOfForward(learnt.model.shape, sample.rows);
  const taskFlops = steps * flopsOfStep(first.model.shape, options.batchSize, options.optimiser);
  const auditCost = 1 + Math.floor(((values[0] ?? 0) * testFlops) / taskFlops);
  if (!withBundles) return { valuation: { values, loss, auditCost }, flops: 2 * taskFlops + 3 * testFlops };
  const echoed = trainSteps(first.model, dataset, { ...options, steps, cursor: learnt.cursor }, source);
  const bundles = [
    { slots: 1, data: 1, value: afterOne },
    { slots: 2, data: 1, value: creditsFor(loss, lossOf(echoed.model, sample)) },
    { slots: 2, data: 2, value: afterTwo },
  ].filter(({ value }) => value >= 1);
  return { valuation: { values, bundles, loss, auditCost }, flops: 3 * taskFlops + 4 * testFlops };
}

/**
 * Two customers each offer a random price for a task in this round. The values do not depend on what the agent has won before,
 * so truthful bids are best for a whole run and not only for each auction.
 */
export function valueOrders(ctx: Context, agent: AgentState, sample: Dataset, withBundles: boolean): Valued {
  const offer = (): number => ctx.drawBetween(`orders:${agent.spec.id}`, 1, ORDER_CREDITS_MAX);
  const [one, other] = [offer(), offer()];
  const values = [Math.max(one, other), Math.min(one, other)];
  const bundles = [
    { slots: 1, data: 1, value: Math.max(one, other) },
    { slots: 2, data: 2, value: one + other },
  ];
  const { model } = agent.learnt;
  return {
    valuation: { values, ...(withBundles && { bundles }), loss: lossOf(model, sample), auditCost: 1 },
    flops: flopsOfForward(model.shape, sample.rows),
  };
}
