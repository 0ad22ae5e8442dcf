/**
 * The state of background experiments: the panel, the running experiment and its results.
 *
 * Invariants
 * - At most one experiment runs at a time; what it has found so far stays when it is stopped.
 * - Nothing of the open run is changed by an experiment; only a button that says so opens another run.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { FaultRate, SeedResult } from "#analysis/experiments/order.ts";
import type { SweepPlan } from "#analysis/experiments/sweep.ts";
import type { SeedSearchProgress, ShrinkProgress, SweepProgress } from "#worker/experiments.ts";
import type { Experiments } from "#worker/open-experiments.ts";
import type { Arrival } from "./open-moment.ts";

export type Progressing = "running" | "done" | "stopped";

/** The same run with many seeds. */
export interface MeasureRun extends SweepProgress {
  readonly status: Progressing;
  readonly plan: SweepPlan;
}

export interface SeedSearchRequest {
  readonly scenario: string;
  readonly first: number;
  readonly count: number;
  /** The id of the checker that must report a violation; null for any. */
  readonly checker: string | null;
  /** A seeded bug to enable, so that the search finds something; null for the correct code. */
  readonly seededBug: string | null;
  /** How often random faults strike. */
  readonly strikes: FaultRate;
}

export interface SeedSearchRun {
  readonly status: Progressing;
  readonly request: SeedSearchRequest;
  readonly progress: SeedSearchProgress;
}

export interface ShrinkRun {
  readonly status: Progressing;
  /** The number of inputs before shrinking. */
  readonly from: number;
  readonly progress: ShrinkProgress;
  readonly result: SeedResult | null;
}

export type ExperimentTab = "seeds" | "hunt";

export interface ExperimentState {
  readonly isOpen: boolean;
  readonly tab: ExperimentTab;
  /** The experiments API; null until it has loaded. */
  readonly facade: Experiments | null;
  /** Loads the actions on first use; null before the app has started. */
  readonly fetchActions: (() => Promise<ExperimentActions>) | null;
  readonly verbs: ExperimentActions | null;
  readonly problem: string | null;
  /** The result of opening a run from the panel, including whether its state hash matched; null before that. */
  readonly arrival: Arrival | null;
  readonly measure: MeasureRun | null;
  readonly hunt: SeedSearchRun | null;
  readonly shrink: ShrinkRun | null;
}

/** The user's actions, created by `createExperimentActions`. */
export interface ExperimentActions {
  openPanel(): Promise<void>;
  closePanel(): void;
  /** Runs the open run's setup up to `untilUs` with `count` seeds, starting at its own. */
  measure(request: { readonly count: number; readonly untilUs: number }): Promise<void>;
  hunt(request: SeedSearchRequest): Promise<void>;
  /** Minimizes the inputs of the failing run that the seed search found. */
  shrink(): Promise<void>;
  stop(): void;
  /** Opens one of the measured runs, paused where it was measured. */
  openSeed(seed: number): Promise<void>;
  /** Opens the failing run, or its shrunk form, paused just before the violation. */
  openFound(form: "whole" | "shrunk"): Promise<void>;
}

export type ExperimentStore = StoreApi<ExperimentState>;

const NO_EXPERIMENTS: ExperimentState = {
  isOpen: false,
  tab: "seeds",
  facade: null,
  fetchActions: null,
  verbs: null,
  problem: null,
  arrival: null,
  measure: null,
  hunt: null,
  shrink: null,
};

function createExperimentStore(): ExperimentStore {
  return createStore<ExperimentState>(() => NO_EXPERIMENTS);
}

/** The app's single instance. */
export const experimentStore: ExperimentStore = createExperimentStore();
