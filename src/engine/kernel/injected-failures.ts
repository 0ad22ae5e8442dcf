/**
 * What went wrong on purpose while a frame ran: noted, so that it goes wrong again at the same place when the frame is
 * rebuilt. Few frames have any.
 */

import type { Term } from "./term.ts";

/** A fault that was raised in a frame: where, and after how many recorded answers. */
interface RaisedFault {
  readonly place: string;
  readonly after: number;
}

const NONE: readonly never[] = [];

export class InjectedFailures {
  raised: readonly RaisedFault[] = NONE;
  /** Writes to disk the frame has made, counted anew when it is rebuilt, and those that were refused: number and reason. */
  writes = 0;
  refused: readonly (readonly [write: number, reason: Term])[] = NONE;
}
