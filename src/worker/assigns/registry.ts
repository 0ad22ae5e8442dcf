/** The assigns of the Registry page: for each name, the processes that have held it and the gaps between them. */

import type { EndCause } from "#analysis/run/ownership-log.ts";

/** A time in which a name's holders stayed the same. */
export interface NamePeriod {
  /** The event that began it, such as "n1#2041". */
  readonly event: string;
  readonly fromUs: number;
  /** Null while it lasts. */
  readonly toUs: number | null;
  /** The first few of `holderCount`, oldest first. */
  readonly pids: readonly string[];
  readonly holderCount: number;
  /** `free` follows a voluntary end and `lost` any other. `regained` follows `lost` or `conflict`. */
  readonly state: "held" | "regained" | "free" | "lost" | "conflict";
  /** The holder that left at its start, if one did. */
  readonly left: { readonly pid: string; readonly node: string; readonly cause: EndCause } | null;
  /** Set if its holder was started after a crash, and exited before a restart succeeded. It stands for this many such holders. */
  readonly failedRestarts?: number;
}

export interface NameLane {
  /** For the parameter `name`, which also takes a label. */
  readonly id: string;
  readonly label: string;
  /** Its registry, and its node if each node has such a name of its own. */
  readonly group: string;
  /** The latest few, oldest first. */
  readonly periods: readonly NamePeriod[];
}

/** A lane of the Registry page's picture. */
export interface LookupLane extends NameLane {
  /** What its present holder does, in one sentence. */
  readonly purpose?: string | undefined;
  /** Of a cluster-wide name: what a lookup returns now, with the nodes on which it does. */
  readonly answers?: readonly { readonly nodes: readonly string[]; readonly pid: string | null }[];
}

/** The latest time that a name lost a holder or had too many. */
export interface NameStory {
  readonly during: NamePeriod;
  readonly after: NamePeriod | null;
  /** Who gave the input that killed the holder, if one did. */
  readonly killedBy: "user" | "script" | null;
  /** The cut of links during which it began, if any. */
  readonly partition: "ongoing" | "healed" | null;
}

export interface ChosenName extends LookupLane {
  readonly story: NameStory | null;
  /** The oldest of its present holders. */
  readonly holder: { readonly pid: string; readonly node: string; readonly isCutOff: boolean } | null;
  readonly isClusterWide: boolean;
  /** How many other names have several holders now. */
  readonly otherConflicts: number;
  readonly answers: NonNullable<LookupLane["answers"]>;
  /** Other names of its node. Those that lost their holder at about the same time come first, by the length of their gap. */
  readonly neighbours: readonly LookupLane[];
  readonly metadata: string;
}

/** The names that processes on a node hold, or have held last. A name with holders on several nodes is on each. */
export interface NodeNames {
  readonly label: string;
  readonly status: "up" | "crashed" | "cut off";
  /** `id` is that of a lane. */
  readonly names: readonly { readonly id: string; readonly pid: string | null }[];
  readonly moreCount: number;
}

/** Parameters: `name` (the chosen one), `filter` and `count` (of names, which the nodes share equally). */
export interface OwnershipAssigns {
  readonly nodes: readonly NodeNames[];
  readonly lanes: readonly NameLane[];
  /** For the length of a gap that still lasts. */
  readonly nowUs: number;
  /** The parameter `count` in force. */
  readonly count: number;
  readonly matchCount: number;
  readonly canShowMore: boolean;
  /** How many names are recorded, once that limit has been reached. */
  readonly reachedLimit: number | null;
  readonly chosen: ChosenName | null;
  /** Of the platform's registry, on the chosen name's node. `next` is the target of a migration. */
  readonly backend: {
    readonly active: string;
    readonly next: string | null;
    readonly choices: readonly string[];
  } | null;
  readonly hasCut: boolean;
}
