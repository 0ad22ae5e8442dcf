/**
 * Looks for a value that would win a vote now, by the comparison that the agents vote on, made on copies of their models.
 * It only reads the run. The real vote draws other samples and comes a moment later, so it may end otherwise.
 */

import { createPrng } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { type Comparison, compareValues } from "#ml/learning/index.ts";
import type { AgentState } from "../../agents/agent-state.ts";
import {
  getDataset,
  optionsOf,
  optionsWith,
  roundTo2Digits,
  TRAINING_COMPARISON,
} from "../../agents/core/index.ts";
import { MEMBERS_MAX } from "../../agents/roster.ts";
import { scaleHorizon } from "../../agents/search.ts";
import { readAgentStates, readTeam } from "../../platform/readings/team.ts";
import {
  checkValue,
  decodeValue,
  type Variable,
  type VariableValue,
  variablesOf,
} from "../../variables/index.ts";
import { INDEPENDENT_AGENTS_MAX } from "../judge/index.ts";
import { FEATURE_VARIABLES } from "../model/index.ts";
import { stepFrom } from "../search/index.ts";
import { comparePaired } from "./compare.ts";

export interface Forecast {
  readonly variable: string;
  readonly value: VariableValue;
  /** Agents that measured it to be better, of those that were asked: the mean of the confirming rounds. */
  readonly inFavour: number;
  readonly asked: number;
  readonly outlook: "likely" | "close" | "unlikely";
}

/** Every candidate is tried on a few agents, and only the best on all of them. */
const AGENTS = { screened: 3, asked: 10 };
const FINALISTS = 3;
/** The best of several noisy results flatters its value, so the forecast counts new samples only. */
const CONFIRMING_ROUNDS = [1, 2];
const STEPS_TRIED = 8;

const NETWORK_STEPS: Readonly<Record<string, (value: number) => readonly number[]>> = {
  learning_rate: (rate) => [3, 2, 1 / 2, 1 / 5].map((factor) => roundTo2Digits(rate * factor)),
  momentum: (momentum) => [2.5, 1 / 2.5].map((factor) => scaleHorizon(momentum, factor)),
  batch_size: (size) => [1 / 2, 2, 4].map((factor) => Math.round(size * factor)),
  hidden_units: (units) => [2 * units],
};

function candidatesOf({ spec, value }: Variable): readonly VariableValue[] {
  if (spec.type === "boolean") return [!value];
  if (spec.type === "categorical") return spec.choices.slice(0, STEPS_TRIED);
  if ((spec.type !== "float" && spec.type !== "integer") || typeof value !== "number") return [];
  const steps = Array.from({ length: STEPS_TRIED }, (_, attempt) =>
    stepFrom(spec, { value, previous: undefined, attempt: attempt + 2 * Math.floor(attempt / 4), jitter: 0 }),
  );
  return spec.metric === undefined ? (NETWORK_STEPS[spec.name]?.(value) ?? []) : steps;
}

/** Undefined where the agent could not measure it. Within a round, an agent tries every value on the same samples. */
function compare(
  { node, variables }: { readonly node: Node; readonly variables: readonly Variable[] },
  round: number,
  agent: AgentState,
  change: { readonly variable: string; readonly baseValue: VariableValue; readonly value: VariableValue },
): Comparison | undefined {
  const { spec, learnt } = agent;
  const seed = spec.index + round * MEMBERS_MAX;
  const own = FEATURE_VARIABLES.valuesIn(node).find((one) => one.spec.name === change.variable);
  if (own !== undefined) {
    if (own.measure === undefined || own.validate?.(change.value) !== undefined) return undefined;
    return comparePaired(agent, own, [change], {
      seed,
      contextWith(random, values) {
        const known = variables.map((one) => [
          one.spec.name,
          decodeValue(one.spec, values[one.spec.name] ?? one.value),
        ]);
        const context = { agent: spec.id, agentIndex: spec.index, nowUs: node.nowUs };
        return { ...context, random, variables: Object.fromEntries(known) };
      },
    });
  }
  if (TRAINING_COMPARISON.valuesIn(node).length > 0) return undefined;
  const current = optionsOf(agent);
  const proposed = current && optionsWith(current, change.variable, change.value);
  if (current === undefined || proposed === undefined) return undefined;
  const [dataset, heldOut] = [getDataset(node, spec.config.dataset), getDataset(node, spec.config.heldOut)];
  const { model, cursor } = learnt;
  return compareValues({ model, cursor, current, proposed, dataset, heldOut }, createPrng("forecast", seed));
}

