/** What the two kinds of clock say about the order of events. */

import type { TopicOutcome } from "#dashboard/parts/picture/contract.ts";
import type { ClocksData, StampedEvent } from "../view/clocks-view.ts";

export interface Message {
  readonly sent: StampedEvent;
  readonly received: StampedEvent;
}

export function messagesOf({ events }: ClocksData): readonly Message[] {
  return events.flatMap((received) => {
    const sent = events[received.sending ?? -1];
    return sent === undefined ? [] : { sent, received };
  });
}

export function isBackwards({ sent, received }: Message): boolean {
  return received.wallUs < sent.wallUs;
}

export type Relation = "same" | "before" | "after" | "concurrent";

/** Of `a` to `b`, by their vector clocks. */
export function relationOf(a: StampedEvent, b: StampedEvent): Relation {
  const isAtMost = (x: StampedEvent, y: StampedEvent): boolean =>
    x.vector.every((count, node) => count <= (y.vector[node] ?? 0));
  if (isAtMost(a, b)) return isAtMost(b, a) ? "same" : "before";
  return isAtMost(b, a) ? "after" : "concurrent";
}

export function outcomeOf(data: ClocksData): TopicOutcome {
  const messages = messagesOf(data);
  const backwards = messages.filter(isBackwards).length;
  if (messages.length === 0)
    return {
      tone: "pending",
      text: "Three nodes are about to exchange messages, and stamp each event with their own clock.",
    };
  if (backwards > 0)
    return {
      tone: "warning",
      text: `By the wall clocks, ${backwards} of ${messages.length} messages arrived before ${backwards === 1 ? "it was" : "they were"} sent. The vector clocks still have the right order.`,
    };
  const why = data.nodes.every(({ offsetUs }) => offsetUs === 0) ? "The clocks agree, so" : "So far,";
  return { tone: "neutral", text: `${why} every message is stamped as received after it was sent.` };
}
