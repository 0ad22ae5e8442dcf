/**
 * An index, by receiver and sender, of the exit/2 signals still in a node's arrival queue, for `is_process_alive`. It is
 * built lazily and scans each queue position once, so sends and queries do not slow down as the queue grows.
 *
 * Invariant: a cache, not part of the node's state. It covers all exits from the head of the queue up to `readTo`.
 */

import { Rows } from "./rows.ts";
import { SIGNAL } from "./signal.ts";
import type { Pid, Term } from "./term.ts";

/** A read-only view of the arrival queue, by positions that only increase. */
export interface Waiting {
  readonly firstPlace: number;
  readonly endPlace: number;
  /** kind, to, from, body. */
  cell(place: number, cell: 0 | 1 | 2 | 3): unknown;
}

type Exit = { readonly place: number; readonly notice: Term };

export class ExitsUnderWay {
  private byPair = new Rows<Exit[]>();
  private readTo = 0;
  private lastPlace = -1;

  /** Catches up with the signals sent and handled since the last call. Returns whether an exit signal is queued. */
  update(waiting: Waiting): boolean {
    const { firstPlace, endPlace } = waiting;
    if (this.lastPlace < firstPlace && this.byPair.size > 0) this.byPair = new Rows();
    for (let place = Math.max(this.readTo, firstPlace); place < endPlace; place++) {
      if (waiting.cell(place, 0) !== SIGNAL.exit) continue;
      const pair = [waiting.cell(place, 1), waiting.cell(place, 2)] as Pid[];
      const exit = { place, notice: waiting.cell(place, 3) as Term };
      if (!this.byPair.setNew(pair, [exit])) this.byPair.get(pair)?.push(exit);
      this.lastPlace = place;
    }
    this.readTo = endPlace;
    return this.lastPlace >= firstPlace;
  }

  /** The queued exit notices from one process to another, oldest first. Call `update` first. */
  between(to: Pid, from: Pid, { firstPlace }: Waiting): Term[] {
    return (this.byPair.get([to, from]) ?? []).flatMap(({ place, notice }) =>
      place < firstPlace ? [] : [notice],
    );
  }
}
