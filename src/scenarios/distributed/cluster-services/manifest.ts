/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../../analysis/catalog.ts";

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
        "Nodes detect failures, elect a leader and reassign jobs. At 4 s n3 pauses briefly; at 8 s n4 and n5 are partitioned off.",
      keywords: [
        "failure detector",
        "gossip",
        "SWIM",
        "phi accrual",
        "membership",
        "heartbeat",
        "distributed supervisor",
      ],
      position: 300,
      defaultSpeed: 0.5,
      opensWith: "cluster",
    },
    {
      id: "bully-election",
      title: "Bully leader election",
      variantOf: "cluster-services",
      summary:
        "The highest-ranked live node leads. n5 crashes at 3 s and takes over again at 8 s; a partition at 13 s produces two leaders.",
      keywords: ["bully algorithm", "leader election", "split brain"],
      position: 310,
      defaultSpeed: 0.5,
      opensWith: "cluster",
    },
    {
      id: "shared-press",
      title: "Distributed lock with fencing tokens",
      subtitle: "One press for five",
      chapter: "time",
      summary:
        "Five printers meet at a barrier and share one press through a lock. At 3 s n3 pauses for five seconds, possibly while holding the lock.",
      keywords: ["distributed lock", "fencing token", "barrier", "lease", "mutual exclusion", "mutex"],
      position: 350,
      provides: ["press"],
      defaultSpeed: 0.5,
      opensWith: "cluster",
    },
  ],
  pages: [
    {
      id: "cluster",
      title: "Cluster",
      needs: ["membership"],
      hint: "The nodes with their agents or jobs, stale copies, and what each node believes",
      keywords: ["membership", "failure detector", "lock", "placement"],
      key: "w",
      page: "Cluster",
      position: 1,
    },
    {
      id: "fencing",
      title: "Fencing",
      needs: ["press"],
      hint: "Lock holders, their leases and their writes",
      page: "Cluster",
      position: 2,
    },
  ],
} as const satisfies FeatureManifest;
