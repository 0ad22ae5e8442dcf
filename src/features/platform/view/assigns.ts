/** The assigns of the platform's pages. Accuracies and health are from 0 to 1, except in charts, where they are percent. */

import type { StageAssigns } from "../../../host/assigns/views.ts";
import type { AgentReading } from "../readings/agents.ts";
import type { ProposalReading, VariableReading } from "../readings/proposals.ts";

type Values = readonly (number | null)[];

/** `data` is null in a scenario that does not run the platform. */
export interface PageAssigns<Data> {
  readonly data: Data | null;
}

export interface OverviewAssigns extends PageAssigns<OverviewData> {
  /** Nodes, links and messages in flight. Unlike `data`, it changes with every frame. */
  readonly stage: StageAssigns;
}

export interface OverviewData {
  readonly figures: Figures;
  readonly history: History;
  /** By node name. */
  readonly nodes: Readonly<Record<string, ClusterNode>>;
  /** Those that the agents optimise. */
  readonly variables: readonly VariableReading[];
  readonly proposal: ProposalReading | null;
  /** Newest first. */
  readonly events: readonly StoredEventRow[];
  readonly predictions: Predictions | null;
}

export interface Figures {
  /** Null until the first health report. */
  readonly health: number | null;
  readonly alertsFiring: number;
  readonly accuracy: number | null;
  readonly baseline: number | null;
  readonly running: number;
  readonly agents: number;
  /** Agents that should be running and are not. */
  readonly failed: number;
  readonly restarts: number;
  readonly decisionP99Us: number | null;
  readonly proposals: number;
  readonly eventsStored: number;
}

/** From the run's samples, one per virtual second. */
export interface History {
  readonly timeS: readonly number[];
  readonly lines: Readonly<Record<string, Values>>;
  readonly baselines: Readonly<Record<string, Values>>;
  readonly band: { readonly label: string; readonly low: Values; readonly high: Values };
  /** Accepted changes of variables. */
  readonly markers: readonly { readonly atS: number; readonly label: string }[];
  readonly trends: Readonly<Record<"accuracy" | "running" | "decisionUs" | "eventsPerSecond", Values>>;
}

export interface ClusterNode {
  /** Null without a current health report. */
  readonly services: { readonly healthy: number; readonly total: number } | null;
  readonly agents: readonly AgentFigure[];
}

export interface AgentFigure extends Pick<AgentReading, "agent" | "pid" | "status"> {
  /** Whole percent. */
  readonly accuracy: number | null;
  /** On the proposal that the page shows, while that is recent. */
  readonly vote: "evaluating" | "accept" | "reject" | "abstain" | null;
}

export interface StoredEventRow {
  readonly id: string;
  readonly atUs: number;
  readonly node: string;
  readonly type: string;
  readonly correlation: string;
  readonly text: string;
}

export interface Predictions {
  readonly agent: string;
  /** `pixels` has one hexadecimal digit of ink for each of the 8 × 8 pixels. */
  readonly samples: readonly {
    readonly pixels: string;
    readonly label: number;
    readonly predicted: number;
  }[];
  /** `confusion[label][predicted]`. */
  readonly confusion: readonly (readonly number[])[];
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly overview: OverviewAssigns;
  }
}
