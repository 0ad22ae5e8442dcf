/** Follows the trace back from an event to an input or a notable domain event. A timer ends the search. */

import { EVENT_KIND, type EventId, INPUT_NODE, type TraceRecord } from "../../engine/kernel/index.ts";
import type { DomainEvent } from "../../engine/world/domain-log.ts";
import { isNotable } from "../narration/narrate.ts";
import { type ReadRecord, readWithCause } from "../narration/why.ts";
import type { Cause, Past } from "./past.ts";

/** A longer chain is a process that keeps itself busy. */
const RECORDS_MAX = 60;

export function causeInTrace(from: EventId, past: Past, read: ReadRecord): Cause {
  let effect = readWithCause(from, read);
  for (let count = 0; effect !== undefined && count < RECORDS_MAX; count++) {
    const { cause, kind } = effect;
    if (kind === EVENT_KIND.timer_fired || kind === EVENT_KIND.timed_out) return "timer";
    if (cause === undefined) return "start";
    if (cause.node === INPUT_NODE) return cause.seq === 0 ? "start" : cause.seq;
    const handler = readWithCause(cause, read);
    const emitted = handler && emittedIn(handler, count === 0 ? effect : undefined, past, read);
    if (emitted !== undefined) return emitted;
    effect = handler;
  }
  return effect === undefined ? "forgotten" : "timer";
}

/** The last notable event that a handler emitted. Where that is the handler of the event in question, others of its name are its peers, not its causes. */
function emittedIn(
  handler: TraceRecord,
  own: TraceRecord | undefined,
  { events, run }: Past,
  read: ReadRecord,
): DomainEvent | undefined {
  const ownName = own?.kind === EVENT_KIND.emitted ? (own.payload as readonly unknown[])[0] : undefined;
  return events.findLast(
    (event) =>
      event.atUs === handler.timeUs &&
      event.node === handler.node &&
      event.seq > handler.seq &&
      event.name !== ownName &&
      (event.name === "otp.child_terminated" || isNotable(event, run.world.scenario.messages)) &&
      read(event)?.cause?.seq === handler.seq,
  );
}
