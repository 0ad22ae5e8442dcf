/** The outcomes of a node's buyers, by protocol. They are on disk, so a crash does not erase a purchase. */

import { type Context, getDoubleWritten, putDoubleWritten, type Term } from "#beam/kernel/index.ts";
import { EMPTY_HISTOGRAM, type Histogram } from "#beam/numeric/index.ts";
import type { ProtocolName } from "./index.ts";

export type Stubs = {
  /** Buyers who arrived, got a seat, were told that it is sold out, and left without an answer. */
  readonly came: number;
  readonly sold: number;
  readonly soldOut: number;
  readonly left: number;
  /** Seats sold to a buyer who had already left. */
  readonly late: number;
  /** How long people waited for an answer, in µs. */
  readonly waited: Histogram;
};

export type StubsByProtocol = Readonly<Partial<Record<ProtocolName, Stubs>>>;

export const STUBS = "ticket_stubs";

export const NO_STUBS: Stubs = {
  came: 0,
  sold: 0,
  soldOut: 0,
  left: 0,
  late: 0,
  waited: EMPTY_HISTOGRAM,
};

export function storedStubs(ctx: Context): StubsByProtocol {
  return (getDoubleWritten(ctx, STUBS) ?? {}) as StubsByProtocol;
}

export function storeStubs(ctx: Context, stubs: StubsByProtocol): void {
  putDoubleWritten(ctx, STUBS, stubs as Term);
}
