/** How an incident names a change of the traffic. */

import { formatCount } from "../../../analysis/figures/numbers.ts";
import type { IncidentOpening } from "../../../engine/world/faults/action-spec.ts";
import type { ServingParameters } from "../feature.ts";

/** The rate of one second varies by chance, so only a change by this factor has a direction. */
const CLEAR_FACTOR = 1.3;

export function loadOpening(requests: number, parameters: ServingParameters, sent: number): IncidentOpening {
  const normal = Number(parameters.requestsPerSecond);
  const direction =
    requests > CLEAR_FACTOR * sent ? "rose" : CLEAR_FACTOR * requests < sent ? "fell" : "was set";
  const rate = `${formatCount(requests)} ${requests === 1 ? "request" : "requests"} a second`;
  return {
    text: `Traffic ${requests === normal ? "returned" : direction} to ${rate}`,
    ...(requests > normal && { lasting: "the traffic surge went on" }),
  };
}
