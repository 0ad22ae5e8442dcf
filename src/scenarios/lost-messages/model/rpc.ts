/** A call that is repeated until it is answered, to a server that cannot tell a repeat from a new call. */

import type { Module } from "#beam/kernel/index.ts";
import { defineParticipant, REPEAT_AFTER_US, send, setTimer } from "./participant.ts";

export type Shop = {
  readonly role: "shop";
  readonly priceEuros: number;
  readonly requests: number;
  readonly isAnswered: boolean;
};
export type Bank = { readonly role: "bank"; readonly chargedEuros: number };

const BANK_NODE = 1;

const shop = defineParticipant<Shop>("shop", {
  initial: { role: "shop", priceEuros: 120, requests: 0, isAnswered: false },
  beginsUs: 100_000,
  onTimer(ctx, state) {
    if (state.isAnswered) return state;
    send(ctx, BANK_NODE, { kind: "charge", euros: state.priceEuros });
    setTimer(ctx, REPEAT_AFTER_US);
    return { ...state, requests: state.requests + 1 };
  },
  onMessage: (_ctx, state) => ({ ...state, isAnswered: true }),
});

const bank = defineParticipant<Bank>("bank", {
  initial: { role: "bank", chargedEuros: 0 },
  onMessage(ctx, state, message, from) {
    if (message.kind !== "charge") return state;
    send(ctx, from, { kind: "charged", euros: message.euros });
    return { ...state, chargedEuros: state.chargedEuros + message.euros };
  },
});

/** The module that each node runs. */
export const RPC: readonly Module[] = [shop, bank];
