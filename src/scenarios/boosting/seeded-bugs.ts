/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { COUNTS_SHARD_TWICE, NEVER_ASKS_AGAIN, SKIPS_LOST_SHARD, STOPS_ON_TEST } from "./model/names.ts";

const SAME_MODEL = {
  component: "boosting",
  invariant: "Same model as one learner",
  checker: "boosting_matches_one_learner",
  scenario: "boosting",
};

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: COUNTS_SHARD_TWICE,
    description: "A repeated answer of a shard is added again.",
    ...SAME_MODEL,
    plan: ["at 1 s: disturb n1-n2, copies 50%", "at 1 s: disturb n2-n3, copies 50%"],
  },
  {
    id: SKIPS_LOST_SHARD,
    description: "At a takeover, the open level is split without the lost shard.",
    ...SAME_MODEL,
  },
  {
    id: STOPS_ON_TEST,
    description: "Early stopping watches the test rows.",
    ...SAME_MODEL,
    component: "agent",
  },
  {
    id: NEVER_ASKS_AGAIN,
    component: "boosting",
    description: "A request for a shard's histograms is sent only once.",
    invariant: "Training makes progress",
    checker: "boosting_liveness",
    scenario: "boosting",
  },
];
