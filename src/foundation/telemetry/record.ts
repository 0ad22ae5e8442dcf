/**
 * `record` emits a domain event and updates the node's metrics. It has the signature of `emit` and replaces it.
 *
 * It never raises or blocks, even while the telemetry server is down.
 */

import type { Emit } from "#beam/kernel/index.ts";
import { feedEvent } from "./metric-table.ts";

/** Emits a domain event and feeds the metrics it is a source of. */
export const record: Emit = (ctx, event, data) => {
  ctx.emit(event, data);
  feedEvent(ctx, event, data);
};

/** Feeds the metrics without emitting, for a declared event that is too frequent for the trace. */
export const recordMetrics: Emit = feedEvent;