/** The gain in units of its margin of error: an agent votes for a value above 1. A larger gain wins no second vote. */
function strengthOf(comparison: Comparison | undefined): number {
  if (comparison?.kind !== "scored") return -1;
  return Math.max(-1, Math.min(1.5, comparison.score / Math.max(1, comparison.margin)));
}

/** The most promising change of one of these variables; undefined if the agents can measure none. */
export function forecastProposal(nodes: readonly Node[], names: readonly string[]): Forecast | undefined {
  const team = readTeam(nodes);
  const node = nodes.find(({ up }) => up);
  const variables = variablesOf(team);
  const agents = [...readAgentStates(nodes, team).values()].filter(({ isSuspended }) => !isSuspended);
  if (node === undefined) return undefined;
  const changes = variables
    .filter(({ spec, isFrozen }) => names.includes(spec.name) && !isFrozen)
    .flatMap((one) =>
      [...new Set(candidatesOf(one))]
        .filter((value) => value !== one.value && checkValue(one.spec, value).ok)
        .map((value) => ({ variable: one.spec.name, baseValue: one.value, value })),
    );
  type Trial = {
    readonly change: (typeof changes)[number];
    readonly results: readonly (Comparison | undefined)[];
  };
  const extended = ({ change, results }: Trial, count: number): Trial => ({
    change,
    results: [
      ...results,
      ...agents.slice(results.length, count).map((one) => compare({ node, variables }, 0, one, change)),
    ],
  });
  const strength = ({ results }: Trial): number => results.reduce((sum, one) => sum + strengthOf(one), 0);
  const [best] = changes
    .map((change) => extended({ change, results: [] }, AGENTS.screened))
    .filter(({ results }) => results.some((one) => one !== undefined))
    .sort((a, b) => strength(b) - strength(a))
    .slice(0, FINALISTS)
    .map((trial) => extended(trial, AGENTS.asked))
    .sort((a, b) => strength(b) - strength(a));
  if (best === undefined) return undefined;
  const asked = agents.slice(0, AGENTS.asked);
  const results = CONFIRMING_ROUNDS.flatMap((round) =>
    asked.map((one) => compare({ node, variables }, round, one, best.change)),
  );
  const { variable, value } = best.change;
  const isMeasure = FEATURE_VARIABLES.valuesIn(node).some(({ spec }) => spec.name === variable);
  const { gains, outlook } = byPooledEvidence(results, isMeasure);
  const inFavour = Math.floor(gains / CONFIRMING_ROUNDS.length);
  return { variable, value, inFavour, asked: asked.length, outlook };
}

type Results = readonly (Comparison | undefined)[];
type Prospect = Pick<Forecast, "outlook"> & { readonly gains: number };

/** The team accepts a mean gain that exceeds the margin of all its measurements together. */
function byPooledEvidence(results: Results, isMeasure: boolean): Prospect {
  const scored = results.flatMap((one) => (one?.kind === "scored" ? one : []));
  const gains = scored.filter(({ score }) => score > 0).length;
  if (2 * gains <= results.length) return { gains, outlook: "unlikely" };
  const independent = isMeasure ? scored.length : Math.min(INDEPENDENT_AGENTS_MAX, scored.length);
  const gain = sumBy(scored, ({ score }) => score) / scored.length;
  const margin = Math.sqrt(sumBy(scored, (one) => one.margin * one.margin) / scored.length / independent);
  return { gains, outlook: gain > margin ? "likely" : gain > margin / 2 ? "close" : "unlikely" };
}
