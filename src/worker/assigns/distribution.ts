/** The assigns of the Nodes and names page: an Elixir cluster's connections, and who owns its cluster-wide names. */

import type { OutageWindow } from "#analysis/faults/fault.ts";

/** It lasts until the next one of its list begins. */
export interface Period<T> {
  readonly fromUs: number;
  readonly value: T;
}

/** With respect to the chosen name. A node is an `owner` if its own copy of the registry names a process on itself. */
export type NodeRole = "owner" | "up" | "paused" | "down" | "absent";

export interface NameNode {
  readonly id: string;
  /** As Elixir code calls it, without the host. Only a test makes it differ from the id. */
  readonly name: string;
  readonly role: NodeRole;
  /** The node on which a lookup of the chosen name finds it. */
  readonly resolvesTo: string | null;
  readonly history: readonly Period<NodeRole>[];
}

export interface NameLink {
  readonly ends: readonly [string, string];
  /** A connection outlasts a cut until the net tick, and nodes may be unconnected without any cut. */
  readonly isConnected: boolean;
  readonly isCut: boolean;
}

export interface ClusterName {
  /** As `inspect` prints it, followed by its registry unless that is `:global`. */
  readonly label: string;
  readonly owners: readonly string[];
}

export interface DistributionAssigns {
  /** Of a large cluster only some: owners, and nodes in trouble, come before others. */
  readonly nodes: readonly NameNode[];
  readonly nodeCount: number;
  readonly links: readonly NameLink[];
  readonly down: readonly string[];
  readonly paused: readonly string[];
  readonly hasCut: boolean;
  /** The number of groups of running nodes with no connection between them. */
  readonly sides: readonly Period<number>[];
  /** Up to a limit. Those without exactly one owner come first. */
  readonly names: readonly ClusterName[];
  readonly nameCount: number;
  /** The one that the parameter `name` gives, or else the first. Its history begins with its first owner. */
  readonly chosen: (ClusterName & { readonly ownerCounts: readonly Period<number>[] }) | null;
  readonly window: OutageWindow;
}
