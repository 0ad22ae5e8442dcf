/** The `topic` of each released scenario in `mabeam list --json`. Programs select scenarios by it, so its values stay. */

const IDS_BY_TOPIC: Readonly<Record<string, string>> = {
  "Training to serving": "agent-memory automl boosting federated serving",
  "Distributed systems":
    "last-seats cluster-services bully-election shared-press letters split-heal-registry",
  "Monitoring and alerts": "wake-me on-call",
  "Bring your own": "objective own-tree python-policy python-objective",
  "Load and resilience": "fail-fast bottleneck overload rate-limiting",
  "Multi-agent ML":
    "straggler learning-cluster variable-rollback eight-agents platform tune-digits tune-together",
  "Auctions and markets": "compute-market who-gets-the-gpu all-or-nothing open-all-hours",
  Operations: "edge kubernetes multi-region security",
  "OTP and supervision":
    "true-tests read-elsewhere unused-setting million supervision-basics supervision-strategies who-noticed let-it-crash",
  "Raft consensus":
    "partition-3-2 registers asymmetric-cut flapping-link gc-pause-leader torn-write joint-consensus figure-8 two-halves green-for-years seven-trainers",
  "Agent coordination":
    "ml-sessions pbft primitives agent-pools weighted-voting iterative-refinement hierarchical-consensus",
};

export function releasedTopicOf(id: string): string | undefined {
  return Object.entries(IDS_BY_TOPIC).find(([, ids]) => ids.split(" ").includes(id))?.[0];
}
