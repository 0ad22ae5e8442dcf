/** Seeded bugs of selling by agreement. */

import type { SeededBug } from "../../analysis/seeded-bug.ts";

const atOffices = { component: "offices", invariant: "O1", scenario: "last-seats" } as const;

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    ...atOffices,
    id: "agreement_silence_is_consent",
    description: "Two-phase commit takes no answer for a yes, once a majority has said yes.",
    checker: "two_phase_commit_one_book",
  },
  {
    ...atOffices,
    id: "agreement_promise_forgotten",
    description: "An acceptor of Paxos accepts in any ballot, whatever it has promised.",
    checker: "paxos_one_book",
  },
  {
    ...atOffices,
    id: "agreement_leader_alone",
    description: "The leader of the offices sells as soon as it has written the sale into its own log.",
    checker: "raft_log_one_book",
  },
];
