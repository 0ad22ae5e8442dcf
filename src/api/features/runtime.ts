/** What runs beside users' processes on every node: a buffer for their events, and the code of background work. */

import {
  type Blocking,
  type Context,
  isBlocking,
  type Mfa,
  type Module,
  type Pid,
  type Term,
} from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import {
  createEventBuffer,
  type EventBuffer,
  offerEvent,
  type StoreEvent,
  syncEvents,
} from "#foundation/event-store/index.ts";
import { type PlatformFeature, restoreOwnParameters } from "#mabeam/platform/index.ts";
import { serverChild } from "../supervisors.ts";
import { agentProposalsModule } from "./agent-proposals.ts";
import { RUN_PARAMETERS } from "./values.ts";

export const EVENT_BUFFER = "event_buffer";
export const BACKGROUND = "background_work";

const EVENTS_BUFFERED = 256;
const RETRY_US = 250_000;

type State = { readonly buffer: EventBuffer; readonly isRetrying: boolean };

function retrying(ctx: Context, buffer: EventBuffer, hasTimer: boolean): State {
  const isWaiting = buffer.waiting.length > 0;
  if (isWaiting && !hasTimer) ctx.sendAfter(RETRY_US, ctx.self, "retry");
  return { buffer, isRetrying: hasTimer || isWaiting };
}

/** Callers of `emitAgentEvent` keep no state for it, so this server holds their events while the store is down. */
const eventBuffer = defineServer<State>(EVENT_BUFFER, {
  init: () => started({ buffer: createEventBuffer(EVENTS_BUFFERED), isRetrying: false }),
  handleCast: (ctx, event: StoreEvent, { buffer, isRetrying }) =>
    noreply(retrying(ctx, offerEvent(ctx, buffer, event), isRetrying)),
  handleInfo: (ctx, message, state) =>
    noreply(message === "retry" ? retrying(ctx, syncEvents(ctx, state.buffer), false) : state),
});

const background: Module = {
  name: BACKGROUND,
  functions: {
    *run(ctx: Context, caller: Pid, [module, name, args]: Mfa) {
      const work = ctx.code.get(module)?.functions?.[name] as (
        ctx: Context,
        ...args: readonly Term[]
      ) => Term;
      const begun = work(ctx, ...args);
      const result = isBlocking(begun) ? yield* begun as Blocking<Term> : begun;
      // A caller that traps exits would otherwise get an EXIT message too.
      ctx.unlink(caller);
      ctx.send(caller, [name, result]);
      return undefined;
    },
  },
};

export const RUNTIME: PlatformFeature = {
  id: "shared:runtime",
  title: "Runtime of users' features",
  summary: "",
  hooks: ({ parameters }) => [RUN_PARAMETERS.add(restoreOwnParameters(parameters))],
  cluster: () => ({
    modules: [eventBuffer, background, agentProposalsModule],
    children: () => [serverChild(eventBuffer)],
    services: [{ name: EVENT_BUFFER, dependsOn: [] }],
  }),
};
