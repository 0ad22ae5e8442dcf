/** Adds the protocol engine to the nodes of a run that needs one. */

import { CONSENSUS } from "#foundation/consensus/index.ts";
import { VARIABLES } from "../../coordination/index.ts";
import {
  PROTOCOL_ENGINE,
  protocolEngineChild,
  reviewCertificate,
  safeguardsModule,
  withStakesReview,
} from "../../protocols/index.ts";
import type { ConclusionReview } from "../../variables/index.ts";
import { PROTOCOL_MODULES } from "../calls/protocol-calls.ts";
import type { ClusterExtension } from "../features/feature.ts";
import type { PlatformParameters } from "../setup/parameters.ts";
import { protocolSettingsOf } from "./parameters.ts";

function isSafeguarded({ protocol, protocolSafeguards }: PlatformParameters): boolean {
  return protocolSafeguards === true && (protocol === "pbft" || protocol === "auction");
}

function isVerifiedPbft(parameters: PlatformParameters): boolean {
  return isSafeguarded(parameters) && parameters.protocol === "pbft";
}

export function reviewFor(parameters: PlatformParameters): ConclusionReview {
  return withStakesReview(isVerifiedPbft(parameters) ? reviewCertificate : undefined);
}

/** It starts last, so that all other processes have the same pids at boot under every protocol. */
export function withProtocolEngine(
  parameters: PlatformParameters,
  added: ClusterExtension,
): ClusterExtension {
  if (parameters.protocol === "majority") return added;
  return {
    ...added,
    modules: [
      ...(added.modules ?? []),
      ...PROTOCOL_MODULES,
      ...(isSafeguarded(parameters) ? [safeguardsModule] : []),
    ],
    children: (node) => [
      ...(added.children?.(node) ?? []),
      protocolEngineChild(protocolSettingsOf(parameters)),
    ],
    services: [...(added.services ?? []), { name: PROTOCOL_ENGINE, dependsOn: [CONSENSUS, VARIABLES] }],
  };
}
