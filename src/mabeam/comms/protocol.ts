/** The names, messages and errors that the parts of Comms share. */

import type { Result } from "#beam/base/index.ts";
import type { Mfa, Term } from "#beam/kernel/index.ts";

/** Name of the hub's module, of its process and of its table of subscribers. */
export const COMMS = "comms";
/** Name of the helpers' supervisor. */
export const COMMS_HELPERS = "comms_helpers";
/** Name of the helpers' module, and their label. */
export const COMMS_HELPER = "comms_helper";

/** Off: the hub waits for each helper, so one slow request delays all others. */
export const CONCURRENT_REQUESTS = "concurrent_requests";
/** Off: helpers are spawned without a link or a monitor, so their crashes go unnoticed. */
export const SUPERVISED_ASYNC_REQUESTS = "supervised_async_requests";

/** Seeded bug: the hub tells nobody about a request that has failed. */
export const DROPS_FAILURES = "comms_drops_failures";
/** Seeded bug: a subscriber that has ended stays subscribed. */
export const KEEPS_DEAD_SUBSCRIBERS = "comms_keeps_dead_subscribers";

/** `unavailable`: the hub is down or does not answer. `overloaded`: its queue is full. */
export type CommsError =
  "not_found" | "unreachable" | "crashed" | "timeout" | "overloaded" | "helper_crashed" | "unavailable";

/** A `CommsError`, or the error that the work returned. */
export type Outcome = Result<Term, Term>;

export type Submission = {
  /** A function that returns an `Outcome`. */
  readonly work: Mfa;
  /** Submissions with the same key share one execution while it is under way. Null: never shared. */
  readonly key: string | null;
  readonly deadlineUs: number;
};
