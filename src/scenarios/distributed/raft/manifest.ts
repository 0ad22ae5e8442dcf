/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../../analysis/catalog.ts";

export const manifest = {
  id: "raft",
  title: "Raft consensus",
  scenarios: [
    {
      id: "registers",
      title: "Linearizable registers",
      chapter: "raft",
      summary:
        "Clients read and write registers on five Raft nodes, through the log or from the local copy. Cut the network: which reads are stale?",
      keywords: ["linearizability", "Jepsen", "compare-and-set", "stale read", "consistency"],
      position: 220,
      provides: ["registers"],
      defaultSpeed: 0.5,
      opensWith: "raft",
    },
    {
      id: "asymmetric-cut",
      title: "Asymmetric partition",
      variantOf: "two-halves",
      summary:
        "The leader can send but not receive. Its heartbeats keep the followers from an election, yet it can commit nothing.",
      keywords: ["one-way link", "CheckQuorum", "PreVote", "network fault"],
      position: 230,
      defaultSpeed: 0.5,
      opensWith: "raft",
      preset: { scripted: false },
    },
    {
      id: "flapping-link",
      title: "Flapping link",
      variantOf: "two-halves",
      summary:
        "The link between the leader and its most likely successor keeps failing and recovering. Does each failure force an election?",
      keywords: ["PreVote", "leader stability", "disruptive server", "network fault"],
      position: 240,
      defaultSpeed: 0.5,
      opensWith: "raft",
      preset: { scripted: false },
    },
    {
      id: "gc-pause-leader",
      title: "GC pause of the leader",
      variantOf: "two-halves",
      summary:
        "The leader pauses, as in a long garbage collection. It resumes as a stale leader and steps down when it sees the newer term.",
      keywords: ["garbage collection", "stop-the-world", "stale leader", "term"],
      position: 250,
      defaultSpeed: 0.5,
      opensWith: "raft",
      preset: { scripted: false },
    },
    {
      id: "torn-write",
      title: "Torn writes and crash recovery",
      variantOf: "registers",
      summary: "Disk writes take 5 ms, and nodes crash in the middle of one. Is any acknowledged write lost?",
      keywords: ["durability", "fsync", "write-ahead log", "disk fault"],
      position: 260,
      defaultSpeed: 0.5,
      opensWith: "raft",
      preset: { scripted: false },
    },
    {
      id: "joint-consensus",
      title: "Membership change by joint consensus",
      variantOf: "registers",
      summary:
        "Five of seven nodes form the cluster. Two of them, including the leader, are replaced by the other two while clients keep writing.",
      keywords: ["reconfiguration", "membership", "learner"],
      position: 270,
      defaultSpeed: 0.5,
      opensWith: "raft",
    },
    {
      id: "figure-8",
      title: "Raft figure 8: the commit rule",
      variantOf: "registers",
      summary:
        "Figure 8 of the Raft paper: an entry reaches three of five servers without being committed, and a later leader overwrites it.",
      keywords: ["commit rule", "Leader Completeness", "log overwrite"],
      position: 280,
      defaultSpeed: 0.1,
      opensWith: "raft",
    },
    {
      id: "two-halves",
      title: "Raft under a network partition",
      subtitle: "Two halves of a cluster",
      chapter: "raft",
      summary:
        "Five servers replicate one log, each with a client writing to it. Isolate the leader with one follower: which side can commit?",
      keywords: ["raft", "split brain", "quorum", "netsplit", "leader election", "log replication"],
      position: 320,
      defaultSpeed: 0.1,
      opensWith: "raft",
    },
    {
      id: "green-for-years",
      title: "Deterministic simulation testing",
      subtitle: "Green for years",
      chapter: "finding-bugs",
      summary:
        "A Raft test crashes three of five servers in turn and always passes. Enable a seeded bug and search for a seed that exposes it.",
      keywords: ["fault injection", "DST", "fuzzing", "seed search", "shrinking", "chaos testing"],
      position: 330,
      defaultSpeed: 0.5,
      opensWith: "raft",
    },
    {
      id: "seven-trainers",
      title: "Changing the batch size by consensus",
      variantOf: "platform",
      summary:
        "Seven training nodes change batch_size through Raft. Propose a new value, then kill nodes until the quorum is lost.",
      keywords: ["batch_size", "quorum", "fault tolerance", "configuration change"],
      position: 360,
      defaultSpeed: 0.2,
      opensWith: "raft",
    },
  ],
  unlistedScenarios: ["consensus-five", "membership-changes"],
  pages: [
    { id: "raft", title: "Raft", needs: ["registers"], hint: "Leader, majority and logs", page: "Overview" },
    {
      id: "consensus",
      title: "Replication",
      hint: "Raft logs, terms and votes, or replicas compared by protocol",
      keywords: ["Raft log", "consensus", "term", "commit index", "election"],
      key: "9",
      page: "Raft log",
      position: 1,
    },
    {
      id: "client-history",
      title: "Client history",
      needs: ["registers"],
      hint: "Each call of the clients: answered, unanswered or stale",
      page: "Overview",
      position: 0,
    },
  ],
} as const satisfies FeatureManifest;
