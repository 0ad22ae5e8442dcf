/**
 * A Paxos acceptor for one decision: its promise and its last accepted value.
 *
 * Invariant: it accepts nothing in a ballot below its promise, which is what prevents two values from being chosen.
 */

import type { Book } from "./ledger.ts";

/** Greater ballots are newer; each belongs to one replica. 0: none. */
export type Ballot = number;

export type Acceptor = {
  readonly promised: Ballot;
  readonly accepted: Ballot;
  readonly value: Book;
};

export const FRESH_ACCEPTOR: Acceptor = { promised: 0, accepted: 0, value: [] };

/** Returns undefined unless the ballot is higher than the one already promised. */
export function promise(acceptor: Acceptor, ballot: Ballot): Acceptor | undefined {
  return ballot > acceptor.promised ? { ...acceptor, promised: ballot } : undefined;
}

/** Returns undefined if a higher ballot has been promised. */
export function accept(acceptor: Acceptor, ballot: Ballot, value: Book): Acceptor | undefined {
  return ballot >= acceptor.promised ? { promised: ballot, accepted: ballot, value } : undefined;
}
