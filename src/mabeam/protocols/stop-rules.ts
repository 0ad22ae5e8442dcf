/** When iterative refinement stops. */

import type { Values } from "./messages.ts";
import type { ProtocolSettings } from "./settings.ts";

export type Round = {
  /** The position that each agent suggested; see `amendment.ts`. */
  readonly suggestions: { readonly [agent: string]: number };
  /** The best of the suggestions, by everybody's feedback. */
  readonly values: Values;
  /** The median share of the validation loss that they save. */
  readonly quality: number;
};

/** `deadline`: another round would not have ended in time. */
export type StopRule = "quality" | "convergence" | "stagnation" | "max_rounds" | "deadline";

export type StopSettings = Pick<ProtocolSettings, "roundsMax" | "qualityPercent" | "convergence">;

const CONVERGED = 0.9;
/** Early stopping: this many rounds in a row that do not beat the one before them by the minimum. */
const PATIENCE_ROUNDS = 2;
const IMPROVEMENT_MIN = 0.005;

/**
 * How alike the suggestions of two rounds are, from 0 to 1. `jaccard` compares them as sets of (agent, position), so only
 * exact repeats count. `distance` also gives credit for a small move.
 */
export function similarityOf(before: Round, after: Round, method: StopSettings["convergence"]): number {
  const moves = Object.entries(after.suggestions).flatMap(([agent, position]) => {
    const earlier = before.suggestions[agent];
    return earlier === undefined ? [] : [Math.abs(position - earlier)];
  });
  if (moves.length === 0) return 0;
  if (method === "distance")
    return 1 - moves.reduce((sum, move) => sum + Math.min(1, move), 0) / moves.length;
  const repeats = moves.filter((move) => move === 0).length;
  return repeats / (Object.keys(before.suggestions).length + Object.keys(after.suggestions).length - repeats);
}

/** The first rule that holds after these rounds. */
export function stopRuleOf(rounds: readonly Round[], settings: StopSettings): StopRule | undefined {
  const [before, last] = [rounds.at(-2), rounds.at(-1)];
  if (last === undefined) return undefined;
  if (100 * last.quality >= settings.qualityPercent) return "quality";
  if (before !== undefined && similarityOf(before, last, settings.convergence) >= CONVERGED)
    return "convergence";
  const reference = rounds.at(-1 - PATIENCE_ROUNDS)?.quality ?? Number.NEGATIVE_INFINITY;
  if (rounds.slice(-PATIENCE_ROUNDS).every(({ quality }) => quality < reference + IMPROVEMENT_MIN))
    return "stagnation";
  return rounds.length >= settings.roundsMax ? "max_rounds" : undefined;
}
