/**
 * A pool as plain data: who holds a slot, who waits for one, and which slots are free.
 *
 * A slot stands for something of which there are only so many: a connection, a licence, a GPU. The pool hands out numbers; the
 * work is done by whoever holds one, never inside the pool.
 *
 * Invariants
 * - Every slot is free or held by exactly one ticket; overflow slots exist only while they are held.
 * - Nobody waits while a slot is free.
 */

import type { Ref, Term } from "#beam/kernel/index.ts";

export type PoolConfig = {
  readonly size: number;
  /** Further slots that may be made while all are held. */
  readonly overflowMax?: number;
  /** Which free slot is taken: the last one returned (`lifo`, the default, keeps it warm) or the first (`fifo`, even use). */
  readonly order?: "lifo" | "fifo";
};

/** A request for a slot: its ticket, and whatever the server needs to answer and to watch its owner. */
export type Claim = { readonly ticket: Ref; readonly owner: Term; readonly watch: Ref };

export type PoolState = {
  readonly config: PoolConfig;
  readonly free: readonly number[];
  readonly held: readonly (Claim & { readonly slot: number })[];
  readonly waiting: readonly Claim[];
};

/** The pool after a change, and who gets a slot by it. */
export type PoolChange = {
  readonly state: PoolState;
  readonly granted: PoolState["held"][number] | undefined;
};

export function emptyPool(config: PoolConfig): PoolState {
  return { config, free: Array.from({ length: config.size }, (_, i) => i), held: [], waiting: [] };
}

export function claimSlot(state: PoolState, claim: Claim): PoolChange {
  const { config, free, held, waiting } = state;
  const next = config.order === "fifo" ? free[0] : free.at(-1);
  const slot = next ?? overflowSlot(state);
  if (slot === undefined) return { state: { ...state, waiting: [...waiting, claim] }, granted: undefined };
  const granted = { ...claim, slot };
  return { state: { ...state, free: free.filter((one) => one !== slot), held: [...held, granted] }, granted };
}

/** Releases a ticket's slot or its place in the queue. The longest waiter gets the slot. */
export function returnSlot(state: PoolState, ticket: Ref): PoolChange {
  const { config, free, held, waiting } = state;
  const returned = held.find((one) => one.ticket === ticket);
  if (returned === undefined)
    return {
      state: { ...state, waiting: waiting.filter((one) => one.ticket !== ticket) },
      granted: undefined,
    };
  const rest = held.filter((one) => one !== returned);
  const [next, ...queue] = waiting;
  if (next !== undefined) {
    const granted = { ...next, slot: returned.slot };
    return { state: { ...state, held: [...rest, granted], waiting: queue }, granted };
  }
  const isOverflow = returned.slot >= config.size;
  return {
    state: { ...state, held: rest, free: isOverflow ? free : [...free, returned.slot] },
    granted: undefined,
  };
}

/** The lowest number beyond the pool's own that is not in use. */
function overflowSlot({ config, held }: PoolState): number | undefined {
  const { size, overflowMax = 0 } = config;
  for (let slot = size; slot < size + overflowMax; slot++)
    if (!held.some((one) => one.slot === slot)) return slot;
  return undefined;
}
