/** Where an alert server reads its values, and where it keeps what must survive its restart. */

import type { Context } from "#beam/kernel/index.ts";
import { METRICS_TABLE, type Series, seriesHere } from "../telemetry/index.ts";
import type { AlertsState } from "./alerts-state.ts";
import { type Alert, LATELY_MAX } from "./book.ts";

export type KeptAlerts = Pick<AlertsState, "rules" | "book">;

export interface AlertsSource {
  /** How many resolved alerts are kept. */
  readonly historyMax: number;
  /** The current values. An open alert whose series is missing resolves. */
  series(ctx: Context, open: readonly Alert[]): readonly Series[];
  load(ctx: Context): KeptAlerts | undefined;
  /** Called after every change of the rules or the alerts. */
  keep(ctx: Context, kept: KeptAlerts): void;
  /** Called at every evaluation that changes nothing while an alert is open. */
  whileFiring?(ctx: Context, kept: KeptAlerts): void;
}

const KEPT_ROW = "alerts";

/** The node's metrics, with a row among them for the alerts. */
export const metricsSource: AlertsSource = {
  historyMax: LATELY_MAX,
  series: seriesHere,
  load: (ctx) =>
    ctx.tableExists(METRICS_TABLE)
      ? (ctx.tableGet(METRICS_TABLE, KEPT_ROW) as KeptAlerts | undefined)
      : undefined,
  keep(ctx, kept) {
    if (ctx.tableExists(METRICS_TABLE)) ctx.tablePut(METRICS_TABLE, KEPT_ROW, kept);
  },
};
