/**
 * A run's id names its jobs, files and results on the server.
 *
 * Invariant: no two running commands hold the same id, so none can remove what another needs. Holding an id is a
 * subscription, which ends with the command however that ends.
 */

import { randomUUID } from "node:crypto";
import { type NatsConnection, RequestError, type Subscription } from "@nats-io/nats-core";
import { hashOf } from "./queue.ts";

const ANSWER_MS = 2_000;

/** Where the holder of a run's id listens. */
function holderOf(run: string): string {
  return `_INBOX.mabeam.${run}`;
}

/**
 * `wanted`, under which an interrupted command finds its results again; or a new id while another command holds that one.
 * The connection must not hear its own messages.
 */
export async function claimRun(nats: NatsConnection, wanted: string): Promise<string> {
  // Of two commands that subscribe before they ask, at least one finds the other.
  const subscription = hold(nats, wanted);
  const isFree = await nats.request(holderOf(wanted), "", { timeout: ANSWER_MS }).then(
    () => false,
    (error: unknown) => error instanceof RequestError && error.isNoResponders(),
  );
  if (isFree) return wanted;
  subscription.unsubscribe();
  return hashOf(randomUUID());
}

function hold(nats: NatsConnection, run: string): Subscription {
  return nats.subscribe(holderOf(run), { callback: (error, question) => void (error ?? question.respond()) });
}
