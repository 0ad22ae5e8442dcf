/** The operations of Comms that run in the caller, so that nobody waits behind somebody else's slow recipient. */

import { err, ok, type Result } from "#beam/base/index.ts";
import { type Blocking, type Context, isTagged, type Pid, type Term } from "#beam/kernel/index.ts";
import { cast, receiveResponse, type ServerName, sendRequest } from "#beam/otp/index.ts";
import { COMMS, type CommsError } from "./protocol.ts";

export type Answer = Result<Term, CommsError>;

/** Asks one server and waits for its answer. */
export function* request(ctx: Context, to: ServerName, message: Term, timeoutUs: number): Blocking<Answer> {
  const [answer] = yield* broadcast(ctx, [to], message, timeoutUs);
  return answer as Answer;
}

/** Asks all recipients at once, under one time limit. The answers are in the order of the recipients. */
export function* broadcast(
  ctx: Context,
  recipients: readonly ServerName[],
  message: Term,
  timeoutUs: number,
): Blocking<readonly Answer[]> {
  const deadline = { atUs: ctx.now() + timeoutUs };
  const answers: Answer[] = [];
  for (const ref of recipients.map((to) => sendRequest(ctx, to, message))) {
    const response = yield* receiveResponse(ctx, ref, deadline);
    if (response === "timeout") answers.push(err("timeout"));
    else answers.push(response[0] === "reply" ? ok(response[1]) : err(errorOf(response[1][0])));
  }
  return answers;
}

function errorOf(reason: Term): CommsError {
  return reason === "noproc" ? "not_found" : reason === "noconnection" ? "unreachable" : "crashed";
}

/** Casts a message to each recipient. Delivery is at most once. */
export function notify(ctx: Context, recipients: readonly ServerName[], message: Term): void {
  for (const to of recipients) cast(ctx, to, message);
}

function subscribersOf(ctx: Context, topic: string): readonly Pid[] {
  return ctx.tableExists(COMMS) ? ((ctx.tableGet(COMMS, topic) ?? []) as readonly Pid[]) : [];
}

/** Subscribes the caller to a topic of its node. A restarted hub has no subscribers, so repeat it now and then. */
export function subscribeTo(ctx: Context, topic: string): void {
  if (!subscribersOf(ctx, topic).includes(ctx.self)) cast(ctx, COMMS, ["subscribe", topic, ctx.self]);
}

/** Sends to every subscriber on this node, without passing through the hub. */
export function publishTo(ctx: Context, topic: string, data: Term = null): void {
  for (const pid of subscribersOf(ctx, topic)) ctx.send(pid, [COMMS, "published", topic, data]);
}

/** The topic and data of a published message; undefined for any other message. */
export function publicationOf(message: Term): readonly [topic: string, data: Term] | undefined {
  const isPublished = isTagged(message, COMMS) && message[1] === "published";
  return isPublished ? [message[2] as string, message[3]] : undefined;
}
