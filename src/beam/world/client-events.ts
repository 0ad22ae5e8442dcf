/** The domain events by which a scenario's clients record a history for the linearizability checker. */

import type { EventsOf } from "../kernel/index.ts";

/** A JSON value. Every such value is also a term. */
export type Json = string | number | boolean | null | readonly Json[] | { readonly [key: string]: Json };

/** How an operation ended, as its client knows it. */
export type ClientOutcome = "ok" | "failed" | "unknown";

/** Data of `client.invoked`. */
export type Invoked = {
  readonly client: string;
  readonly id: number;
  readonly op: string;
  readonly key: string;
  readonly value: Json;
};

/** Data of `client.returned`; `result` counts for `ok` only. */
export type Returned = {
  readonly client: string;
  readonly id: number;
  readonly outcome: ClientOutcome;
  readonly result: Json;
};

/**
 * Emitted with `ctx.emit` by the client process: `client.invoked` before anything leaves it, `client.returned` when it
 * knows how the operation ended. A client that dies meanwhile emits nothing, and its outcome stays unknown.
 *
 * `client`: the session, one operation at a time. `id`: number of the operation within it. `op`, `key`, `value`: as in
 * an `Operation`. `outcome`: `ok` (`result` is the answer), `failed` (it certainly did not happen), or `unknown`.
 */
export const CLIENT_EVENTS = {
  "client.invoked": {
    description: "A client asks for something.",
    importance: 1,
    measurements: ["id"],
    metadata: ["client", "op", "key", "value"],
  },
  "client.returned": {
    description: "A client has its answer, or knows that it will not get one.",
    importance: 1,
    measurements: ["id"],
    metadata: ["client", "outcome", "result"],
  },
} as const;

declare module "../kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof CLIENT_EVENTS, Invoked & Returned> {}
}
