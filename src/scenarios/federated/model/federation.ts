/** The data of a federation: its settings, an agent's update, and the committed global model. */

import { agentName } from "#mabeam/platform/index.ts";
import type { RoundSettings } from "#mabeam/rounds/index.ts";
import type { FederatedParameters } from "../feature.ts";
import type { Aggregator } from "./names.ts";
import type { Arrow } from "./projection.ts";
import type { LastGoodModel } from "./restore.ts";
import type { TrialRequest, Trials } from "./trials.ts";

/** They start as parameters, and users can change them during a run. */
export type Settings = {
  readonly aggregator: Aggregator;
  /** The first so many agents attack. */
  readonly poisoned: number;
  /** The last so many agents of the initial team are slow. */
  readonly stragglers: number;
  readonly dropoutPercent: number;
};

export type RoundParameters = Required<FederatedParameters>;

/** The model, and the platform's control: a second federation that keeps the initial hyperparameters. */
export type Weights = {
  readonly weights: Float32Array;
  /** Null while it equals `weights`, that is, until a hyperparameter changes. */
  readonly control: Float32Array | null;
  /** With `meanBaseline`: a further federation of the same agents, which always takes the plain mean. */
  readonly baseline?: Float32Array;
};

export type Update = Weights & {
  /** Size of the agent's shard: its weight in the mean. */
  readonly rows: number;
  /** Ground truth for the page and the invariants. No aggregator reads it. */
  readonly isPoisoned: boolean;
  /** While a trial runs: its model after the same training with the proposed values. */
  readonly challenger?: Float32Array;
  /** After a rollback, until the global model has been restored. */
  readonly lastGood?: LastGoodModel;
  readonly trialRequests?: readonly TrialRequest[];
};

export type Contribution = Arrow & {
  readonly agent: string;
  /** The round whose global model the agent started from. */
  readonly baseRound: number;
  readonly isPoisoned: boolean;
  /** Share of the coordinates in which the rule used this update. */
  readonly usedShare: number;
};

export type GlobalModel = Weights &
  Trials & {
    /** On the validation rows; R² for regression. */
    readonly accuracy: number;
    readonly controlAccuracy: number;
    readonly baselineAccuracy?: number;
    readonly loss: number;
    readonly predictions: Uint8Array | Float32Array;
    /** Of the round that made it. */
    readonly aggregator: Aggregator | null;
    /** Values dropped at each end of a coordinate. */
    readonly trimmed: number;
    readonly contributions: readonly Contribution[];
    /** The step from the previous global model, in the plane of the contributions. */
    readonly step?: Arrow;
    /** The last proposal whose rollback brought back an earlier model. */
    readonly restoredFor?: string;
    /** Absent until there is one. */
    readonly shortRounds?: ShortRounds;
  };

/** The rounds so far in which Krum or Multi-Krum had fewer updates than they need. */
export type ShortRounds = {
  readonly count: number;
  readonly last: { readonly round: number; readonly rule: Aggregator; readonly updates: number };
};

export type Behaviour = "honest" | "poisoned" | "straggler" | "poisoned straggler";

/** Besides the named settings there is one for each agent that a user has singled out: 1 if it attacks, or else 0. */
function attacks(index: number, settings: Settings): boolean {
  const own = (settings as RoundSettings)[agentName(index)];
  return own === undefined ? index < settings.poisoned : own === 1;
}

export function namedSettings({ aggregator, poisoned, stragglers, dropoutPercent }: Settings): Settings {
  return { aggregator, poisoned, stragglers, dropoutPercent };
}

export function countAttackers(settings: Settings): number {
  const first = Array.from({ length: settings.poisoned }, (_, index) => agentName(index));
  const named = namedSettings(settings);
  const singled = Object.entries(settings).filter(([name, value]) => !(name in named) && value === 1);
  return singled.length + first.filter((agent) => !(agent in settings)).length;
}

/** A new number of poisoned agents replaces the choices for single ones, so that 0 ends every attack. */
export function configure(settings: Settings, change: RoundSettings): Settings {
  return { ...("poisoned" in change ? namedSettings(settings) : settings), ...change };
}

export function behaviourOf(index: number, teamSize: number, settings: Settings): Behaviour {
  const isStraggler = index < teamSize && index >= teamSize - settings.stragglers;
  if (attacks(index, settings)) return isStraggler ? "poisoned straggler" : "poisoned";
  return isStraggler ? "straggler" : "honest";
}
