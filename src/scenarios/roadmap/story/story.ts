/** What the Roadmap page draws: four faults before and after their fix, and the metrics at each stage. All of it is read from runs. */

import type { Target } from "../criteria/criterion.ts";
import type { ShownRun } from "../measure/shown-run.ts";

export interface RegistryFacts {
  /** The one that the operator has chosen. */
  readonly backend: string;
  readonly namesInBackend: number;
  /** The names in each store of the registry's own that has any. */
  readonly namesInOwnStores: readonly number[];
  /** For each process that asked for the same name, whether it got it. */
  readonly claims: readonly boolean[];
}

/** The part of a run that a picture's time axis shows. */
interface Period {
  readonly fromUs: number;
  readonly toUs: number;
}

/** A time is null if that did not happen within the period. */
export interface SupervisionFacts extends Period {
  readonly isSupervised: boolean;
  readonly killedUs: number;
  readonly restartedUs: number | null;
  readonly hangUs: number;
  readonly noticedUs: number | null;
}

export interface CallsFacts extends Period {
  readonly hang: Period;
  readonly agents: readonly {
    readonly name: string;
    /** When it finished a training task. */
    readonly tasksUs: readonly number[];
    /** While it waited for the answer to one call. */
    readonly waits: readonly Period[];
    /** What it sent to the server during the hang. */
    readonly messages: readonly { readonly atUs: number; readonly kind: "call" | "cast" }[];
  }[];
}

export interface FailoverFacts {
  readonly nodes: readonly string[];
  readonly crashed: string;
  /** Whether the cluster supervises the agents, and not only each node its own. */
  readonly isDistributed: boolean;
  readonly agents: readonly {
    readonly name: string;
    readonly home: string;
    /** Where it runs at the end; null if it does not. */
    readonly node: string | null;
    /** From the crash until it started again; null if it did not. */
    readonly restartedAfterUs: number | null;
  }[];
}

export interface FactsByStep {
  readonly registry: RegistryFacts;
  readonly supervision: SupervisionFacts;
  readonly calls: CallsFacts;
  readonly failover: FailoverFacts;
}

export type FaultStep = keyof FactsByStep;

export interface Side<Facts = unknown> {
  readonly stage: number;
  readonly facts: Facts;
  /** The same run, just before its fault. */
  readonly run: ShownRun;
}

export type MetricId =
  | "backend_delegation"
  | "call_reduction"
  | "supervision_coverage"
  | "zero_process_leaks"
  | "agents_lost"
  | "supervision_overhead";

export interface Metric {
  readonly target: Target;
  /** One for each stage. A value is null if it was not observed. */
  readonly cells: readonly { readonly value: number | null; readonly met: boolean }[];
}

export interface Story {
  readonly seed: number;
  /** Just before and just after the phase that fixes the fault. */
  readonly steps: {
    readonly [Step in FaultStep]: readonly [Side<FactsByStep[Step]>, Side<FactsByStep[Step]>];
  };
  readonly metrics: Readonly<Record<MetricId, Metric>>;
}

/** The work of a pool worker. Its result is that entry of a story's `steps` or `metrics`. */
export type StoryJob = { readonly seed: number } & (
  | { readonly step: FaultStep }
  | { readonly metric: MetricId }
);
