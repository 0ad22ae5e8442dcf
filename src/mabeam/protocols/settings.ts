/** The protocols by name, and what a user can set about them. */

export const PROTOCOLS = [
  "majority",
  "weighted",
  "pbft",
  "hierarchical",
  "refinement",
  "negotiation",
  "auction",
] as const;

export type ProtocolName = (typeof PROTOCOLS)[number];

/** A majority vote needs no coordinator: its votes go straight into the Raft log, which counts them. */
export type EngineProtocol = Exclude<ProtocolName, "majority">;

export const CONVERGENCE_METHODS = ["jaccard", "distance"] as const;

export type ProtocolSettings = {
  /** The largest share of the total weight that one agent may have. */
  readonly weightCapPercent: number;
  /** The most members of one cluster, at every level. */
  readonly clusterSize: number;
  /** Of refinement and negotiation. */
  readonly roundsMax: number;
  /** Refinement stops at a value that saves this much of the validation loss. */
  readonly qualityPercent: number;
  readonly convergence: (typeof CONVERGENCE_METHODS)[number];
};
