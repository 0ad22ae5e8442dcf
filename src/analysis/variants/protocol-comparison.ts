/** The same run under each voting protocol: what the Decisions page orders, and what the scenario's job runner answers. */

import type { InputRecord } from "#beam/world/input.ts";
import type { Levels, SessionCosts } from "#mabeam/platform/index.ts";
import type { ProtocolName } from "#mabeam/protocols/index.ts";
import type { Values } from "#mabeam/tuning/model/index.ts";
import type { RunOrder } from "../experiments/order.ts";

/** The folder in the catalog whose runner does these jobs. */
export const COMPARISON_RUNNER = "protocols";

export interface ComparisonJob extends RunOrder {
  readonly protocol: ProtocolName;
  readonly inputs: readonly InputRecord[];
  readonly seconds: number;
}

export interface ComparisonRow extends SessionCosts {
  readonly protocol: ProtocolName;
  readonly accepted: number;
  /** The team's mean on the validation rows at the end; R² for regression. */
  readonly accuracy: number | null;
  /** The agreed values at the end, and what they then give each interest. */
  readonly values: Values;
  readonly levels: Levels;
  /** At how many whole seconds a service-level objective was missed. */
  readonly missedS: number;
  /** The first invariant that the run broke. */
  readonly violation: string | null;
}
