/**
 * Search strategies: the next point as a pure function of the trials so far.
 *
 * Invariants: a strategy sees only trials; the result lies between 0 and 1; `null` means that pending trials must finish first.
 */

export type Trial = { readonly agent: number; readonly place: number; readonly loss: number };

export const STRATEGIES = ["random", "alone", "together"] as const;
export type StrategyName = (typeof STRATEGIES)[number];

export interface Situation {
  readonly trials: readonly Trial[];
  /** The number of points suggested so far, including those in `trials`. */
  readonly given: number;
  readonly agents: number;
  readonly agent: number;
  /** A uniform random number between 0 and 1, drawn for this suggestion. */
  readonly chance: number;
}

export function nextPoint(strategy: StrategyName, situation: Situation): number | null {
  if (strategy === "random") return situation.chance;
  return strategy === "alone" ? climb(situation) : shrinkTogether(situation);
}

/**
 * Each agent by itself: from a random start a step to one side, then to the other; half the step when neither helps
 * (Hooke and Jeeves, "Direct search", 1961, in one dimension).
 */
function climb({ trials, agent, chance }: Situation): number {
  const own = trials.filter((trial) => trial.agent === agent);
  let [best, step, failures, side] = [own[0], 0.1, 0, 1];
  if (best === undefined) return chance;
  for (const trial of own.slice(1)) {
    if (trial.loss < best.loss) {
      [best, failures] = [trial, 0];
      continue;
    }
    failures++;
    side = -side;
    if (failures === 2) [step, failures] = [step / 2, 0];
  }
  return Math.min(1, Math.max(0, best.place + side * step));
}

/**
 * All together, in rounds: the team spreads over the interval, and the next round lies between the neighbours of the best
 * place (a grid that is refined again and again).
 */
function shrinkTogether({ trials, given, agents }: Situation): number | null {
  const rounds = Math.floor(given / agents);
  if (trials.length < rounds * agents) return null;
  let [low, high] = [0, 1];
  for (let round = 0; round < rounds; round++) {
    const gap = (high - low) / (agents + 1);
    const best = trials
      .slice(round * agents, (round + 1) * agents)
      .reduce((a, b) => (b.loss < a.loss ? b : a));
    [low, high] = [Math.max(0, best.place - gap), Math.min(1, best.place + gap)];
  }
  return low + ((given % agents) + 1) * ((high - low) / (agents + 1));
}
