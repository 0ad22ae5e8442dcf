/**
 * Processes to which the config server pushes the settings. The list is in the services' table, so a restarted server
 * still knows them and nobody has to wait for a hung one to subscribe.
 */

import { type Context, isTagged, type Node, type Pid, type Term } from "#beam/kernel/index.ts";
import { keepOnNode, keptOnNode, readKeptOnNode, type Settings } from "../service/index.ts";

const ROW = "config_subscribers";
const PUSH = "config_pushed";

export function subscribersOf(ctx: Context): readonly Pid[] {
  return ((keptOnNode(ctx, ROW) ?? []) as readonly Pid[]).filter((pid) => ctx.isAlive(pid));
}

/** Lasts until the caller ends or the table is lost. Repeating it costs nothing, and repairs the latter. */
export function subscribeToSettings(ctx: Context): void {
  const subscribers = subscribersOf(ctx);
  if (!subscribers.includes(ctx.self)) keepOnNode(ctx, ROW, [...subscribers, ctx.self]);
}

export function pushSettings(ctx: Context, subscriber: Pid, settings: Settings): void {
  ctx.send(subscriber, [PUSH, settings]);
}

/** All settings, if this message is a push. */
export function pushedSettingsIn(message: Term): Settings | undefined {
  return isTagged(message, PUSH) ? (message[1] as Settings) : undefined;
}

export function readSubscribers(node: Node): readonly Pid[] {
  return (readKeptOnNode(node, ROW) ?? []) as readonly Pid[];
}
