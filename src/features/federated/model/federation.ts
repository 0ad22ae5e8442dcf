/** The data of a federation: its settings, an agent's update, and the committed global model. */

import type { Aggregator } from "./names.ts";

/** They start as parameters, and users can change them during a run. */
export type Settings = {
  readonly aggregator: Aggregator;
  /** The first so many agents attack. */
  readonly poisoned: number;
  /** The last so many agents of the initial team are slow. */
  readonly stragglers: number;
  readonly dropoutPercent: number;
};

export interface FederatedParameters extends Settings {
  readonly nodes: number;
  readonly agentsPerNode: number;
  readonly alpha: number;
  readonly partitionSeed: number;
  readonly poisonFactor: number;
  readonly assumedAttackers: number;
  readonly localSteps: number;
  readonly localTrials: boolean;
  readonly roundMs: number;
  readonly roundDeadlineMs: number;
}

/** The model, and the platform's control: a second federation that keeps the initial hyperparameters. */
export type Weights = {
  readonly weights: Float32Array;
  /** Null while it equals `weights`, that is, until a hyperparameter changes. */
  readonly control: Float32Array | null;
};

export type Update = Weights & {
  /** Size of the agent's shard: its weight in the mean. */
  readonly rows: number;
  /** Ground truth for the page and the invariants. No aggregator reads it. */
  readonly isPoisoned: boolean;
};

export type Contribution = {
  readonly agent: string;
  /** The round whose global model the agent started from. */
  readonly baseRound: number;
  /** Euclidean distance of the update from the global model. */
  readonly norm: number;
  /** Share of the coordinates in which the rule used this update. */
  readonly usedShare: number;
};

export type GlobalModel = Weights & {
  /** On the validation rows; R² for regression. */
  readonly accuracy: number;
  readonly controlAccuracy: number;
  readonly loss: number;
  readonly predictions: Uint8Array | Float32Array;
  /** Of the round that made it. */
  readonly aggregator: Aggregator | null;
  /** Values dropped at each end of a coordinate. */
  readonly trimmed: number;
  readonly contributions: readonly Contribution[];
  /** Absent until there is one. */
  readonly shortRounds?: ShortRounds;
};

/** The rounds so far in which Krum or Multi-Krum had fewer updates than they need. */
export type ShortRounds = {
  readonly count: number;
  readonly last: { readonly round: number; readonly rule: Aggregator; readonly updates: number };
};

export type Behaviour = "honest" | "poisoned" | "straggler" | "poisoned straggler";

export function behaviourOf(index: number, teamSize: number, settings: Settings): Behaviour {
  const isStraggler = index < teamSize && index >= teamSize - settings.stragglers;
  if (index < settings.poisoned) return isStraggler ? "poisoned straggler" : "poisoned";
  return isStraggler ? "straggler" : "honest";
}
