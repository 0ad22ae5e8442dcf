/** The contract of a success criterion, and of the experiment that measures it. `testing.ts` has criteria to copy. */

import type { Run } from "#analysis/run/run.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { Parameters, Scenario } from "#beam/world/scenario.ts";

/** A stage of the roadmap, and the flags that are switched against it. */
export interface Configuration {
  readonly stage: number;
  readonly flags: Readonly<Record<string, boolean>>;
  /** Seeded bugs that are on in every run that the experiment opens. */
  readonly defects?: readonly string[];
}

/** A run of the platform, apart from its seed and configuration. */
export interface RunSetup {
  /** One that is built on the platform, in place of `platform` itself. */
  readonly scenario?: Scenario;
  /** Without the stage and the flags. */
  readonly parameters: Parameters;
  /** A fault plan, as `mabeam run --faults` reads it; may be empty. */
  readonly plan: string;
}

export interface OpenOptions extends Partial<RunSetup> {
  readonly seed?: number;
  readonly configuration?: Configuration;
  /** Runs the scenario's invariants after every event, at some cost. A violation never stops the run. */
  readonly checks?: boolean;
  /** Keeps the trace records, for experiments that follow causes. */
  readonly trace?: boolean;
  /** Seeded bugs to switch on, beside those of the job's configuration. */
  readonly defects?: readonly string[];
}

export interface ObservedRun {
  readonly run: Run;
  /** Every domain event so far; the run's own log forgets old ones. */
  readonly events: readonly DomainEvent[];
  /** Advances to a virtual time. */
  runTo(seconds: number): void;
}

/** What an experiment is given for one seed and one configuration. */
export interface ExperimentContext {
  readonly seed: number;
  readonly configuration: Configuration;
  /** Opens the experiment's own setup at time 0. Options replace parts of it; `parameters` are merged. */
  open(options?: OpenOptions): ObservedRun;
}

/** Named figures of one run. Null: it could not be measured, for example the delay of something that never happened. */
export type Readings<Name extends string = string> = Readonly<Record<Name, number | null>>;

/**
 * A short run that several criteria can share. It runs once for each seed and configuration. It never reads a flag to decide
 * its result, and must finish at every stage. It times an operation until the correct result is there, so that a run in which
 * nothing happened cannot pass. Faults belong in its plan, where the paired runs on the page show them. Aim for 0.5 s of
 * processor time, and 2 s at most, because `flags.long.test.ts` repeats it for each flag.
 */
export interface Experiment<Name extends string = string> {
  readonly id: string;
  readonly setup: RunSetup;
  measure(context: ExperimentContext): Readings<Name>;
}

export type Phase = 1 | 2 | 3 | 4 | "global";

/**
 * The simulator cannot measure a `static` or `model` criterion, so these are counted apart. A static one does not depend on
 * the seed, and has one sample. The value of a model follows from the simulator's assumed costs.
 */
export type CriterionKind = "simulated" | "static" | "model";

export interface Target {
  readonly comparison: "<" | "<=" | "=" | ">=" | ">";
  readonly value: number;
}

export type Combination = "mean" | "median" | "min" | "max" | "sum";

/** A further reading that is shown under the criterion, without a target. */
export interface Detail<Name extends string = string> {
  readonly reading: Name;
  readonly title: string;
  readonly unit: string;
  /** Default: mean. Seeds without a value are left out. */
  readonly combine?: Combination;
}

/** Where the paired runs open. */
export interface ShownAt {
  readonly seconds: number;
  /** A page id. */
  readonly page: string;
  /** Default: the experiment's. */
  readonly setup?: RunSetup;
}

export interface Criterion<Name extends string = string> {
  /** In snake_case. Part of the JSON output, so it never changes. */
  readonly id: string;
  readonly title: string;
  /** One or two sentences: what is done to the platform, and what is counted. */
  readonly method: string;
  readonly phase: Phase;
  readonly kind: CriterionKind;
  /** "%" (0 to 100), "ms", or a plural noun such as "orphans". */
  readonly unit: string;
  readonly target: Target;
  /** Each of these, switched off alone at the last stage, makes the criterion fail on seed 1. */
  readonly flags: readonly string[];
  /**
   * Names in `bugs.ts`. Each of these, with all flags on, makes the criterion fail on seed 1. A bug is in the mechanism, never
   * in the experiment.
   */
  readonly defects?: readonly string[];
  /** For the kinds `static` and `model`: what cannot be measured, and what stands in for it. */
  readonly standIn?: string;
  readonly experiment: Experiment<Name>;
  /** Also runs the experiment at this stage on the same seed, for a value such as a reduction. */
  readonly baselineStage?: number;
  /**
   * One seed's value. Null on any seed fails the criterion. Without `baselineStage`, `baseline` is `readings`. With several
   * pass marks, count the failures of all in this one value.
   */
  sample(readings: Readings<Name>, baseline: Readings<Name>): number | null;
  /** What it means that `sample` is null, where that is more exact than "no correct result". */
  readonly noValue?: string;
  readonly combine: Combination;
  readonly details?: readonly Detail<Name>[];
  readonly shownAt: ShownAt;
}

/** Checks the names of the readings against the experiment. */
export function defineCriterion<Name extends string>(
  criterion: Criterion<NoInfer<Name>> & { readonly experiment: Experiment<Name> },
): Criterion {
  return criterion;
}
