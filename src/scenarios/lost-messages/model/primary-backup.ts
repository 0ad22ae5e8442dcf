/**
 * A primary, its backup, a view service and two buyers. A sale goes through the backup, but a read does not, so a primary that
 * has been replaced gives stale answers. There are no retries, no spare node and no transfer of data: those are the lab's.
 */

import type { Context, Module } from "#beam/kernel/index.ts";
import { defineParticipant, type Message, send, setTimer, type View } from "./participant.ts";

export type Replica = { readonly role: "replica"; readonly view: View; readonly sold: readonly number[] };
export type ViewService = { readonly role: "view service"; readonly view: View; readonly heardUs: number };
export type Buyer = {
  readonly role: "buyer";
  readonly name: string;
  readonly view: View;
  readonly requests: number;
  readonly seats: readonly number[];
};

const [SERVICE_NODE, NODES] = [2, 5];
const HEARTBEAT_US = 50_000;
const SILENCE_MAX_US = 2 * HEARTBEAT_US;
const FIRST_VIEW: View = { number: 1, primary: 0, backup: 1 };

const replica = defineParticipant<Replica>("replica", {
  initial: { role: "replica", view: FIRST_VIEW, sold: [] },
  beginsUs: HEARTBEAT_US,
  onTimer(ctx, state) {
    send(ctx, SERVICE_NODE, { kind: "heartbeat" });
    setTimer(ctx, HEARTBEAT_US);
    return state;
  },
  onMessage(ctx, state, message, from) {
    const { view, sold } = state;
    if (message.kind === "view") return { ...state, view: message.view };
    if (!("seat" in message)) return state;
    const { seat } = message;
    const answer = (to: number, reply: Message): Replica => {
      send(ctx, to, reply);
      return state;
    };
    switch (message.kind) {
      case "copy":
        if (message.view !== view.number)
          return answer(from, { ...message, kind: "refused", view: view.number });
        send(ctx, from, { ...message, kind: "copied" });
        return { ...state, sold: [...new Set([...sold, seat])] };
      case "copied":
        return sell(ctx, state, seat, message.buyer);
      case "refused":
        return answer(message.buyer, { kind: "failed", seat });
      default:
        if (view.primary !== ctx.node) return answer(from, { kind: "failed", seat });
        if (sold.includes(seat)) return answer(from, { kind: "taken", seat });
        if (message.kind === "read") return answer(from, { kind: "free", seat });
        if (view.backup === null) return sell(ctx, state, seat, from);
        return answer(view.backup, { kind: "copy", seat, buyer: from, view: view.number });
    }
  },
});

function sell(ctx: Context, state: Replica, seat: number, buyer: number): Replica {
  const isTaken = state.sold.includes(seat);
  send(ctx, buyer, { kind: isTaken ? "taken" : "yours", seat });
  return isTaken ? state : { ...state, sold: [...state.sold, seat] };
}

const viewService = defineParticipant<ViewService>("view_service", {
  initial: { role: "view service", view: FIRST_VIEW, heardUs: 0 },
  beginsUs: HEARTBEAT_US,
  onTimer(ctx, state) {
    const { number, backup } = state.view;
    if (backup === null) return state;
    setTimer(ctx, HEARTBEAT_US);
    if (ctx.now() - state.heardUs <= SILENCE_MAX_US) return state;
    const view = { number: number + 1, primary: backup, backup: null };
    for (let node = 0; node < NODES; node++) if (node !== ctx.node) send(ctx, node, { kind: "view", view });
    return { ...state, view };
  },
  onMessage: (ctx, state, _heartbeat, from) =>
    from === state.view.primary ? { ...state, heardUs: ctx.now() } : state,
});

/** A client that sends each request at its time, to the primary of the newest view that it has heard of. */
function buyer(name: string, timetable: readonly (Message & { readonly atUs: number })[]): Module {
  return defineParticipant<Buyer>(name.toLowerCase(), {
    initial: { role: "buyer", name, view: FIRST_VIEW, requests: 0, seats: [] },
    beginsUs: timetable[0]?.atUs ?? 0,
    onTimer(ctx, state) {
      const [request, next] = timetable.slice(state.requests);
      if (request === undefined) return state;
      const { atUs, ...message } = request;
      send(ctx, state.view.primary, message);
      if (next !== undefined) setTimer(ctx, next.atUs - atUs);
      return { ...state, requests: state.requests + 1 };
    },
    onMessage(_ctx, state, message) {
      if (message.kind === "view") return { ...state, view: message.view };
      return message.kind === "yours" ? { ...state, seats: [...state.seats, message.seat] } : state;
    },
  });
}

/** The module that each node runs. */
export const PRIMARY_BACKUP: readonly Module[] = [
  replica,
  replica,
  viewService,
  buyer("Ann", [
    { atUs: 100_000, kind: "buy", seat: 8 },
    { atUs: 400_000, kind: "buy", seat: 9 },
  ]),
  buyer("Bob", [
    { atUs: 500_000, kind: "read", seat: 9 },
    { atUs: 560_000, kind: "buy", seat: 9 },
  ]),
];
