/**
 * `record` emits a domain event and updates the node's metrics. It has the signature of `ctx.emit` and replaces it.
 *
 * It never raises or blocks, even while the telemetry server is down.
 */

import type { Context, Term } from "../../../engine/kernel/index.ts";
import type { Catalogue, EventData, EventName } from "./catalogue.ts";
import { feedEvent } from "./metric-table.ts";

/** Emits a domain event and feeds the metrics it is a source of. */
export function record(ctx: Context, event: string, data: Term): void {
  ctx.emit(event, data);
  feedEvent(ctx, event, data);
}

/** `record` for the events of one module: the compiler knows the names and the fields. */
export type Recorder<C extends Catalogue> = <N extends EventName<C>>(
  ctx: Context,
  event: N,
  data: EventData<C[N]>,
) => void;

/** A `record` that only takes events of this catalogue: `const record = recorder(REGISTRY_EVENTS)`. */
export function recorder<C extends Catalogue>(_catalogue: C): Recorder<C> {
  return (ctx, event, data) => record(ctx, event, data as Term);
}
