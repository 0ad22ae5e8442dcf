/**
 * The assigns of every live view: all the data that a page draws. The worker renders them from the world, only their diff is sent
 * to the main thread, and React holds no other knowledge of the domain.
 *
 * Conventions
 * - Times are virtual microseconds (`…Us`) as integers; ages and rates carry their unit in the name.
 * - Entities are records keyed by their id, with a separate `order` where order matters: that keeps diffs small.
 * - Ids as text: node "n1", process "<n1.17>", link "n1-n2" (smaller node first), event "n1#2041" (node, sequence).
 * - A missing fact is `null`, never an empty string or a zero that looks like a measurement.
 */

import type { SearchSpace } from "#analysis/experiments/search-types.ts";
import type { Factor } from "#analysis/experiments/sweep.ts";
import type { Fault } from "#analysis/faults/fault.ts";
import type { Incident } from "#analysis/incident/incident.ts";
import type { RunFacts } from "#analysis/run/run-facts.ts";
import type { Result } from "#beam/base/index.ts";
import type { Action } from "#beam/world/input.ts";
import type { OutcomeTone } from "#beam/world/messages.ts";
import type { ParameterSpec, Parameters } from "#beam/world/scenario.ts";
import type { FeatureSummary } from "#mabeam/platform/index.ts";
import type { TableBaselines } from "#ml/scoring/index.ts";
import type { InputFacts } from "../input-facts.ts";
import type { ConsoleAssigns } from "./console.ts";
import type { DiagnosisAssigns } from "./diagnosis.ts";
import type { DistributionAssigns } from "./distribution.ts";
import type { EventsAssigns } from "./events.ts";
import type { ClusterFacts, RequestFacts } from "./incident.ts";
import type { InspectorAssigns } from "./inspector.ts";
import type { LabAssigns } from "./lab.ts";
import type { TelemetryAssigns } from "./platform.ts";
import type { OwnershipAssigns } from "./registry.ts";
import type { ExchangesAssigns, SequenceAssigns } from "./sequence.ts";
import type { SupervisionAssigns } from "./supervision.ts";
import type { TimelineAssigns } from "./timeline.ts";

export type { EventRow, EventsAssigns, Level, WhyAssigns, WhyFold, WhyStep } from "./events.ts";
export type { InspectorAction, InspectorAssigns, InspectorSection } from "./inspector.ts";
export type {
  MetricCard,
  MetricSeries,
  Subsystem,
  TelemetryAssigns,
} from "./platform.ts";
export type {
  ExitPreview,
  Incarnation,
  PreviewMark,
  RestartBudget,
  StoryStep,
  SupervisionAssigns,
  SupervisionFocus,
  SupervisionRow,
} from "./supervision.ts";
export {} from "./supervision.ts";
export type {
  BranchAssigns,
  EventDensity,
  MarkKind,
  RecordingFacts,
  TimelineAssigns,
  TimelineMark,
} from "./timeline.ts";

export type ViewName = keyof AssignsByView;

export type NodeStatus = "up" | "paused" | "down";
export type ProcessStatus = "waiting" | "ready" | "running" | "blocked" | "suspended";
export type ConsensusRole = "leader" | "candidate" | "follower" | "unknown";

