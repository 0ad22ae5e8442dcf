/** Emitting and reading agents' events from Elixir. */

import { whyBadEventName } from "#analysis/narration/event-names.ts";
import type { Context, Term } from "#beam/kernel/index.ts";
import { CONSOLE_EVENT } from "#beam/world/console.ts";
import * as store from "#foundation/event-store/index.ts";
import { keepOnNode, keptOnNode } from "#foundation/service/index.ts";
import type { Functions } from "../natives/native-module.ts";
import { inspected } from "../runtime/execution.ts";
import { stringOf } from "../terms/binaries.ts";
import { isRecord, type RecordMap } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import { fromPlain, toPlain } from "../terms/plain-data.ts";
import { failure, nameOf, type Operation, onPlatform } from "./native.ts";

const BUFFER = "elixir/event_buffer";
const EVENTS_BUFFERED = 256;

/** Its `data` is for the pages, and cannot tell an atom from a string. */
type EventFromElixir = store.StoredEvent & { readonly term?: Term };

function bufferOf(ctx: Context): store.EventBuffer {
  return (
    (keptOnNode(ctx, BUFFER) as store.EventBuffer | undefined) ?? store.createEventBuffer(EVENTS_BUFFERED)
  );
}

function emit(agent: Term, name: Term, term: Term): Operation {
  const [source, type, plain] = [nameOf(agent), nameOf(name), toPlain(term, inspected)];
  const data = isRecord(plain) ? (plain as RecordMap) : { value: plain };
  return (ctx) => {
    const misnamed = whyBadEventName(type);
    if (misnamed !== undefined) return failure("invalid_event", misnamed);
    if (type === CONSOLE_EVENT || type.startsWith("elixir."))
      return failure("invalid_event", `"${type}" is an event of the simulator; choose another name`);
    const event = { ...store.createEvent(ctx, { type, source, data }), term };
    const problem = plain === undefined ? "too_large" : store.problemWithEvent(event);
    if (problem === "invalid_event") return failure(problem, "the agent's name is empty");
    if (problem !== undefined)
      return failure(
        problem,
        `the data of ${type} exceeds ${store.DATA_WEIGHT_MAX} values and characters, or is nested too deeply`,
      );
    ctx.emit(type, { source, ...data });
    const before = bufferOf(ctx);
    const after = store.offerEvent(ctx, before, event);
    if (after !== before) keepOnNode(ctx, BUFFER, after);
    // A node without the Foundation has no place for the buffer either.
    if (bufferOf(ctx).waiting.length < after.waiting.length)
      return failure("unavailable", `${ctx.nodeName} has no event store`);
    return before.waiting.length === 0 && after.waiting.length > 0 ? "first_buffered" : "ok";
  };
}

const atomOrString = (text: string): Term => (/^[a-z]\w*$/.test(text) ? text : stringOf(text));

function eventMap({ type, source, atUs, data, term }: EventFromElixir): Term {
  return {
    type,
    agent: source,
    time_ms: Math.floor(atUs / 1_000),
    data: term ?? fromPlain(data, atomOrString),
  };
}

export const EVENT_FUNCTIONS: Functions = {
  "emit/3": onPlatform(emit),
  /** True when nothing waits any more. */
  "store_buffered/0": onPlatform(() => (ctx) => {
    const buffer = store.syncEvents(ctx, bufferOf(ctx));
    keepOnNode(ctx, BUFFER, buffer);
    return buffer.waiting.length === 0;
  }),
  "events_of/1": onPlatform((agent) => {
    const source = nameOf(agent);
    return (ctx) => {
      const page = store.queryEvents(ctx, { source, order: "descending" });
      if (!page.ok) return failure(page.error, `${ctx.nodeName} has no event store now`);
      return ["ok", listOf(page.value.events.toReversed().map(eventMap))];
    };
  }),
};
