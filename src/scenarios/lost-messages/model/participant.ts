/** The one process on each node of these scenarios. It reports the messages that it sends and receives, for the diagram. */

import { nodeName } from "#beam/base/index.ts";
import { type Context, type EventsOf, emit, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";

export const PARTICIPANT = "participant";
export const TRIP_US = 20_000;
export const REPEAT_AFTER_US = 100_000;

export type View = { readonly number: number; readonly primary: number; readonly backup: number | null };

export type Message =
  | { readonly kind: "charge" | "charged"; readonly euros: number }
  | {
      readonly kind: "news" | "ack" | "buy" | "yours" | "failed" | "read" | "free" | "taken";
      readonly seat: number;
    }
  | {
      readonly kind: "copy" | "copied" | "refused";
      readonly seat: number;
      readonly buyer: number;
      readonly view: number;
    }
  | { readonly kind: "view"; readonly view: View }
  | { readonly kind: "heartbeat" };

export const PARTICIPANT_EVENTS = {
  "participant.sent": {
    description: "A participant of a protocol sent a message.",
    importance: 2,
    measurements: [],
    metadata: ["id", "peer", "message"],
  },
  "participant.received": {
    description: "A participant of a protocol received a message.",
    importance: 2,
    measurements: [],
    metadata: ["id", "peer"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents
    extends EventsOf<typeof PARTICIPANT_EVENTS, { id: string; peer: string; message: Message }> {}
}

/** Heartbeats are not reported, because they would fill the diagram. */
export function send(ctx: Context, to: number, message: Message): void {
  const id = `${ctx.nodeName}>${nodeName(to)} ${message.kind} ${ctx.now()}`;
  if (message.kind !== "heartbeat") emit(ctx, "participant.sent", { id, peer: nodeName(to), message });
  ctx.send({ name: PARTICIPANT, node: to }, ["message", id, ctx.node, message]);
}

export function setTimer(ctx: Context, afterUs: number): void {
  ctx.sendAfter(afterUs, ctx.self, "timer");
}

interface Behaviour<State> {
  readonly initial: State;
  /** When its timer first fires. A process that restarts later than that does not begin again. */
  readonly beginsUs?: number;
  onTimer?(ctx: Context, state: State): State;
  onMessage(ctx: Context, state: State, message: Message, from: number): State;
}

export function defineParticipant<State extends Term>(name: string, behaviour: Behaviour<State>): Module {
  const { initial, beginsUs = 0, onTimer, onMessage } = behaviour;
  return defineServer<State>(name, {
    init(ctx) {
      if (ctx.now() < beginsUs) setTimer(ctx, beginsUs - ctx.now());
      return started(initial);
    },
    handleInfo(ctx, info, state) {
      if (info === "timer") return noreply(onTimer?.(ctx, state) ?? state);
      if (!isTagged(info, "message")) return noreply(state);
      const [id, from, message] = info.slice(1) as [string, number, Message];
      if (message.kind !== "heartbeat") emit(ctx, "participant.received", { id, peer: nodeName(from) });
      return noreply(onMessage(ctx, state, message, from));
    },
  });
}
