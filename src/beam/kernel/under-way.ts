/** Finds the messages that are still in transit or queued on a node, so that a page or a checker can tell a late message from a lost one. */

import { TIMER } from "./later.ts";
import type { Node } from "./node.ts";
import { SIGNAL_STRIDE } from "./signal-queue.ts";
import type { Term } from "./term.ts";

/**
 * Queues and outboxes store each signal as `SIGNAL_STRIDE` consecutive array elements. This is the offset of the body among
 * them.
 */
const BODY = 3;

function bodiesIn(flat: readonly unknown[]): readonly Term[] {
  return flat.filter((_, at) => at % SIGNAL_STRIDE === BODY) as Term[];
}

/** The bodies of the signals that travel to this node, or wait in its queues, timers, mailboxes and outboxes. */
export function bodiesUnderWay(node: Node): readonly Term[] {
  return [
    ...node.inbound.entries().map(({ signal }) => signal.body),
    ...node.held.map(({ body }) => body),
    ...bodiesIn(node.arrivals.toArray()),
    ...node.later
      .entries()
      .flatMap(({ handle, item }) => (item === TIMER ? [node.timers.message(handle)] : [])),
    ...node.slots.flatMap((process) =>
      process === undefined
        ? []
        : [...bodiesIn(process.rare?.outbox ?? []), ...process.mail().map(({ body }) => body)],
    ),
  ];
}
