/** The result of a run, as `runScenario` returns it and `mabeam run --json` prints it. */

import type { Run } from "../analysis/run/run.ts";

/**
 * The result of `runScenario`: the same fields that `mabeam run --json` prints.
 *
 * @example
 * const report: RunReport = await runScenario("consensus-five", { until: "1s" });
 * report.virtualUs; // => 1_000_000
 * report.invariants.filter(({ violation }) => violation !== null); // => []
 */
export interface RunReport {
  /** The scenario's id. */
  readonly scenario: string;
  readonly seed: number;
  /** The virtual time that was asked for. */
  readonly untilUs: number;
  /** The virtual time reached. A run stops at its first violation. */
  readonly virtualUs: number;
  /** The number of simulation events handled. */
  readonly events: number;
  /** The number of inputs that the fault plan compiled to. A line with `for` is two. */
  readonly inputs: number;
  /** Inputs that had no effect, because their target was absent at the time. */
  readonly skipped: readonly {
    readonly atUs: number;
    readonly action: { readonly kind: string; readonly target: string };
    readonly reason: string;
  }[];
  /** For each checker, how often it checked and what it found. */
  readonly invariants: readonly {
    readonly id: string;
    readonly checked: number;
    readonly violation: string | null;
  }[];
  /** A digest of the final state. Equal settings give an equal hash, within one engine version. */
  readonly hash: string;
}

export function reportOf(
  { world, checks, skipped }: Run,
  asked: { readonly untilUs: number; readonly inputs: readonly unknown[] },
): RunReport {
  return {
    scenario: world.scenario.id,
    seed: world.seed,
    untilUs: asked.untilUs,
    virtualUs: world.nowUs,
    events: world.events,
    inputs: asked.inputs.length,
    skipped: skipped.map(({ atUs, action, reason }) => ({ atUs, action, reason })),
    invariants: checks
      .states()
      .map(({ id, checked, violation }) => ({ id, checked, violation: violation?.text ?? null })),
    hash: world.hash(),
  };
}
