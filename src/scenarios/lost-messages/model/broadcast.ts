/** Best-effort broadcast: only the sender repeats its news, so the news stops spreading when the sender crashes. */

import type { Module } from "#beam/kernel/index.ts";
import { defineParticipant, REPEAT_AFTER_US, send, setTimer } from "./participant.ts";

export type Office = {
  readonly role: "office";
  readonly soldSeat: number | null;
  /** The nodes that have not acknowledged its news. */
  readonly awaited: readonly number[];
};

const SEAT = 7;
const RECEIVERS = [1, 2, 3];
const initial: Office = { role: "office", soldSeat: null, awaited: [] };

const sender = defineParticipant<Office>("sender", {
  initial,
  beginsUs: 100_000,
  onTimer(ctx, state) {
    const awaited = state.soldSeat === null ? RECEIVERS : state.awaited;
    for (const node of awaited) send(ctx, node, { kind: "news", seat: SEAT });
    if (awaited.length > 0) setTimer(ctx, REPEAT_AFTER_US);
    return { ...state, soldSeat: SEAT, awaited };
  },
  onMessage: (_ctx, state, _ack, from) => ({
    ...state,
    awaited: state.awaited.filter((node) => node !== from),
  }),
});

const receiver = defineParticipant<Office>("receiver", {
  initial,
  onMessage(ctx, state, message, from) {
    if (message.kind !== "news") return state;
    send(ctx, from, { kind: "ack", seat: message.seat });
    return { ...state, soldSeat: message.seat };
  },
});

/** The module that each node runs. */
export const BROADCAST: readonly Module[] = [sender, ...RECEIVERS.map(() => receiver)];