/** Always mounted: playback controls, narration, invariant status, the suggested action and its outcome. */
export interface RunAssigns extends InputFacts {
  readonly scenario: string;
  readonly scenarioTitle: string;
  /** What this scenario is and what to try. */
  readonly headline: string;
  /** What the scenario's entry of the gallery answers. */
  readonly question?: string;
  /** Of a user's code: the compiler's warnings, and what was left out. */
  readonly loadNotes?: readonly string[];
  readonly missingPackages?: readonly string[];
  /** Whether the scenario trains a model that can be exported. */
  readonly trainsModel?: boolean;
  /** Present in a run on a user's table. */
  readonly baselines?: TableBaselines;
  /** Its platform features; absent unless it is built on the platform. */
  readonly features?: readonly ActiveFeature[];
  readonly parameterSpecs: readonly ParameterSpec[];
  /** The value of every parameter, defaults included. */
  readonly parameters: Parameters;
  readonly seed: number;
  /** Seeded bugs that are switched on in the code that runs. */
  readonly defects: readonly string[];
  readonly nowUs: number;
  readonly playing: boolean;
  readonly speed: number;
  /** A lower speed that holds for now instead of `speed`. Links do not keep it. */
  readonly slowMotion?: number;
  /** Present while a playing run has lately failed to keep its speed. */
  readonly isLagging?: true;
  /** The speed that a lagging run has reached in the last second, if that is clearly too low. */
  readonly reachedSpeed?: number;
  readonly untilUs: number | null;
  /** Percent done while a replay or seek runs; null otherwise. */
  readonly seekPercent: number | null;
  /** The moment that a run opened with `showsOnlyProgress` is on its way to. Meanwhile only `run` and `timeline` have assigns. */
  readonly openingAtUs?: number;
  /** The `id` of the newest seek that had one. It tells the frames that follow that seek from those that were under way. */
  readonly seekId?: number;
  readonly events: number;
  readonly eventsPerSecond: number;
  readonly processes: number;
  /**
   * Hash of the whole state at `hashAtUs`: the last pause, or with `hash_seconds` the last whole second. After a seek into
   * the past it comes one frame later.
   */
  readonly hash: string;
  readonly hashAtUs: number;
  readonly leader: string | null;
  readonly term: number;
  readonly narration: readonly NarrationLine[];
  readonly invariants: Readonly<Record<string, InvariantLight>>;
  readonly inputs: readonly { readonly id: string; readonly atUs: number; readonly text: string }[];
  /** The newest and all that stand, oldest first; absent while there is none. */
  readonly faults?: readonly Fault[];
  /** The action that the front page suggests, and its target; null if none applies. */
  readonly invitation: Invitation | null;
  /** What happened after the last intervention, in one sentence with the measured time. */
  readonly outcome: Outcome | null;
  /** Present on the platform. */
  readonly cluster?: ClusterFacts | undefined;
  /** On the platform: what the three cards tell. Null until something has happened. */
  readonly incident?: Incident | null;
  /** Present once a feature serves clients outside the cluster. */
  readonly requests?: RequestFacts | undefined;
}

/** What a chart draws of a fault. */
export type FaultSpan = Pick<Fault, "label" | "fromUs" | "toUs">;

export interface ActiveFeature extends FeatureSummary {
  /** Part of the scenario itself, so it cannot be switched off. */
  readonly isFixed: boolean;
  /** Present if a user's own agents replace the learning ones. */
  readonly ownTeam?: true;
  /** Present in a user's feature if the run is about the user's service or application. */
  readonly isSystem?: true;
  /** Of these two kinds of feature: whether it declares variables, and services. */
  readonly hasVariables?: boolean;
  readonly hasServices?: boolean;
  /** Present if that team runs beside a service. The run then has the Overview too. */
  readonly isBesideService?: true;
  /** Present in a user's feature, which may have the id of a built-in one. */
  readonly isOwn?: true;
}

/** One sentence of the narration, at the level of expertise that the view's `level` parameter selects. */
export interface NarrationLine {
  readonly id: string;
  readonly atUs: number;
  readonly text: string;
  readonly importance: 1 | 2 | 3;
  readonly event: string | null;
}

export interface InvariantLight {
  readonly title: string;
  /** Present if it checks a user's code. */
  readonly isOwn?: true;
  readonly checked: number;
  /** Present while the run has given it nothing to compare. */
  readonly applicable?: false;
  /** Why an invariant of the user's has compared nothing so far. */
  readonly whyIdle?: string;
  /** What it has seen that fails no run, such as crashes that no fault caused. */
  readonly warning?: string;
  readonly violation: {
    readonly atUs: number;
    readonly text: string;
    readonly event: string | null;
    readonly missingChildren?: readonly string[];
  } | null;
  /** A violation that the run's configuration is meant to show; `violation` is then null. */
  readonly expectedFailure?: NonNullable<InvariantLight["violation"]>;
}

export interface Invitation {
  readonly target: string;
  readonly label: string;
  /** Complete as the scenario made it; the page hands it back unchanged. */
  readonly action: Action;
  /** The period in which it shows its point. The page goes ahead or back to that period. */
  readonly within?: { readonly fromUs: number; readonly untilUs: number };
}

export interface Outcome {
  readonly id: string;
  readonly atUs: number;
  readonly text: string;
  /** True while the system is still reacting: the sentence is not final. */
  readonly pending: boolean;
  readonly tone: OutcomeTone;
  /** The system declined the input. */
  readonly isRefusal?: boolean;
}

/** Stage: nodes on a ring, their processes, links, messages in flight. */
export interface StageAssigns {
  readonly order: readonly string[];
  readonly nodes: Readonly<Record<string, StageNode>>;
  readonly links: Readonly<Record<string, StageLink>>;
  /** Whether the nodes keep a replicated log: without one, roles, terms and commit indices mean nothing. */
  readonly hasConsensus: boolean;
  /**
   * Messages between nodes that left within the last `trailUs` or are still under way, `FLIGHT_STRIDE` doubles each:
   * id, from node index, to node index, sentAtUs, arriveAtUs, class (FLIGHT_CLASS), fate (0 arrives, 1 lost).
   */
  readonly flights: Float64Array;
  readonly trailUs: number;
  readonly nowUs: number;
}

