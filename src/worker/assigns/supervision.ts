/** Assigns of the supervision page. Conventions: worker/assigns/views.ts. */

import type { PlainApplication } from "#analysis/application/own-system.ts";
import type { CrashCard } from "#analysis/crash/crash-words.ts";
import type { NameLane } from "./registry.ts";

/**
 * Every node's supervision tree, flattened, plus orphans and the details of the focused row. Parameters: `at`
 * (the focused row's id), `pid` (a process to list even among thousands), `forecast` (false for no preview),
 * `reason` (the previewed exit: `killed` or an exit reason).
 */
export interface SupervisionAssigns {
  readonly order: readonly string[];
  readonly rows: Readonly<Record<string, SupervisionRow>>;
  /** The rows of processes outside the trees. `order` leaves them out. */
  readonly loose?: readonly string[];
  /** By node, the number of further such processes. */
  readonly unlisted?: Readonly<Record<string, number>>;
  /** The names of the focused process and of those in the crash. */
  readonly names?: readonly NameLane[];
  readonly crash?: CrashStory | undefined;
  /** A sentence on processes that are waiting for each other now. */
  readonly deadlock?: string;
  readonly orphans: readonly string[];
  /** By pid: the registered name or the label of each node's first orphans. */
  readonly orphanNames?: Readonly<Record<string, string>> | undefined;
  /** What would follow if the focused process exited now; null if that row has no process, and until it has been tried. */
  readonly preview: ExitPreview | null;
  readonly focus: SupervisionFocus | null;
  readonly restart: Restart | null;
  readonly failover?: Failover | undefined;
  /** Present with the parameter `picture = application`, in an Elixir run without the platform. */
  readonly plain?: PlainApplication;
}

/** The latest crash. */
export interface CrashStory {
  readonly atUs: number;
  /** The event of the first exit. */
  readonly event: string;
  readonly isByUser: boolean;
  /** No action or console entry has followed it. */
  readonly isLatest: boolean;
  /** The first ones, in the order of their exits. */
  readonly exited: readonly ExitedRow[];
  /** The row of the process that had the first one started again. */
  readonly restarter: string | null;
  /** The pid of the process whose name was the last to get a holder again. */
  readonly lastNamed?: string | undefined;
  readonly cards: readonly CrashCard[];
  /** In a session, a sentence on the other crashes of the same console entry. Their rows are at the end of `exited`. */
  readonly others?: string;
  /** In a session, a sentence on the deadlock that these exits ended. */
  readonly deadlock?: string;
  /** Everything that stopped and why, and what came back. */
  readonly lines: readonly string[];
}

/** `rows` has its id only if it is back, or if its supervisor still lists it. `pid` is that of the process that exited. */
export interface ExitedRow
  extends Pick<SupervisionRow, "id" | "parent" | "label" | "kind" | "isPartition" | "isIncidental"> {
  readonly pid: string;
  readonly isBack: boolean;
  /** A new worker has taken its place in a pool, and has its row. */
  readonly isRefilled: boolean;
  /** It was no supervisor's child. `parent` does not tell, because it is also the node once the supervisor is gone. */
  readonly wasUnsupervised: boolean;
}

/** A link or monitor of the focused process. */
export interface Relation {
  readonly kind: "link" | "monitors" | "monitored_by";
  /** The other process; null if it is not listed. */
  readonly row: string | null;
  readonly label: string;
}

/** One exit and everything that followed from it. */
export interface Restart {
  readonly id: string;
  readonly atUs: number;
  readonly tookUs: number;
  /** In order; the first is the exit. */
  readonly steps: readonly RestartStep[];
}

/** Children that the distributed supervisor has started again, with no exit that a supervisor on their node saw. */
export interface Failover {
  /** The time of the last start. */
  readonly atUs: number;
  readonly moves: readonly Move[];
}

/** One child's new process, and the nodes of its old and new one. */
export interface Move {
  readonly child: string;
  readonly pid: string;
  readonly from: string;
  readonly to: string;
}

export interface RestartStep {
  /** A child has `exited` by itself, or was `stopped` by its supervisor. Only a supervisor `gave_up`. */
  readonly kind: "exited" | "stopped" | "start_failed" | "restarted" | "gave_up";
  readonly row: string;
  /** As OTP prints it. */
  readonly reason: string | null;
  /** Why it exited, in words, if another exit caused that. */
  readonly cause?: string;
  /** The restart intensity of the supervisor that restarted the child or gave up. */
  readonly budget: Omit<RestartBudget, "restartsUs"> | null;
}

