/**
 * The replicated state of a training: trials, trees and test result.
 *
 * Invariants
 * - A change names the step that it follows, so it counts once even while two nodes believe that they lead.
 * - A log entry holds only its own round. States share their trees, so a snapshot or a hash costs only the new ones.
 * - All trees of a fit have the same hyperparameters.
 */

import { isTagged, type Term } from "#beam/kernel/index.ts";
import type { StateMachine } from "#foundation/consensus/index.ts";
import { type BoostedModel, shouldStop, type Tree } from "#ml/boosting/index.ts";
import { BOOSTING } from "./names.ts";
import type { Trial } from "./search.ts";
import type { Holders } from "./shards.ts";
import type { FitSpec } from "./training-data.ts";

export type Phase = "tune" | "fit" | "test" | "refit" | "done";

export type Fit = FitSpec & {
  /** The step after which it began. */
  readonly id: number;
  /** Of the variables that it took its hyperparameters from. */
  readonly version: number;
  /** With every committed round, also those after the best. */
  readonly model: BoostedModel;
  /** After each round; empty in a refit. */
  readonly trainLosses: readonly number[];
  readonly validationLosses: readonly number[];
};

export type TestResult = { readonly loss: number; readonly rows: number; readonly correct: number };

export type Agreed = {
  readonly step: number;
  /** From 1. */
  readonly training: number;
  readonly phase: Phase;
  readonly trials: readonly Trial[];
  readonly fit: Fit | null;
  readonly test: TestResult | null;
  readonly refit: Fit | null;
  /** At the last step. */
  readonly holders: Holders;
  readonly takeovers: number;
};

export type Change =
  | { readonly kind: "trial"; readonly trial: Trial }
  | { readonly kind: "verdict"; readonly outcome: "accepted" | "rejected" }
  | { readonly kind: "begin"; readonly fit: Fit }
  | {
      readonly kind: "round";
      readonly trees: readonly Tree[];
      readonly losses: readonly [train: number, validation: number] | null;
    }
  | { readonly kind: "test"; readonly test: TestResult; readonly refit: Fit | null };

export type Commit = Pick<Agreed, "step" | "holders" | "takeovers"> & { readonly change: Change };

const UNTRAINED = { phase: "tune", trials: [], fit: null, test: null, refit: null } as const;

/** Commands are `[BOOSTING, "commit", commit]` and `[BOOSTING, "train_again"]`. A notice is `[BOOSTING, state, kind]`. */
export const MACHINE: StateMachine<Term> = {
  name: BOOSTING,
  initial: { ...UNTRAINED, step: 0, training: 1, holders: [], takeovers: 0 } satisfies Agreed,
  apply(given, { command }) {
    const before = given as Agreed;
    const [, verb, commit] = (isTagged(command, BOOSTING) ? command : []) as readonly [Term?, Term?, Commit?];
    const applied = (fields: Partial<Agreed>, kind: string) => {
      const state: Agreed = { ...before, ...fields, step: before.step + 1 };
      return { state, answer: "ok", notices: [[BOOSTING, state, kind]] };
    };
    if (verb === "train_again") return applied({ ...UNTRAINED, training: before.training + 1 }, verb);
    if (verb !== "commit" || commit?.step !== before.step)
      return { state: given, answer: "refused", notices: [] };
    const { holders, takeovers, change } = commit;
    return applied({ holders, takeovers, ...changed(before, change) }, change.kind);
  },
};

function changed(state: Agreed, change: Change): Partial<Agreed> {
  switch (change.kind) {
    case "trial":
      return { trials: [...state.trials, change.trial] };
    case "verdict":
      return {
        trials: state.trials.with(-1, { ...(state.trials.at(-1) as Trial), outcome: change.outcome }),
      };
    case "begin":
      return { phase: "fit", fit: change.fit };
    case "test":
      return { phase: change.refit === null ? "done" : "refit", test: change.test, refit: change.refit };
    case "round": {
      const fit = withRound(openFit(state) as Fit, change);
      if (fit.isRefit)
        return { refit: fit, phase: roundsOf(fit) < fit.hyperparameters.rounds ? "refit" : "done" };
      return { fit, phase: shouldStop(fit.hyperparameters, fit.validationLosses) ? "test" : "fit" };
    }
  }
}

function withRound(fit: Fit, { trees, losses }: Change & { readonly kind: "round" }): Fit {
  const model = { ...fit.model, trees: fit.model.trees.concat(trees) };
  if (losses === null) return { ...fit, model };
  const [train, validation] = losses;
  return {
    ...fit,
    model,
    trainLosses: [...fit.trainLosses, train],
    validationLosses: [...fit.validationLosses, validation],
  };
}

/** The refit once there is one, else the fit. */
export function openFit({ fit, refit }: Agreed): Fit | null {
  return refit ?? fit;
}

export function roundsOf({ model }: Fit): number {
  return model.trees.length / model.base.length;
}
