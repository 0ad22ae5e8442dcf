/** Seeded bugs of the protocol engine and its protocols. Plain data: Compare and Measure load this list in every scenario. */

import type { SeededBug } from "../../analysis/seeded-bug.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: "protocol_silence_is_consent",
    component: "protocol engine",
    description: "A session's result lists the agents that have not answered as in favour.",
    invariant: "Traceable results",
    checker: "protocol_votes_were_cast",
    scenario: "weighted-voting",
  },
  {
    id: "protocol_ignores_missing_votes",
    component: "protocol engine",
    description: "A tally takes the votes received so far for the whole electorate.",
    invariant: "Protocol verdict",
    checker: "protocol_verdict_follows_rule",
    scenario: "weighted-voting",
  },
  {
    id: "weighted_caps_in_one_pass",
    component: "weighted voting",
    description: "Weights are capped against the total from before the capping.",
    invariant: "Fairness cap",
    checker: "weighted_cap_holds",
    scenario: "weighted-voting",
  },
  {
    id: "refinement_forgets_rounds",
    component: "iterative refinement",
    description: "The stop rules see only the last round, so convergence and stagnation never hold.",
    invariant: "Stop rules",
    checker: "refinement_stops_by_rule",
    scenario: "iterative-refinement",
  },
  {
    id: "hierarchy_counts_representative_twice",
    component: "hierarchical consensus",
    description: "A representative votes in its cluster and again on the level above.",
    invariant: "Hierarchy",
    checker: "hierarchy_counts_each_once",
    scenario: "hierarchical-consensus",
  },
];
