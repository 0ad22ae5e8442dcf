/**
 * A process's mailbox, in arrival order. Selective receive scans only message bodies, so they are stored contiguously, with
 * their metadata in a second array.
 *
 * A server behind a long backlog repeatedly receives on the same tag. The mailbox therefore remembers where the last such
 * scan stopped and examines only newer messages, like the BEAM's receive optimisation for references.
 *
 * Invariants
 * - FIFO, except for messages removed by selective receive; a vacated slot is cleared.
 * - None of the `passed` oldest messages is a tuple that begins with `passedTag`.
 */

import type { Pid, Term } from "./term.ts";

/** from, cause node, cause sequence, arrival time. */
const DETAILS = 4;

export class Mailbox {
  length = 0;
  private mask = 3;
  private head = 0;
  private bodies: Term[] = new Array<Term>(4);
  private details: unknown[] = new Array<unknown>(4 * DETAILS);
  private passedTag: Term = undefined;
  private passed = 0;

  // biome-ignore lint/complexity/useMaxParams: the hot path allocates no options object
  push(from: Pid | undefined, body: Term, causeNode: number, causeSeq: number, atUs: number): void {
    if (this.length > this.mask) Mailbox.grow(this);
    const place = (this.head + this.length) & this.mask;
    this.bodies[place] = body;
    const details = this.details;
    const at = place * DETAILS;
    details[at] = from;
    details[at + 1] = causeNode;
    details[at + 2] = causeSeq;
    details[at + 3] = atUs;
    this.length++;
  }

  body(i: number): Term {
    return this.bodies[(this.head + i) & this.mask];
  }
  from(i: number): Pid | undefined {
    return this.details[((this.head + i) & this.mask) * DETAILS] as Pid | undefined;
  }
  causeNode(i: number): number {
    return this.details[((this.head + i) & this.mask) * DETAILS + 1] as number;
  }
  causeSeq(i: number): number {
    return this.details[((this.head + i) & this.mask) * DETAILS + 2] as number;
  }
  atUs(i: number): number {
    return this.details[((this.head + i) & this.mask) * DETAILS + 3] as number;
  }

  /** Index of the oldest message that fits, or -1. */
  find(fits: (body: Term) => boolean): number {
    const bodies = this.bodies;
    const head = this.head;
    const length = this.length;
    const untilEnd = Math.min(length, bodies.length - head);
    for (let i = 0; i < untilEnd; i++) if (fits(bodies[head + i])) return i;
    for (let i = untilEnd; i < length; i++) if (fits(bodies[i - untilEnd])) return i;
    return -1;
  }

  /** Index of the oldest tuple that begins with `tag`, or -1. */
  findTagged(tag: Term): number {
    const bodies = this.bodies;
    const head = this.head;
    const length = this.length;
    let i = tag === this.passedTag ? this.passed : 0;
    for (; i < length; i++) {
      const body = bodies[(head + i) & this.mask];
      if (Array.isArray(body) && body[0] === tag) break;
    }
    this.passedTag = tag;
    this.passed = i;
    return i < length ? i : -1;
  }

  /** Drops the i-th oldest message; whichever side of it is shorter moves up. */
  removeAt(i: number): void {
    if (i < this.passed) this.passed--;
    if (i > this.length >> 1) {
      for (let k = i; k < this.length - 1; k++) Mailbox.move(this, k + 1, k);
      Mailbox.clear(this, this.length - 1);
    } else {
      for (let k = i; k > 0; k--) Mailbox.move(this, k - 1, k);
      Mailbox.clear(this, 0);
      this.head = (this.head + 1) & this.mask;
    }
    this.length--;
  }

  /** Everything in it, oldest first: body, then details, flattened. */
  toArray(): unknown[] {
    const flat: unknown[] = [];
    for (let i = 0; i < this.length; i++) {
      flat.push(this.body(i), this.from(i), this.causeNode(i), this.causeSeq(i), this.atUs(i));
    }
    return flat;
  }

  copy(): Mailbox {
    const copy = new Mailbox();
    copy.length = this.length;
    copy.mask = this.mask;
    copy.head = this.head;
    copy.bodies = this.bodies.slice();
    copy.details = this.details.slice();
    return copy;
  }

  private static move(mailbox: Mailbox, from: number, to: number): void {
    const bodies = mailbox.bodies;
    const details = mailbox.details;
    const source = (mailbox.head + from) & mailbox.mask;
    const target = (mailbox.head + to) & mailbox.mask;
    bodies[target] = bodies[source];
    for (let k = 0; k < DETAILS; k++) details[target * DETAILS + k] = details[source * DETAILS + k];
  }

  private static clear(mailbox: Mailbox, i: number): void {
    const place = (mailbox.head + i) & mailbox.mask;
    mailbox.bodies[place] = undefined;
    mailbox.details[place * DETAILS] = undefined;
  }

  /** Doubles the capacity and moves the oldest message to the front. */
  private static grow(mailbox: Mailbox): void {
    const size = mailbox.bodies.length;
    mailbox.bodies = doubled(mailbox.bodies, mailbox.head);
    mailbox.details = doubled(mailbox.details, mailbox.head * DETAILS);
    mailbox.mask = size * 2 - 1;
    mailbox.head = 0;
  }
}

function doubled<T>(slots: readonly T[], head: number): T[] {
  const room = new Array<T>(slots.length);
  return head === 0 ? slots.concat(room) : slots.slice(head).concat(slots.slice(0, head), room);
}
