/**
 * What the cluster lens draws: one column per node, and in it what the others think of the node, whom it follows, and
 * what it runs. Everything is what some process believes; nobody here knows the truth but the status of the nodes.
 */

import type { ClusterPictureData } from "../../../analysis/cluster/picture-data.ts";
import type { NodeStatus } from "../../../host/assigns/views.ts";
import type { ClusterStatus, readPlacement } from "../../../platform/cluster/index.ts";

export interface PlatformCluster extends Pick<ClusterStatus, "word" | "cause"> {
  readonly picture: ClusterPictureData;
  readonly placement: ReturnType<typeof readPlacement>;
}

export interface ClusterAssigns {
  /** The platform adds it. Its jobs are agents, and this says where they run. */
  readonly platform?: PlatformCluster | null;
  /** Links such as "n1-n2". */
  readonly cuts: readonly string[];
  /** Whether there are services that watch nodes, elect leaders or place jobs; true before anybody could tell. */
  readonly hasServices: boolean;
  readonly order: readonly string[];
  readonly nodes: Readonly<Record<string, ClusterNode>>;
  readonly jobs: readonly ClusterJob[];
  /** What else the nodes share; only sections that have rows. */
  readonly sections: readonly ClusterSection[];
  /** How things stand: who is alive, who leads, what runs; each one sentence, null where there is no such service. */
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
    /** Whom it takes for the leader; null: it knows none. */
    readonly leader: string | null;
    readonly term: number;
    /** What it is doing, in a word. */
    readonly phase: string;
  } | null;
  /** Whether it may run jobs of the cluster; null where nothing is placed. */
  readonly hasLease: boolean | null;
}

export interface ClusterOpinion {
  readonly member: ClusterMemberStatus;
  /** Level of suspicion of the failure detector in tenths of its limit, cut at the limit; null without a detector. */
  readonly suspicion: number | null;
}

export interface ClusterJob {
  readonly id: string;
  /** Where it was placed last, as the newest placement known anywhere has it; null: nowhere. */
  readonly node: string | null;
  readonly epoch: number;
  /** What runs now, by node: normally one. */
  readonly copies: Readonly<Record<string, "starting" | "running" | "stopping">>;
}

/** One kind of thing that is shared, a row for each, and what each node has to say of it. */
export interface ClusterSection {
  readonly title: string;
  readonly hint: string;
  readonly rows: readonly { readonly id: string; readonly cells: Readonly<Record<string, ClusterShare>> }[];
}

export interface ClusterShare {
  readonly text: string;
  /** On the node in the picture; null where there is nothing to draw. */
  readonly label: string | null;
  /** Whether the thing itself is on this node. */
  readonly isHere: boolean;
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly cluster: ClusterAssigns;
  }
}
