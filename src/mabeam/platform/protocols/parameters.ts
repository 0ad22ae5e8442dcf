/** The parameters that choose how the agents decide. */

import type { ParameterSpec } from "#beam/world/scenario.ts";
import { CONVERGENCE_METHODS, PROTOCOLS, type ProtocolSettings } from "../../protocols/index.ts";
import type { PlatformParameters } from "../setup/parameters.ts";

const group = "Protocol settings";

export const PROTOCOL_PARAMETERS = [
  { name: "protocol", title: "Coordination protocol", initial: "majority", choices: PROTOCOLS },
  {
    name: "weightCapPercent",
    title: "Weighted: largest share of one agent (%)",
    initial: 50,
    min: 1,
    max: 100,
    group,
  },
  {
    name: "clusterSize",
    title: "Hierarchical: cluster size",
    initial: 4,
    min: 2,
    max: 250,
    isWhole: true,
    group,
  },
  {
    name: "protocolRounds",
    title: "Refinement and negotiation: most rounds",
    initial: 4,
    min: 1,
    max: 10,
    isWhole: true,
    group,
  },
  {
    name: "qualityPercent",
    title: "Refinement: loss saved that is enough (%)",
    initial: 30,
    min: 0,
    max: 100,
    group,
  },
  {
    name: "convergence",
    title: "Refinement: convergence measure",
    initial: "jaccard",
    choices: CONVERGENCE_METHODS,
    group,
  },
  {
    name: "protocolSafeguards",
    title: "PBFT verifies ballots; an auction limits bids",
    initial: true,
    group,
  },
] as const satisfies readonly ParameterSpec[];

/** `resolveParameters` has checked them. */
export function protocolSettingsOf(parameters: PlatformParameters): ProtocolSettings {
  const {
    weightCapPercent,
    clusterSize,
    protocolRounds: roundsMax,
    qualityPercent,
    convergence,
  } = parameters;
  return { weightCapPercent, clusterSize, roundsMax, qualityPercent, convergence } as ProtocolSettings;
}
