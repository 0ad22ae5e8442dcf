/**
 * Assigns of the cluster page: for each node, the other nodes' opinion of it, its leader, and the jobs that it runs. Only the
 * node status is ground truth; everything else is some process's local view.
 */

import type { ClusterPictureData } from "#analysis/cluster/picture-data.ts";
import type { ClusterStatus, Outage, readPlacement } from "#mabeam/platform/index.ts";
import type { NodeStatus } from "#worker/assigns/views.ts";

export interface PlatformCluster extends Pick<ClusterStatus, "word"> {
  readonly outage: Outage | null;
  readonly picture: ClusterPictureData;
  readonly placement: ReturnType<typeof readPlacement>;
}

export interface ClusterAssigns {
  /** Set on the platform, whose jobs are agents: it says where they run. */
  readonly platform?: PlatformCluster | null;
  /** Links such as "n1-n2". */
  readonly cuts: readonly string[];
  /** Whether any service monitors nodes, elects leaders or places jobs. True early in the run, before that is known. */
  readonly hasServices: boolean;
  readonly order: readonly string[];
  readonly nodes: Readonly<Record<string, ClusterNode>>;
  readonly jobs: readonly ClusterJob[];
  /** Other shared state. Only sections that have rows are included. */
  readonly sections: readonly ClusterSection[];
  /** One sentence each on membership, leadership and jobs; null if there is no such service. */
  readonly standing: {
    readonly alive: string | null;
    readonly leader: string | null;
    readonly jobs: string | null;
  };
}

export type ClusterMemberStatus = "alive" | "suspect" | "dead" | "left" | "unknown";

export interface ClusterNode {
  readonly id: string;
  readonly status: NodeStatus;
  /** What each other node thinks of this one, by the name of that node. */
  readonly opinions: Readonly<Record<string, ClusterOpinion>>;
  readonly election: {
    /** The leader according to this node; null if it knows none. */
    readonly leader: string | null;
    readonly term: number;
    /** Its election phase. */
    readonly phase: string;
  } | null;
  /** Whether it may run jobs of the cluster; null where nothing is placed. */
  readonly hasLease: boolean | null;
}

export interface ClusterOpinion {
  readonly member: ClusterMemberStatus;
  /** The failure detector's suspicion level, in tenths of its threshold and capped there; null without a detector. */
  readonly suspicion: number | null;
}

export interface ClusterJob {
  readonly id: string;
  /** Its node according to the newest placement that any node knows; null if it is not placed. */
  readonly node: string | null;
  readonly epoch: number;
  /** The copies that exist now, by node. Normally there is one. */
  readonly copies: Readonly<Record<string, "starting" | "running" | "stopping">>;
}

/** One kind of shared item, with a row per item and each node's view of it. */
export interface ClusterSection {
  readonly title: string;
  readonly hint: string;
  readonly rows: readonly { readonly id: string; readonly cells: Readonly<Record<string, ClusterShare>> }[];
}

export interface ClusterShare {
  readonly text: string;
  /** The label drawn on the node in the picture; null if there is none. */
  readonly label: string | null;
  /** Whether the thing itself is on this node. */
  readonly isHere: boolean;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly cluster: ClusterAssigns;
  }
}
