/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { PBFT_BUGS } from "#mabeam/pbft/index.ts";

const IN_PBFT = { component: "pbft", scenario: "pbft" };

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    ...IN_PBFT,
    id: PBFT_BUGS.smallQuorum,
    description: "The quorum is f + 1, so two quorums need not share a correct replica.",
    invariant: "Agreement",
    checker: "pbft_agreement",
  },
  {
    ...IN_PBFT,
    id: PBFT_BUGS.noAuthentication,
    description: "A replica believes the sender that a message names, without checking its tag.",
    invariant: "View change",
    checker: "pbft_view_change_keeps_decisions",
  },
  {
    ...IN_PBFT,
    id: PBFT_BUGS.noCertificates,
    description:
      "View-change messages carry no prepared certificates, so a new primary reuses sequence numbers.",
    invariant: "View change",
    checker: "pbft_view_change_keeps_decisions",
  },
  {
    ...IN_PBFT,
    id: PBFT_BUGS.trustsProposals,
    description:
      "A backup checks the primary's tag on a pre-prepare, but not the client's on the request inside.",
    invariant: "Validity",
    checker: "pbft_validity",
    plan: ["at 10 ms: turn replica n1 forging"],
  },
  {
    ...IN_PBFT,
    id: PBFT_BUGS.noViewTimer,
    description: "A backup starts no timer for a pending request, so a faulty primary is never replaced.",
    invariant: "Liveness",
    checker: "pbft_liveness",
  },
];
