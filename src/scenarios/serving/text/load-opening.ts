/** How an incident names a change of the traffic. */

import { counted } from "#analysis/figures/numbers.ts";
import type { FaultDeclaration } from "#beam/world/faults/fault-declaration.ts";
import type { ServingParameters } from "../feature.ts";

/** The rate of one second varies by chance, so only a change by this factor has a direction. */
const CLEAR_FACTOR = 1.3;

export function loadOpening(requests: number, parameters: ServingParameters, sent: number): string {
  const normal = Number(parameters.requestsPerSecond);
  const direction =
    requests > CLEAR_FACTOR * sent ? "rose" : CLEAR_FACTOR * requests < sent ? "fell" : "was set";
  return `Traffic ${requests === normal ? "returned" : direction} to ${rateText(requests)}`;
}

/** Traffic above the normal rate is a surge. */
export function declareSurge(requests: number, parameters: ServingParameters): FaultDeclaration | undefined {
  if (requests <= Number(parameters.requestsPerSecond)) return undefined;
  return {
    mark: rateText(requests),
    effect: "strain",
    cure: "End the surge",
    cureAction: { kind: "restore_inference_load", target: "network" },
  };
}

function rateText(requests: number): string {
  return `${counted(requests, "request")} a second`;
}
