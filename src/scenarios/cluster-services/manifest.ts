/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "cluster-services",
  title: "Cluster services",
  provides: ["membership", "raft"],
  scenarios: [
    {
      id: "cluster-services",
      title: "Failure detection and job failover",
      chapter: "time",
      summary:
        "Nodes detect failures, elect a leader and reassign jobs. A node that is only cut off looks like a dead one.",
      question: "What happens to the jobs of a node that the others can no longer hear?",
      keywords: [
        "failure detector",
        "gossip",
        "SWIM",
        "phi accrual",
        "membership",
        "heartbeat",
        "distributed supervisor",
        "distributed supervision",
        "health monitoring",
      ],
      position: 300,
      defaultSpeed: 0.5,
      provides: ["failover"],
      opensWith: "failover",
      preset: { scripted: false },
    },
    {
      id: "bully-election",
      title: "Bully leader election",
      variantOf: "cluster-services",
      summary:
        "The highest-ranked live node leads. It takes over again after a crash, and a partition produces two leaders.",
      question: "The highest-numbered node in reach leads. Who leads when the network splits?",
      keywords: ["bully algorithm", "leader election", "split brain"],
      position: 310,
      defaultSpeed: 0.5,
      provides: ["failover"],
      opensWith: "failover",
      preset: { scripted: false },
    },
    {
      id: "shared-press",
      title: "Distributed lock with fencing tokens",
      subtitle: "One store for five",
      chapter: "time",
      summary:
        "Five nodes meet at a barrier and share one store through a lock. Pause the holder until its lease has expired: does its late write get through?",
      question: "Can a node that stalls while it holds a lock overwrite the work of the others?",
      keywords: ["distributed lock", "fencing token", "barrier", "lease", "mutual exclusion", "mutex"],
      position: 350,
      provides: ["press"],
      defaultSpeed: 1,
      opensWith: "fencing",
      preset: { printMs: 400, scripted: false },
    },
  ],
  pages: [
    {
      id: "failover",
      title: "Failover",
      needs: ["failover"],
      hint: "Suspicions, leaders and jobs",
      page: "Overview",
      position: 0,
    },
    {
      id: "cluster",
      title: "Cluster",
      needs: ["membership"],
      hint: "The nodes with their agents or jobs, stale copies, and what each node believes",
      keywords: ["membership", "failure detector", "lock", "placement"],
      key: "w",
      page: "Cluster",
      position: 2,
    },
    {
      id: "fencing",
      title: "Fencing",
      needs: ["press"],
      hint: "Lock holders, their leases and their writes",
      page: "Overview",
      position: 0,
    },
  ],
} as const satisfies FolderManifest;
