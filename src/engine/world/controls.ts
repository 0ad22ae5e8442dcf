/**
 * The queue of the world's own events (controls): inputs, their delayed effects, and connection changes.
 *
 * At one instant, controls come before all node events: inputs in journal order, then the rest in the order of
 * scheduling, then power commands by sender. So the result does not depend on how early an input or a command was known.
 */

import type { Action, InputRecord } from "./input.ts";

export type Control =
  | { readonly kind: "input"; readonly record: InputRecord; readonly inputSeq: number }
  /** A later part of an input that takes its time: a flap, a burst. With `sender`, a power command of that node. */
  | { readonly kind: "effect"; readonly action: Action; readonly inputSeq: number; readonly sender?: number }
  /** A check of a request that may still be open. */
  | { readonly kind: "retry"; readonly inputSeq: number }
  /** Both ends notice that the link between `a` and `b` has been silent too long. */
  | { readonly kind: "disconnect"; readonly a: number; readonly b: number; readonly inputSeq: number }
  | { readonly kind: "connect"; readonly a: number; readonly b: number; readonly inputSeq: number };

export interface ScheduledControl {
  readonly atUs: number;
  readonly seq: number;
  readonly control: Control;
}

/** A sorted list. Mostly there are a few; a cut through a large cluster is noticed by each pair of nodes. */
export class Controls {
  /** When the next one is due; Infinity when there is none. Asked before every event. */
  nextUs = Number.POSITIVE_INFINITY;
  /** Those before `first` are over: they leave together, not one by one. */
  private pending: ScheduledControl[] = [];
  private first = 0;
  private seq = 0;

  /** What comes next. */
  get next(): Control | undefined {
    return this.pending[this.first]?.control;
  }

  /** Whether the check of a request comes next, at this time. It is no event, so a count of events does not cover it. */
  isRetryAt(atUs: number): boolean {
    return this.nextUs === atUs && this.next?.kind === "retry";
  }

  schedule(atUs: number, control: Control): void {
    const entry = { atUs, seq: ++this.seq, control };
    let at = this.first;
    for (let end = this.pending.length; at < end; ) {
      const middle = (at + end) >>> 1;
      if (isBefore(entry, this.pending[middle] as ScheduledControl)) end = middle;
      else at = middle + 1;
    }
    this.pending.splice(at, 0, entry);
    this.beginAt(this.first);
  }

  take(): ScheduledControl | undefined {
    const entry = this.pending[this.first];
    if (entry === undefined) return undefined;
    this.beginAt(this.first + 1);
    if (this.first * 2 > this.pending.length) this.keep(this.snapshot());
    return entry;
  }

  /** How many inputs with a number above `inputSeq` are still to come. */
  pendingInputsAfter(inputSeq: number): number {
    return this.snapshot().filter(({ control }) => isInputAfter(control, inputSeq)).length;
  }

  /** Takes back the inputs with a number above `inputSeq` that are still to come. */
  dropInputsAfter(inputSeq: number): void {
    this.keep(this.snapshot().filter(({ control }) => !isInputAfter(control, inputSeq)));
  }

  snapshot(): ScheduledControl[] {
    return this.pending.slice(this.first);
  }

  restore(pending: readonly ScheduledControl[]): void {
    this.keep(pending.slice());
    this.seq = pending.reduce((last, { seq }) => Math.max(last, seq), this.seq);
  }

  private keep(pending: ScheduledControl[]): void {
    this.pending = pending;
    this.beginAt(0);
  }

  private beginAt(first: number): void {
    this.first = first;
    this.nextUs = this.pending[first]?.atUs ?? Number.POSITIVE_INFINITY;
  }
}

/** Whether `entry`, which was scheduled later than `other`, comes first all the same. */
function isBefore(entry: ScheduledControl, other: ScheduledControl): boolean {
  if (entry.atUs !== other.atUs) return entry.atUs < other.atUs;
  return rankOf(entry.control) < rankOf(other.control);
}

function rankOf(control: Control): number {
  if (control.kind === "input") return -2;
  return control.kind === "effect" ? (control.sender ?? -1) : -1;
}

/** What a control does to the world, when that is an action. */
export function actionOf(control: Control | undefined): Action | undefined {
  if (control?.kind === "input") return control.record.action;
  return control?.kind === "effect" ? control.action : undefined;
}

function isInputAfter(control: Control, inputSeq: number): boolean {
  return control.kind === "input" && control.inputSeq > inputSeq;
}