export const FLIGHT_STRIDE = 7;
/** Message classes drawn differently. */
export const FLIGHT_CLASS = { heartbeat: 0, append: 1, vote: 2, reply: 3, work: 4, control: 5 } as const;

export interface StageNode {
  readonly id: string;
  /** What pictures and pickers call it; absent: its id. */
  readonly label?: string;
  readonly status: NodeStatus;
  /** The role and term in the scenario's main election: Raft's, or that of a separate election service. */
  readonly role: ConsensusRole;
  readonly term: number;
  readonly leadsLog: boolean;
  /** It won the Raft election before the latest one, which another node won. */
  readonly isOldLeader?: boolean;
  readonly commitIndex: number;
  readonly logLength: number;
  /** Election deadline as a share of the timeout already used up, 0..1; null for a leader or a node that is down. */
  readonly electionShare: number | null;
  readonly processes: readonly StageProcess[];
  readonly processCount: number;
  readonly mailboxTotal: number;
  /** Groups of nodes that can reach each other have equal numbers; differing numbers mean a partition. */
  readonly island: number;
  /** It stands for the world outside the cluster, and belongs to no island. */
  readonly isOutside?: boolean;
}

export interface StageProcess {
  readonly pid: string;
  readonly label: string;
  readonly kind: "supervisor" | "worker" | "agent" | "table";
  readonly status: ProcessStatus;
  readonly mailbox: number;
  readonly restarts: number;
  /** Pid of its supervisor; null for the root, the first process and for processes nobody supervises. */
  readonly supervisor: string | null;
}

export interface StageLink {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly cut: boolean;
  readonly latencyMs: number;
  readonly lossPercent: number;
}

/**
 * Processes: a window of a sorted and filtered table; parameters `sort`, `descending`, `filter`, `from`, `count`, and
 * `follow` (a pid whose place in the table is wanted).
 */
export interface ProcessesAssigns {
  readonly hasRegistry?: boolean;
  /** Only the processes in a process registry are listed, under their names there. */
  readonly registered?: boolean;
  readonly total: number;
  readonly matching: number;
  readonly from: number;
  readonly sort: ProcessColumn;
  readonly descending: boolean;
  /** The filter these rows match, in lower case. */
  readonly filter: string;
  /** Where the followed process is now; null when nobody is followed or it does not match. */
  readonly followed: { readonly pid: string; readonly index: number } | null;
  readonly rows: readonly ProcessRow[];
}

export type ProcessColumn =
  | "pid"
  | "label"
  | "node"
  | "status"
  | "mailbox"
  | "oldestAgeMs"
  | "handled"
  | "busyPercent"
  | "ageUs"
  | "retained"
  | "restarts";

export interface ProcessRow {
  readonly pid: string;
  readonly label: string;
  readonly node: string;
  readonly kind: "supervisor" | "worker" | "agent";
  readonly status: ProcessStatus;
  readonly mailbox: number;
  readonly oldestAgeMs: number | null;
  readonly handled: number;
  readonly busyPercent: number;
  readonly ageUs: number;
  /** Messages, links, monitors, aliases and buffered replies. */
  readonly retained: number;
  readonly restarts: number;
}

/** A scenario folder adds its own views by declaration merging. */
export interface AssignsByView {
  readonly run: RunAssigns;
  readonly timeline: TimelineAssigns;
  readonly stage: StageAssigns;
  readonly supervision: SupervisionAssigns;
  readonly processes: ProcessesAssigns;
  readonly telemetry: TelemetryAssigns;
  readonly output: {
    readonly text: string;
    /** If a user's team runs beside a service: the service's first results at the last whole second. */
    readonly serviceResults: readonly { readonly title: string; readonly text: string }[];
  };
  readonly facts: RunFacts;
  readonly advice: { readonly space: Result<SearchSpace> };
  readonly sweep: { readonly factors: readonly Factor[] };
  readonly events: EventsAssigns;
  readonly sequence: SequenceAssigns;
  readonly lab: LabAssigns;
  readonly distribution: DistributionAssigns;
  readonly ownership: OwnershipAssigns;
  readonly diagnosis: DiagnosisAssigns;
  readonly inspector: InspectorAssigns;
  readonly console: ConsoleAssigns;
  readonly exchanges: ExchangesAssigns;
}
