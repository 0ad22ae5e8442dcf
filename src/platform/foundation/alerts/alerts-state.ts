/** The alert server's name and state, separate from its code. */

import type { Process } from "../../../engine/kernel/index.ts";
import { serverStateOf } from "../../../engine/otp/index.ts";
import type { AlertBook } from "./book.ts";
import type { AlertRule } from "./rule.ts";
import type { Watch } from "./watch.ts";

/** Module and local name of the server. */
export const ALERTS = "alerts";

export type AlertsPlan = {
  readonly rules: readonly AlertRule[];
  /** How often it looks. */
  readonly everyUs: number;
  /** Local name of the process that is called; null: alerts are only told. */
  readonly pager: string | null;
};

export type AlertsState = AlertsPlan & {
  readonly book: AlertBook;
  readonly watches: readonly Watch[];
  readonly lastUs: number;
};

/** Alerts as their server has them, read without asking. */
export function readAlerts(process: Process): AlertsState | undefined {
  const server = serverStateOf(process);
  return server?.module === ALERTS ? (server.state as unknown as AlertsState) : undefined;
}
