/** How agents and the agent manager write to the event store, and which correlation id an event gets. */

import type { Context, Term } from "#beam/kernel/index.ts";
import { traceBegin } from "#foundation/call-trace/index.ts";
import { createEvent, type EventBuffer, holdEvent, offerEvent } from "#foundation/event-store/index.ts";
import { isFlagOff } from "#foundation/feature-flags/index.ts";
import { CALL_BUGS } from "../calls/bugs.ts";
import { recordHotCall } from "../calls/hot-call.ts";

/** Events that wait in their source while the store is down; the oldest are dropped beyond that. */
export const EVENT_BUFFER_CAPACITY = 64;

export interface Publication {
  readonly type: string;
  readonly source: string;
  readonly data: Term;
  /** Everything about a proposal has its id as correlation id, and the event that opened it as parent. */
  readonly proposal?: string | null | undefined;
  /** For other events that belong together. Without either, the event's own id is its correlation id. */
  readonly correlation?: string;
}

/** Seeded bug: agents publish nothing about proposals, so their votes and updates are missing from the store. */
const DROPS_PROPOSAL_EVENTS = "agents_drop_proposal_events";

export const PROPOSAL_OPENED = "variables.proposal_opened";

export function publish(
  ctx: Context,
  buffer: EventBuffer,
  publication: Publication,
  offer = offerEvent,
): EventBuffer {
  const { type } = publication;
  const proposal = isFlagOff(ctx, "coordination_tracing") ? null : publication.proposal;
  const event = createEvent(ctx, publication);
  const correlation = proposal ?? publication.correlation ?? event.id;
  if (proposal == null) return offer(ctx, buffer, { ...event, correlation });
  // Derived from the proposal, so that agents on other nodes can name it without having seen it.
  const opening = `${proposal}/opened`;
  const link = type === PROPOSAL_OPENED ? { id: opening } : { parent: opening };
  return offer(ctx, buffer, { ...event, correlation, ...link });
}

interface Publisher {
  readonly spec: { readonly id: string };
  readonly incarnation: number;
  readonly events: EventBuffer;
}

/** An agent's event. Those without a `proposal` field are correlated by the agent's incarnation. */
export function publishAsAgent<S extends Publisher>(
  ctx: Context,
  state: S,
  type: string,
  data: { readonly [field: string]: Term },
): S {
  const { id: source } = state.spec;
  const proposal = data["proposal"] as string | null | undefined;
  if (proposal != null && ctx.hasDefect(DROPS_PROPOSAL_EVENTS)) return state;
  const correlation = `${source}#${state.incarnation}`;
  // Held events are stored by blocking calls when the handler is over.
  const isHeld = isFlagOff(ctx, "cast_events");
  if (!isHeld) recordHotCall(ctx, "cast_events", false, 0);
  const publication = { type, source, data, proposal, correlation };
  const events = publish(ctx, state.events, publication, (_ctx, buffer, event) => {
    traceBegin(ctx, "cast_events", event.id);
    if (ctx.hasDefect(CALL_BUGS.dropsEvents)) return buffer;
    return (isHeld ? holdEvent : offerEvent)(ctx, buffer, event);
  });
  return events === state.events ? state : { ...state, events };
}
