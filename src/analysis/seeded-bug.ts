/**
 * A seeded bug: a mistake that can be switched on in a run, to show that a checker finds it. The command line and the
 * file formats call it a defect.
 */

import type { Parameters } from "../engine/world/scenario.ts";

export interface SeededBug {
  /** The name that code asks for with `ctx.hasDefect`. */
  readonly id: string;
  /** The service or module in which the mistake is made. */
  readonly component: string;
  /** What goes wrong, as a sentence. */
  readonly description: string;
  /** The invariants it breaks, as the docs name them. */
  readonly invariant: string;
  /** Id of the checker that finds it. */
  readonly checker: string;
  /** Id of the scenario in which it is found. */
  readonly scenario: string;
  /**
   * Lines of a plan that a campaign runs beside its random faults, where only a particular request reaches the
   * faulty code. Without the bug they violate nothing. Later lines than the random faults run in the healed cluster.
   */
  readonly plan?: readonly string[];
  /** In place of the scenario's campaign parameters, where those leave the faulty code too little to do. */
  readonly parameters?: Parameters;
  /** The seed at which a search begins. */
  readonly seed?: number;
}

/** Seeded bugs that a measurement catches, and no checker need: what goes wrong, by name. Campaigns do not search for them. */
export type MeasuredBugs = Readonly<Record<string, string>>;
