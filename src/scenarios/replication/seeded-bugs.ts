/** Seeded bugs of selling by agreement. */

import type { SeededBug } from "#analysis/seeded-bug.ts";

const atOffices = { component: "offices", invariant: "O1", scenario: "last-seats" } as const;

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    ...atOffices,
    id: "agreement_silence_is_consent",
    description: "Two-phase commit treats a missing vote as yes once a majority has voted yes.",
    checker: "two_phase_commit_one_book",
  },
  {
    ...atOffices,
    id: "agreement_promise_forgotten",
    description: "A Paxos acceptor accepts any ballot, ignoring its promises.",
    checker: "paxos_one_book",
  },
  {
    ...atOffices,
    id: "agreement_leader_alone",
    description: "The Raft leader confirms a sale as soon as it has appended it locally.",
    checker: "raft_log_one_book",
    seed: 3,
  },
];
