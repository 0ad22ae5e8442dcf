/** Adds the protocol engine to the nodes of a run that needs one. */

import { CONSENSUS } from "../../foundation/consensus/index.ts";
import { hookModules } from "../../foundation/hooks/index.ts";
import { VARIABLES } from "../../mabeam/coordination/index.ts";
import {
  PROTOCOL_ENGINE,
  PROTOCOL_OPTIONS,
  type ProtocolOption,
  protocolEngineChild,
  reviewConclusion,
  STANDBY_EVENTS,
  safeguardsModule,
  withStakesReview,
} from "../../mabeam/protocols/index.ts";
import type { ConclusionReview } from "../../mabeam/variables/index.ts";
import { PROTOCOL_MODULES } from "../calls/protocol-calls.ts";
import type { ClusterExtension } from "../features/feature.ts";
import { editionOf } from "../setup/editions.ts";
import type { PlatformParameters } from "../setup/parameters.ts";
import { protocolSettingsOf } from "./parameters.ts";

function isSafeguarded({ protocol, protocolSafeguards }: PlatformParameters): boolean {
  return protocolSafeguards === true && (protocol === "pbft" || protocol === "auction");
}

function optionsOf(parameters: PlatformParameters): readonly ProtocolOption[] {
  if (editionOf(parameters).protocols === "basic") return [];
  if (!isSafeguarded(parameters)) return ["late_ballots"];
  return ["late_ballots", parameters.protocol === "pbft" ? "standby_coordinator" : "capped_bids"];
}

/** Caps take the place of the budgets that the review would charge. */
export function reviewFor(parameters: PlatformParameters): ConclusionReview | undefined {
  const isReviewed = isSafeguarded(parameters) && !optionsOf(parameters).includes("capped_bids");
  const review = isReviewed ? reviewConclusion : undefined;
  return editionOf(parameters).votes === "by_interest" ? withStakesReview(review) : review;
}

/** It starts last, so that all other processes have the same pids at boot under every protocol. */
export function withProtocolEngine(
  parameters: PlatformParameters,
  added: ClusterExtension,
): ClusterExtension {
  if (parameters.protocol === "majority") return added;
  const options = optionsOf(parameters);
  return {
    ...added,
    modules: [
      ...(added.modules ?? []),
      ...PROTOCOL_MODULES,
      ...(isSafeguarded(parameters) ? [safeguardsModule] : []),
      ...hookModules(options.map(PROTOCOL_OPTIONS.add)),
    ],
    ...(options.includes("standby_coordinator") && { catalogue: { ...added.catalogue, ...STANDBY_EVENTS } }),
    children: (node) => [
      ...(added.children?.(node) ?? []),
      protocolEngineChild(protocolSettingsOf(parameters)),
    ],
    services: [...(added.services ?? []), { name: PROTOCOL_ENGINE, dependsOn: [CONSENSUS, VARIABLES] }],
  };
}
