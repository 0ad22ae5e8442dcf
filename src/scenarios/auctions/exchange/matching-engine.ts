/**
 * The matching engine: executes traders' requests and publishes the new state to all of them.
 *
 * The order book, accounts and request numbers are one disk record, written before any reply. So after a crash every acknowledged
 * order is known, and traders resend the others.
 *
 * Invariant: a request executes once, however often it is sent.
 */

import {
  type Context,
  emit,
  getDoubleWritten,
  type Process,
  putDoubleWritten,
  type Term,
} from "#beam/kernel/index.ts";
import { defineServer, noreply, serverStateOf, started } from "#beam/otp/index.ts";
import type { Accounts } from "../auction/index.ts";
import { REPEATS_LETTER } from "./bugs.ts";
import { type Clearing, carryOut, openClearing } from "./clearing.ts";
import { type Account, type Letter, letterIn, type Shout, type Tick } from "./messages.ts";
import { MATCHING_ENGINE } from "./names.ts";

export type TraderSeat = { readonly name: string; readonly node: number };

export type EnginePlan = {
  readonly seats: readonly TraderSeat[];
  readonly credits: Accounts;
  readonly units: Accounts;
};

export type EngineState = { readonly seats: readonly TraderSeat[]; readonly clearing: Clearing };

export const matchingEngineModule = defineServer<EngineState>(MATCHING_ENGINE, {
  init(ctx, { seats, credits, units }: EnginePlan) {
    const saved = getDoubleWritten(ctx, MATCHING_ENGINE) as Clearing | undefined;
    if (saved === undefined) return started({ seats, clearing: openClearing(credits, units) });
    return started({ seats, clearing: saved }, { continue: "resume" });
  },
  /** Reports the restart in a later turn, so that it follows the supervisor's event in the narration. */
  handleContinue(ctx, resume, state) {
    ctx.send(ctx.self, resume);
    return noreply(state);
  },
  handleInfo(ctx, message, state) {
    if (message !== "resume") return noreply(state);
    const { book, credits } = state.clearing;
    emit(ctx, "exchange.resumed", { orders: book.bids.length + book.asks.length, trades: credits.postedId });
    return noreply(state);
  },
  handleCast(ctx, message: Term, state) {
    const letter = letterIn(message);
    const seat = state.seats.find(({ name }) => name === letter?.trader);
    if (letter === undefined || seat === undefined) return noreply(state);
    const { clearing, seats } = state;
    const isNew = letter.number > (clearing.letters[seat.name] ?? 0);
    if (!isNew && !(letter.number > 0 && ctx.hasDefect(REPEATS_LETTER))) {
      tell(ctx, seat, clearing, null);
      return noreply(state);
    }
    const after = carryOut(ctx, clearing, letter);
    putDoubleWritten(ctx, MATCHING_ENGINE, after);
    announce(ctx, clearing, after);
    const shout = shoutOf(letter, clearing, after);
    for (const one of seats) tell(ctx, one, after, shout);
    return noreply({ seats, clearing: after });
  },
});

function announce(ctx: Context, before: Clearing, { tape }: Clearing): void {
  for (const { id, units, price, buyer, seller } of tape)
    if (id > before.credits.postedId)
      emit(ctx, "exchange.traded", { trade: id, units, price, buyer, seller });
}

function shoutOf({ order }: Letter, before: Clearing, after: Clearing): Shout | null {
  const trade = after.credits.postedId > before.credits.postedId ? after.tape.at(-1) : undefined;
  const price = trade?.price ?? order?.price ?? null;
  return order === null || price === null ? null : { side: order.side, price, isTaken: trade !== undefined };
}

function tell(ctx: Context, seat: TraderSeat, clearing: Clearing, shout: Shout | null): void {
  const { bids, asks } = clearing.book;
  const tick: Tick = {
    bid: bids[0]?.price ?? null,
    ask: asks[0]?.price ?? null,
    shout,
    account: accountOf(clearing, seat.name),
  };
  ctx.cast(seat, ["tick", tick]);
}

function accountOf({ book, credits, units, letters }: Clearing, name: string): Account {
  return {
    letter: letters[name] ?? 0,
    credits: credits.accounts[name] ?? 0,
    units: units.accounts[name] ?? 0,
    orders: [...book.bids, ...book.asks].filter(({ trader }) => trader === name),
  };
}

/** Reads the matching engine's state, without a message. */
export function readEngine(process: Process): EngineState | undefined {
  const server = serverStateOf(process);
  return server?.module === MATCHING_ENGINE ? (server.state as unknown as EngineState) : undefined;
}
