/**
 * The state of background experiments: the panel, the running experiment and its results.
 *
 * Invariants
 * - At most one experiment runs at a time; what it has found so far stays when it is stopped.
 * - Nothing of the open run is changed by an experiment; only a button that says so opens another run.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { FaultRate, SeedResult, TrialOutcome } from "../../analysis/experiments/order.ts";
import type { MeasurePlan, SeedSearchProgress, ShrinkProgress } from "../../host/experiments.ts";
import type { ModeMetrics } from "../../host/mode-choice.ts";
import type { Experiments } from "../../host/open-experiments.ts";
import type { Arrival } from "./open-moment.ts";

export type Progressing = "running" | "done" | "stopped";

/** The same run with many seeds. */
export interface MeasureRun {
  readonly status: Progressing;
  readonly plan: MeasurePlan;
  readonly share: number;
  readonly events: number;
  /** In the order of the seeds. */
  readonly outcomes: readonly TrialOutcome[];
}

export interface SeedSearchRequest {
  readonly scenario: string;
  readonly first: number;
  readonly count: number;
  /** Id of the checker that must object; null for any. */
  readonly checker: string | null;
  /** A planted defect, to see a hunt succeed; null for the code as it is. */
  readonly defect: string | null;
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
  /** Inputs before anything was left out. */
  readonly from: number;
  readonly progress: ShrinkProgress;
  readonly result: SeedResult | null;
}

/** One worker against two, on the open world. */
export interface ModeRun {
  readonly status: Progressing;
  readonly scenario: string;
  readonly figures: ModeMetrics | null;
}

export type ExperimentTab = "seeds" | "hunt" | "workers";

export interface ExperimentState {
  readonly isOpen: boolean;
  readonly tab: ExperimentTab;
  /** What can be measured; null until it has been fetched. */
  readonly facade: Experiments | null;
  /** Fetches the verbs with the first press; null before the page has begun. */
  readonly fetchActions: (() => Promise<ExperimentActions>) | null;
  readonly verbs: ExperimentActions | null;
  readonly problem: string | null;
  /** What is open in the page by a press in the panel, and whether it is the same state; null before that. */
  readonly arrival: Arrival | null;
  readonly measure: MeasureRun | null;
  /** What the form of the hunt begins with, where somebody has asked for a certain one. */
  readonly wanted?: SeedSearchRequest;
  readonly hunt: SeedSearchRun | null;
  readonly shrink: ShrinkRun | null;
  readonly modes: ModeRun | null;
}

/** What a person can do; made by `createExperimentActions`. */
export interface ExperimentActions {
  openPanel(): Promise<void>;
  /** Opens the panel with the settings of this hunt, ready to begin. */
  proposeSeedSearch(request: SeedSearchRequest): Promise<void>;
  closePanel(): void;
  /** The open run with this many seeds from its own on, up to `untilUs`. */
  measure(request: { readonly count: number; readonly untilUs: number }): Promise<void>;
  hunt(request: SeedSearchRequest): Promise<void>;
  /** Leaves out inputs of what the hunt has found. */
  shrink(): Promise<void>;
  /** Plays the open world on one worker and on two, and says which serves it better. */
  compareModes(): Promise<void>;
  stop(): void;
  /** Opens one of the measured runs, paused where it was measured. */
  openSeed(seed: number): Promise<void>;
  /** Opens what the hunt has found, or its shrunk form, paused at the moment before. */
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
  modes: null,
};

function createExperimentStore(): ExperimentStore {
  return createStore<ExperimentState>(() => NO_EXPERIMENTS);
}

/** The one of this page. */
export const experimentStore: ExperimentStore = createExperimentStore();
