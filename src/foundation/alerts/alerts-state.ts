/** The alert server's name and state, separate from its code. */

import type { Process } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import type { AlertBook } from "./book.ts";
import type { AlertRule } from "./rule.ts";
import type { Watch } from "./watch.ts";

/** Module and local name of the server. */
export const ALERTS = "alerts";

export type AlertsPlan = {
  readonly rules: readonly AlertRule[];
  /** The evaluation interval. */
  readonly everyUs: number;
  /** Local name of the process to notify. With null, alerts are only emitted as events. */
  readonly pager: string | null;
};

export type AlertsState = AlertsPlan & {
  readonly book: AlertBook;
  readonly watches: readonly Watch[];
  readonly lastUs: number;
};

/** Reads an alert server's state without sending it a message. */
export function readAlerts(process: Process): AlertsState | undefined {
  const server = serverStateOf(process);
  return server?.module === ALERTS ? (server.state as unknown as AlertsState) : undefined;
}