/** What is known of a process of an Elixir program. */
export interface ProgramFacts {
  /** What it holds, such as "state: 1" or "table :lines, 1 row". */
  readonly summary?: string | undefined;
  /** The pid of the process that started it. */
  readonly spawner?: string | undefined;
  /** The pids of its newest links. A supervisor lists none. */
  readonly links?: readonly string[];
  /** It has started since the latest console entry. */
  readonly isNew?: boolean;
  /** It is the child of a Registry. */
  readonly isPartition?: boolean;
}

export interface SupervisionRow extends ProgramFacts {
  /** Row id: node id for a node row, node/path of child ids below. Stable across restarts. */
  readonly id: string;
  readonly parent: string | null;
  readonly depth: number;
  readonly kind: "node" | "supervisor" | "worker" | "agent";
  readonly label: string;
  readonly pid: string | null;
  /** A node that is paused and a process that is suspended stand still, and go on when they are resumed. */
  readonly state: "running" | "paused" | "suspended" | "restarting" | "stopped" | "down";
  readonly strategy: string | null;
  readonly restart: string | null;
  readonly shutdown: string | null;
  /** Its exit may shut its supervisor down; see that row's `autoShutdown`. */
  readonly significant: boolean;
  /** any_significant or all_significant; null where significant children do not matter. */
  readonly autoShutdown: string | null;
  /** The number of restarts by its current supervisor process, or all those of an agent. */
  readonly restarts: number;
  /** The number of known incarnations, including the current one and those started by earlier incarnations of its supervisor. */
  readonly lives: number;
  /** When a delayed restart is due. */
  readonly dueUs: number | null;
  readonly budget: RestartBudget | null;
  /** The length of its mailbox, if messages are piling up. */
  readonly backlog?: number;
  /** It belongs to the node itself, or is a short task of a supervised process. The picture draws it only where it matters. */
  readonly isIncidental?: boolean;
  /** It belongs to a user's service or application on the platform. */
  readonly isOwn?: true;
  /** A supervisor whose children are added at run time. */
  readonly isDynamic?: boolean;
  readonly childCount: number;
  /** Children that are not listed, because there are so many of one specification. */
  readonly hiddenCount: number;
  /** Those children with their descendants. Present only if they have any. */
  readonly hiddenTotal?: number;
}

/** Restart intensity of a supervisor: used of allowed within the period. */
export interface RestartBudget {
  readonly used: number;
  readonly max: number;
  readonly periodS: number;
  /** The restarts that count, oldest first. OTP compares whole seconds of its clock. */
  readonly restartsUs: readonly number[];
}

export type PreviewMark = "ends" | "stops" | "restarts" | "replaced" | "gives_up" | "gives_up_restarts";

export interface ExitPreview {
  readonly row: string;
  /** Why the user's exit reason is invalid. The preview then uses `killed`. */
  readonly problem: string | null;
  /** As OTP prints it. */
  readonly reason: string;
  readonly orderly: boolean;
  readonly explanation: string;
  /** The outcome in short, or why there is no forecast. */
  readonly summary: string;
  /** The same in two parts, with the name of the process. */
  readonly headline: readonly [stops: string, returns: string];
  /** When and for how long it was tried. */
  readonly basis: string | null;
  /** Everything that would stop and why, and what would come back. */
  readonly lines: readonly string[];
  readonly marks: Readonly<Record<string, PreviewMark>>;
  /** The row of the process that would have it started again. */
  readonly restarter?: string | null;
}

export interface SupervisionFocus {
  readonly row: string;
  /** What would follow if it ended now; null without a process. */
  readonly exit: ExitPreview | null;
  /** What it does, in one sentence. */
  readonly purpose?: string | undefined;
  readonly relations?: readonly Relation[];
  /** The latest incarnations, newest first. */
  readonly incarnations: readonly Incarnation[];
  /** The latest crash in which this row or a child of it exited; empty if the run keeps none. */
  readonly last: readonly StoryStep[];
  /** When this supervisor, or the one of this child, gave up or shut down automatically, newest first. */
  readonly giveUps: readonly GiveUp[];
}

export interface Incarnation {
  /** From 1. */
  readonly number: number;
  readonly pid: string;
  readonly bornUs: number;
  readonly diedUs: number | null;
  /** The exit reason as OTP prints it; null while the process lives, and if no process observed the exit. */
  readonly reason: string | null;
  readonly explanation: string | null;
  /** Its supervisor `stopped` it, or it went down with its `supervisor` or its `node`. */
  readonly ended: "itself" | "stopped" | "supervisor" | "node" | null;
  /** The event of its end, or of its start while it lives. */
  readonly event: string | null;
}

export interface StoryStep {
  readonly atUs: number;
  readonly text: string;
  readonly event: string | null;
}

export interface GiveUp {
  readonly atUs: number;
  readonly text: string;
  readonly event: string | null;
}
