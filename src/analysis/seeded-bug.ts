/** Mistakes that can be switched on in a run, to show that a checker or a measurement finds them. */

import type { Parameters } from "#beam/world/scenario.ts";

/**
 * A checker that never fires proves nothing, so the code contains bugs that can be switched on one at a time. Flags and JSON
 * call them *defects*, journals record them, and links take `plant=NAME`. Every [invariant](docs/reference/invariants.md) is
 * the target of at least one, which a [campaign](docs/campaign.md) must find within 200 seeds.
 *
 * Random faults never reach some code, such as the validation of a setting. Such a bug has a plan or parameters of its own,
 * which `campaign --plant` adds and `run --defect` does not.
 *
 * @reference seeded-bugs How they work
 */
export interface SeededBug {
  /** The name that code asks for with `ctx.hasDefect`. */
  readonly id: string;
  /** The service or module in which the mistake is made. */
  readonly component: string;
  /** What goes wrong, as a sentence. */
  readonly description: string;
  /** The invariants that it breaks, by number or by a short name. */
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
  /**
   * A seed with which a campaign's default phases find it; 1 if absent. The tests begin their search there.
   * `mabeam campaign --plant NAME` prints it.
   */
  readonly seed?: number;
}

/**
 * A lost bid or an empty answer need not break any invariant, so the [roadmap's criteria](docs/roadmap.md) have seeded bugs
 * of their own: what goes wrong, by name. Campaigns do not search for them. `mabeam roadmap --defect NAME` shows the failure.
 *
 * @reference seeded-bugs Bugs that a criterion catches
 */
export type MeasuredBugs = Readonly<Record<string, string>>;
