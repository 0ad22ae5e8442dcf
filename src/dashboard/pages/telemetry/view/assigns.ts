/** The assigns of the Services and Alerts tabs. */

import type { ProposalHealth } from "#mabeam/coordination/index.ts";
import type {
  AlertRecord,
  Census,
  ClusterStatus,
  ConfigReading,
  ObjectiveRow,
  ServiceRow,
} from "#mabeam/platform/index.ts";
import type { HealthFigure, PageAssigns } from "../../shared/view/assigns.ts";
import type { MetricRow, PrometheusData } from "./prometheus-assigns.ts";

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
  /** False while no node runs, and so none evaluates the rules. */
  readonly isEvaluated: boolean;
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

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly services: PageAssigns<ServicesData>;
    readonly alerts: PageAssigns<AlertsData>;
  }
}
