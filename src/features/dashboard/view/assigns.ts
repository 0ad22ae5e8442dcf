/** The assigns of the platform's pages. Accuracies are from 0 to 1, except in charts, where they are percent. */

import type { ClusterPictureData, PictureRequests } from "../../../analysis/cluster/picture-data.ts";
import type { Change } from "../../../analysis/incident/incident.ts";
import type { AgentsAdditions, TeamData } from "../../../host/assigns/agents.ts";
import type { OverviewAdditions } from "../../../host/assigns/overview.ts";
import type {
  AgentReading,
  AlertRecord,
  Census,
  ClusterStatus,
  ConfigReading,
  EventTotals,
  ObjectiveRow,
  PredictionsReading,
  ProposalReading,
  ServiceRow,
  VoteReading,
} from "../../../platform/cluster/index.ts";
import type { QuorumStatus } from "../../../platform/foundation/consensus/index.ts";
import type { ErrorReading } from "../../../platform/foundation/errors/index.ts";
import type { ProposalHealth } from "../../../platform/mabeam/coordination/index.ts";
import type { Metric } from "../../../platform/mabeam/learning/index.ts";
import type { Challenge } from "./challenge/rules.ts";
import type { Verb } from "./lifecycle.ts";
import type { Offers } from "./offers.ts";
import type { OverviewChart } from "./overview-chart.ts";
import type { MetricRow, PrometheusData } from "./prometheus-assigns.ts";
import type { SearchReading } from "./search-view.ts";
import type { TuningData } from "./tuning-data.ts";
import type { VariableTrack } from "./variable-track.ts";

type Values = readonly (number | null)[];

/** `data` is null in a scenario that does not run the platform. */
export interface PageAssigns<Data> {
  readonly data: Data | null;
}

export interface OverviewAssigns extends PageAssigns<OverviewData>, OverviewAdditions {
  /** Added by a feature that serves requests. */
  readonly requests?: PictureRequests;
  /** Only for the figure of the search. */
  readonly tuning: SearchReading | null;
}

export interface OverviewData {
  /** Null unless the run is about a user's service. */
  readonly service: { readonly isTuned: boolean; readonly warnings: readonly string[] } | null;
  /** Null where the run does not offer "Tune it yourself". */
  readonly challenge: Challenge | null;
  readonly figures: Figures;
  /** The values of the trial during which clients are harmed, or just were. */
  readonly harmfulTrial?: readonly Change[];
  readonly chart: OverviewChart;
  /** Null until the variables are declared. */
  readonly variable: VariableTrack | null;
  /** Null while all flags of the roadmap are on. */
  readonly debt: { readonly stage: number; readonly flagsOff: number } | null;
  readonly picture: ClusterPictureData;
  readonly offers: Offers;
  /** Null in edition 1. */
  readonly loop: TuningData | null;
  readonly predictions: Predictions | null;
}

/** The counts are of service instances. */
export interface HealthFigure extends Pick<ClusterStatus, "word" | "cause" | "causeKind"> {
  readonly healthy: number;
  readonly total: number;
}

export interface Figures {
  readonly metric: Metric;
  readonly health: HealthFigure;
  readonly accuracy: number | null;
  readonly baseline: number | null;
  readonly running: number;
  readonly agents: number;
  /** Agents that should be running and are not. */
  readonly failed: number;
  readonly restarts: number;
  /** Stale copies of agents. */
  readonly stale: number;
  /** Null while no Raft server is running. */
  readonly quorum: QuorumStatus | null;
}

/** From the run's samples, one per virtual second. */
export interface History {
  /** R² is charted from 0 to 1. */
  readonly metric: Metric;
  readonly timeS: readonly number[];
  readonly lines: Readonly<Record<string, Values>>;
  readonly baselines: Readonly<Record<string, Values>>;
  readonly band: { readonly label: string; readonly low: Values; readonly high: Values };
  /** Accepted changes of variables. */
  readonly markers: readonly { readonly atS: number; readonly label: string }[];
}

export interface StoredEventRow {
  readonly id: string;
  readonly atUs: number;
  readonly node: string;
  readonly type: string;
  readonly correlation: string;
  /** The correlation id in words: "Proposal 3", or an agent's name. */
  readonly belongsTo: string;
  readonly text: string;
}

