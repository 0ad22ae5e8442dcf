/** The protocol names, separate from their code, ordered from most to least coordination. */

export const PROTOCOL_NAMES = [
  "two_phase_commit",
  "paxos",
  "raft_log",
  "merged_counters",
  "last_write_wins",
] as const;

export type ProtocolName = (typeof PROTOCOL_NAMES)[number];

/** The protocols that never oversell. */
export const STRICT_PROTOCOLS: readonly ProtocolName[] = ["two_phase_commit", "paxos", "raft_log"];
