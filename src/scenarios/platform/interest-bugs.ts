/** Seeded bugs of the votes between interests. Of the three agents, `agent_02` speaks for headroom and the others for speed. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { LIGHT_SEED, QUIET } from "./tuning-bugs.ts";

/** A batch size of 1 gives a headroom of 2, and each size up to 32 meets the latency objective. */
const SERVING = {
  ...QUIET,
  requestsPerSecond: 60,
  maxBatchSize: 16,
  latencyObjectiveMs: 400,
  deadlineMs: 10_000,
} as const;

/** A user's proposal in the healed cluster, and time for its trial. */
function proposing(change: string, atS = 11): readonly string[] {
  return [`at ${atS} s: propose ${change}`, `at ${atS + 3} s: heal every link`];
}

/** Speed gains, and headroom loses but stays within its limit. */
const CONTESTED = proposing("inference_batch_size = 4");
const VETOED = proposing("inference_batch_size = 1");
const AFTER_ORDERS = [
  "at 10 s: let agent_01 speak for headroom",
  "at 10 s: set the limit of headroom to 10",
  ...CONTESTED,
];

const BUGS: readonly Omit<SeededBug, "scenario">[] = [
  {
    id: "interests_copy_verdict",
    component: "tuning loop",
    description: "All agents vote for a change that has won its trial for one interest.",
    invariant: "Own interest",
    checker: "interests_vote_for_own",
    plan: CONTESTED,
  },
  {
    id: "interests_ignore_limits",
    component: "tuning loop",
    description: "An interest's limit gives it no veto.",
    invariant: "Limits",
    checker: "interests_limits_hold",
    plan: VETOED,
  },
  {
    id: "interests_veto_repair",
    component: "tuning loop",
    description: "A limit also vetoes a change that improves a missed service-level objective.",
    invariant: "Objectives first",
    checker: "interests_slo_comes_first",
    parameters: { latencyObjectiveMs: 70 },
    plan: VETOED,
  },
  {
    id: "interests_leave_limit_broken",
    component: "tuning loop",
    description: "A change that restores a limit needs a majority.",
    invariant: "Limits",
    checker: "interests_restore_limit",
    parameters: { maxBatchSize: 1 },
    plan: proposing("inference_batch_size = 8"),
    seed: 4,
  },
  {
    id: "interests_count_heads",
    component: "Raft log",
    description: "Between interests, every protocol counts heads.",
    invariant: "Protocol's rule",
    checker: "interests_protocol_decides",
    parameters: { protocol: "negotiation" },
    plan: CONTESTED,
  },
  {
    id: "interests_count_abstentions",
    component: "Raft log",
    description: "The agents that a change does not affect count against it.",
    invariant: "Protocol's rule",
    checker: "interests_protocol_decides",
    parameters: { requestsPerSecond: 0, batchWaitMs: 200, deadlineMs: 6_000 },
    plan: [
      "at 10 s: generate 60 inference requests per second",
      "at 10 s: let agent_01 speak for headroom",
      ...proposing("serving.batch_wait_ms = 0", 16),
    ],
  },
  {
    id: "interests_believe_ballots",
    component: "Raft log",
    description: "A ballot counts as it was cast, whatever the evidence says.",
    invariant: "Lying minority",
    checker: "interests_liars_change_nothing",
    parameters: { nodes: 4, requestsPerSecond: 80, protocol: "negotiation", batchWaitMs: 200 },
    plan: ["at 10 s: make agent_01 forging", ...proposing("serving.batch_wait_ms = 0")],
  },
  {
    id: "interests_forget_reference",
    component: "tuning loop",
    description: "Each loss is counted from the values just before it.",
    invariant: "Fixed reference",
    checker: "interests_losses_add_up",
    parameters: { requestsPerSecond: 30, maxBatchSize: 15, batchWaitMs: 200 },
    // Headroom is measured to 3% only once the faults have left its mean of 20 s.
    plan: [
      ...proposing("inference_batch_size = 14 together with serving.batch_wait_ms = 100", 29),
      ...proposing("inference_batch_size = 13 together with serving.batch_wait_ms = 20", 37),
    ],
  },
  {
    id: "interests_go_back",
    component: "tuning loop",
    description: "The search forgets that the team has voted to leave some values.",
    invariant: "The team settles",
    checker: "interests_team_settles",
    parameters: { tuning: "on", maxBatchSize: 2, batchWaitMs: 200, requestsPerSecond: 0 },
    plan: [
      "at 10 s: generate 24 inference requests per second",
      ...["timeout_ms", "pool_size"].map((name) => `at 9 s: freeze inference_${name}`),
      "at 28 s: heal every link",
    ],
    seed: 1,
  },
  {
    id: "interests_ignore_moves",
    component: "tuning loop",
    description: "An agent that was moved goes on voting for its first interest.",
    invariant: "Operator's orders",
    checker: "interests_orders_take_effect",
    plan: AFTER_ORDERS,
  },
  {
    id: "interests_keep_old_limit",
    component: "tuning loop",
    description: "A vote uses the declared limits, although an operator has changed one.",
    invariant: "Operator's orders",
    checker: "interests_orders_take_effect",
    plan: AFTER_ORDERS,
  },
];

export const INTEREST_SEEDED_BUGS: readonly SeededBug[] = BUGS.map((bug) => ({
  seed: LIGHT_SEED,
  ...bug,
  scenario: "platform",
  parameters: { ...SERVING, ...bug.parameters },
}));
