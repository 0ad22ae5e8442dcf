/**
 * How an agent compares values of features' variables: by paired samples of the feature's `measure`.
 *
 * Measures have any unit and size, and protocols add up integer scores. So a score is the gain in millionths of the
 * current value's measurement.
 */

import { createPrng } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { meanInterval, sum } from "#beam/numeric/index.ts";
import { type Comparison, SCORE_MAX } from "#ml/learning/index.ts";
import type { AgentState, MeasuredComparison } from "../../agents/agent-state.ts";
import { measureProposal } from "../../agents/core/index.ts";
import { localView } from "../../coordination/index.ts";
import type { TuningContext } from "../../variable-definition/index.ts";
import {
  type Change,
  decodeValue,
  type Proposal,
  RELATIVE_COST,
  type VariableValue,
  variablesOf,
} from "../../variables/index.ts";
import { COST_US, FEATURE_VARIABLES, type FeatureVariable, SAMPLES } from "../model/index.ts";

const MILLIONTHS = 1_000_000;
/** A smaller share of the measurement is taken for rounding error. */
const GAIN_MIN = 1e-12;

type Wanted = Pick<Change, "variable" | "baseValue" | "value">;
type Scored = MeasuredComparison & { readonly kind: "scored" };

/** `values` replace those that this node knows. */
function contextOf(
  ctx: Context,
  { spec }: AgentState,
  random: () => number,
  values: Readonly<Record<string, VariableValue>> = {},
): Omit<TuningContext, "parameters"> {
  const known = new Map(FEATURE_VARIABLES.valuesIn(ctx).map((one) => [one.spec, one.spec.initial]));
  for (const one of variablesOf(localView(ctx))) known.set(one.spec, one.value);
  const variables = [...known].map(([of, value]) => [of.name, decodeValue(of, values[of.name] ?? value)]);
  const { id: agent, index: agentIndex } = spec;
  return { agent, agentIndex, random, variables: Object.fromEntries(variables), nowUs: ctx.now() };
}

/** Measures one variable with all of the changes, and with none. The caller spends the time. */
function compareByMeasure(
  ctx: Context,
  agent: AgentState,
  variable: FeatureVariable,
  changes: readonly Wanted[],
): Scored {
  const seed = ctx.draw(`tuning:${agent.spec.id}`);
  return comparePaired(agent, variable, changes, {
    seed,
    contextWith: (random, values) => contextOf(ctx, agent, random, values),
  });
}

interface Sampling {
  readonly seed: number;
  contextWith(
    random: () => number,
    values: Readonly<Record<string, VariableValue>>,
  ): Omit<TuningContext, "parameters">;
}

/** `compareByMeasure` without a process, for observers. */
export function comparePaired(
  agent: AgentState,
  { definition, spec, measure }: FeatureVariable,
  changes: readonly Wanted[],
  { seed, contextWith }: Sampling,
): Scored {
  const { samples = SAMPLES, costUs = COST_US } = definition;
  const { metric = { name: "cost", isMaximized: false } } = spec;
  const lossesWith = (field: "baseValue" | "value"): readonly number[] => {
    const values = Object.fromEntries(changes.map((change) => [change.variable, change[field]]));
    return Array.from({ length: samples }, (_, sample) => {
      const prng = createPrng("measurement", seed, sample);
      const context = contextWith(() => prng.nextUnit(), values);
      return (metric.isMaximized ? -1 : 1) * Number(measure?.(values[spec.name] as VariableValue, context));
    });
  };
  const [before, after] = [lossesWith("baseValue"), lossesWith("value")];
  const [currentLoss, proposedLoss] = [meanInterval(before).estimate, meanInterval(after).estimate];
  const { estimate: gain, high } = meanInterval(before.map((loss, at) => loss - (after[at] as number)));
  const margin = samples === 1 ? 0 : high - gain;
  const size = Math.abs(currentLoss) || Math.abs(proposedLoss) || 1;
  return {
    ...scored(gain / size, margin / size),
    flops: Math.round((2 * samples * costUs * agent.spec.config.flopsPerSecond) / 1_000_000),
    measured: { currentLoss, proposedLoss, margin, metric },
  };
}

/** Rounding keeps the verdict. */
export function scored(gain: number, margin: number): Omit<Scored, "flops"> {
  const rounded = (share: number): number => Math.min(SCORE_MAX - 1, Math.round(share * MILLIONTHS));
  const [size, limit] = [rounded(Math.abs(gain)), rounded(margin)];
  const score = Math.abs(gain) > margin + GAIN_MIN ? Math.max(size, limit + 1) : Math.min(size, limit);
  return { kind: "scored", score: gain < 0 ? 0 - score : score, margin: limit, baseLoss: MILLIONTHS };
}

/** `measureProposal` for a proposal that may change features' variables. */
export function measureChanges(
  ctx: Context,
  agent: AgentState,
  proposal: Proposal,
): MeasuredComparison | string {
  const { changes } = proposal;
  const own = FEATURE_VARIABLES.valuesIn(ctx).flatMap((one) =>
    changes.filter(({ variable }) => variable === one.spec.name).map(({ value }) => ({ ...one, value })),
  );
  if (own.length === 0) return measureProposal(ctx, agent, proposal);
  // A protocol can amend a value to one that the variable's validator refuses.
  if (own.some(({ validate, value }) => validate?.(value) !== undefined))
    return { kind: "scored", score: -SCORE_MAX, margin: 0, flops: 0 };
  const unmeasured = own.find(({ measure }) => measure === undefined);
  if (unmeasured !== undefined) return `${unmeasured.spec.name} has no measure`;
  const others = changes.filter(({ variable }) => own.every(({ spec }) => spec.name !== variable));
  const trained =
    others.length === 0 ? undefined : measureProposal(ctx, agent, { ...proposal, changes: others });
  if (typeof trained === "string" || trained?.kind === "abstained") return trained;
  if (trained !== undefined && trained.baseLoss === undefined) return trained;
  const parts = own.map((one) => compareByMeasure(ctx, agent, one, changes));
  return combined(trained === undefined ? parts : [...parts, trained]);
}

/** The mean of the relative gains, since the measures have different units. */
function combined(parts: readonly (Comparison & { readonly kind: "scored" })[]): MeasuredComparison {
  if (parts.length === 1) return parts[0] as Scored;
  const shares = (field: "score" | "margin"): readonly number[] =>
    parts.map((part) => part[field] / Math.max(1, part.baseLoss ?? 1) / parts.length);
  const gain = sum(shares("score"));
  const margin = Math.sqrt(shares("margin").reduce((sum, share) => sum + share * share, 0));
  return {
    ...scored(gain, margin),
    flops: parts.reduce((sum, { flops }) => sum + flops, 0),
    measured: { currentLoss: 1, proposedLoss: 1 - gain, margin, metric: RELATIVE_COST },
  };
}
