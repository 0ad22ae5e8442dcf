/** The failures injected while a frame ran, recorded so that a replay fails at the same points. Most frames have none. */

import type { Term } from "./term.ts";

/** A fault that was raised in a frame: where, and after how many recorded answers. */
interface RaisedFault {
  readonly place: string;
  readonly after: number;
}

const NONE: readonly never[] = [];

export class InjectedFailures {
  raised: readonly RaisedFault[] = NONE;
  /** The frame's disk write count, recounted during replay, and the refused writes with their number and reason. */
  writes = 0;
  refused: readonly (readonly [write: number, reason: Term])[] = NONE;
}
