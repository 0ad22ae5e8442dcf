/**
 * The destination and message of each of a node's timers. Rows are indexed by timed-queue handle, so a timer needs no object
 * of its own; a million may be pending.
 *
 * Invariant: a row belongs to a reference if their serials match. A released row has serial 0 and retains no message.
 */

import type { Pid, Term } from "./term.ts";
import type { TimedHandle } from "./timed-queue.ts";

/** A timer as plain data. */
export interface TimerRow {
  readonly handle: TimedHandle;
  readonly serial: number;
  readonly to: Pid | string;
  readonly message: Term;
  readonly causeSeq: number;
}

/** The cells of a row lie together: serial, to, message, cause sequence. Rows come in pages, so that none is ever moved. */
const CELLS = 4;
const PAGE_BITS = 7;
const PAGE_ROWS = 1 << PAGE_BITS;

export class TimerTable {
  private readonly pages: unknown[][] = [];

  // biome-ignore lint/complexity/useMaxParams: a million timers make no objects
  put(handle: TimedHandle, serial: number, to: Pid | string, message: Term, causeSeq: number): void {
    while (this.pages.length <= handle >> PAGE_BITS) this.pages.push(new Array(PAGE_ROWS * CELLS));
    const page = this.pageOf(handle);
    const at = placeOf(handle);
    page[at + 1] = to;
    page[at + 2] = message;
    page[at + 3] = causeSeq;
    page[at] = serial;
  }

  /** The destination of the timer with this handle and serial; undefined if it is no longer pending. */
  receiver(handle: TimedHandle, serial: number): Pid | string | undefined {
    if (handle < 0 || handle >> PAGE_BITS >= this.pages.length) return undefined;
    const page = this.pageOf(handle);
    const at = placeOf(handle);
    return page[at] === serial ? (page[at + 1] as Pid | string) : undefined;
  }

  to(handle: TimedHandle): Pid | string {
    return this.pageOf(handle)[placeOf(handle) + 1] as Pid | string;
  }
  message(handle: TimedHandle): Term {
    return this.pageOf(handle)[placeOf(handle) + 2] as Term;
  }
  causeSeq(handle: TimedHandle): number {
    return this.pageOf(handle)[placeOf(handle) + 3] as number;
  }

  /** Prefetches a row and its page header into the CPU cache. The result is meaningless. */
  fetch(handle: TimedHandle): boolean {
    const page = this.pageOf(handle);
    const at = placeOf(handle);
    return page[0] === null || page[at] === null || page[at + CELLS - 1] === null;
  }

  /** The timer has fired or is cancelled. */
  forget(handle: TimedHandle): void {
    const page = this.pageOf(handle);
    const at = placeOf(handle);
    page[at] = 0;
    page[at + 2] = undefined;
  }

  clear(): void {
    this.pages.length = 0;
  }

  row(handle: TimedHandle): TimerRow {
    const serial = this.pageOf(handle)[placeOf(handle)] as number;
    return {
      handle,
      serial,
      to: this.to(handle),
      message: this.message(handle),
      causeSeq: this.causeSeq(handle),
    };
  }

  private pageOf(handle: TimedHandle): unknown[] {
    return this.pages[handle >> PAGE_BITS] as unknown[];
  }
}

function placeOf(handle: TimedHandle): number {
  return (handle & (PAGE_ROWS - 1)) * CELLS;
}
