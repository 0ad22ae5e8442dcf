/** Names of the protocols, apart from their code: from those that ask everybody to those that ask nobody. */

export const PROTOCOL_NAMES = [
  "two_phase_commit",
  "paxos",
  "raft_log",
  "merged_counters",
  "last_write_wins",
] as const;

export type ProtocolName = (typeof PROTOCOL_NAMES)[number];

/** Those that never sell what is not there. */
export const STRICT_PROTOCOLS: readonly ProtocolName[] = ["two_phase_commit", "paxos", "raft_log"];