export interface Predictions extends Pick<PredictionsReading, "agent" | "target" | "classes"> {
  /** `pixels` has one hexadecimal digit of ink for each of the 8 × 8 pixels. */
  readonly samples: readonly {
    readonly pixels: string;
    readonly label: number;
    readonly predicted: number;
  }[];
  /** `confusion[label][predicted]`. */
  readonly confusion: readonly (readonly number[])[];
}

export interface AgentsData {
  /** False beside a user's service, where the agents' own model is of no interest. */
  readonly showsModel: boolean;
  readonly metric: Metric;
  readonly team: TeamData;
  /** Null beside a user's service. */
  readonly curve: LearningCurve | null;
  /** What the agents have exchanged in the last seconds, or else null. `sent` and `received` are noun phrases. */
  readonly sharing:
    | { readonly kind: "averaging" | "sending" }
    | {
        readonly kind: "server";
        readonly server: string;
        readonly sent: string | null;
        readonly received: string | null;
      }
    | null;
  /** The newest that was put to the vote. `by` is an agent's name or "user", and `change` is like "a batch size of 8". */
  readonly proposal: (Pick<ProposalReading, "by" | "state"> & { readonly change: string }) | null;
  readonly isTuning: boolean;
  readonly offers: Offers;
  /** The nodes that can take an agent: not down, paused or cut off. */
  readonly nodesUp: readonly string[];
  readonly detail: AgentDetail | null;
}

/** The agents' mean validation score and its range, from 0 to 1. */
export interface LearningCurve {
  readonly spanS: readonly [from: number, to: number];
  readonly points: readonly (readonly [atS: number, mean: number, low: number, high: number])[];
  /** When the data changed. */
  readonly changesS: readonly number[];
}

export interface StepSentence {
  readonly kind: "training" | "exchange" | "event";
  readonly text: string;
  /** Null for routine work of the last seconds. */
  readonly atUs: number | null;
}

export interface AgentDetail {
  readonly agent: AgentReading;
  readonly steps: readonly StepSentence[];
  /** The lifecycle requests that its status allows. */
  readonly verbs: readonly Verb[];
  readonly votes: readonly AgentVote[];
  readonly predictions: Predictions | null;
}

export interface AgentVote extends Pick<ProposalReading, "id" | "state"> {
  /** `batch_size = 128`. */
  readonly change: string;
  readonly vote: VoteReading;
}

export interface ServicesData {
  readonly health: HealthFigure;
  readonly nodes: ClusterStatus["nodes"];
  readonly services: readonly ServiceRow[];
  /** Checked too, and among `services` only while they are silent. */
  readonly otherServers: readonly string[];
  /** Trial turns that were taken without the process registry. */
  readonly fallbackTurns: number;
  /** Services that answer nothing, whether or not a health check has noticed. */
  readonly hung: readonly { readonly pid: string; readonly canResume: boolean }[];
  /** The firing ones, then the recently resolved ones; newest first. */
  readonly alerts: readonly AlertRecord[];
  readonly config: ConfigReading;
  readonly fallback: Fallback;
  readonly census: Census;
  readonly proposals: readonly ProposalHealth[];
}

/** Agents by where their last read of the settings was answered from, and the writes that wait for a config server. `behind`: live, but without the newest change. */
export type Fallback = Readonly<Record<"live" | "behind" | "cache" | "expired" | "waiting", number>>;

export interface AlertsData {
  readonly objectives: readonly ObjectiveRow[];
  /** Without those of the objectives. */
  readonly rules: readonly { readonly id: string; readonly title: string }[];
  /** Newest first. */
  readonly history: readonly AlertRecord[];
  /** What rules can select at this moment. */
  readonly metrics: readonly MetricRow[];
  /** Null without imported rules. */
  readonly prometheus: PrometheusData | null;
}

export interface StoreData {
  readonly totals: EventTotals;
  /** The id that is followed, or the empty string. */
  readonly correlation: string;
  readonly isProposal: boolean;
  /** Newest first; oldest first while an id is followed. */
  readonly rows: readonly StoredEventRow[];
}

export type ErrorRow = Pick<ErrorReading, "id" | "atUs" | "node" | "code" | "type" | "severity" | "message">;

declare module "../../../host/assigns/events.ts" {
  interface EventsAssigns {
    readonly store?: StoreData | null;
    readonly errors?: readonly ErrorRow[] | null;
  }
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly overview: OverviewAssigns;
    readonly agents: PageAssigns<AgentsData> & AgentsAdditions;
    readonly services: PageAssigns<ServicesData>;
    readonly alerts: PageAssigns<AlertsData>;
  }
}
