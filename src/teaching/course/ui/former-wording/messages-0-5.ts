/** What the message diagram of 0.5.0 said about the stale read of a replaced primary. */

import { nodeName } from "../../../../engine/base/index.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

export function formerWords({ assigns: { data } }: FormerInput<"messages">): FormerWords {
  // At a step, the sentence tells that step, as it still does.
  if (data === null || data.faults.length > 0) return {};
  const { messages, participants, nowUs } = data;
  if (messages.some(({ sentUs, arrivesUs }) => sentUs === nowUs || arrivesUs === nowUs)) return {};
  const delivered = messages.filter(({ fate }) => fate === "delivered");
  for (const { message, from, to } of messages) {
    const buyer = participants[to]?.state;
    if (message.kind !== "free" || buyer?.role !== "buyer") continue;
    const askedUs = messages.find((one) => one.from === to && one.message.kind === "read")?.sentUs ?? 0;
    const wasSold = delivered.some(
      (one) => one.message.kind === "yours" && one.message.seat === message.seat && one.arrivesUs < askedUs,
    );
    if (!wasSold) continue;
    const text = `${nodeName(from)} told ${buyer.name} that seat ${message.seat} is free after it had been sold.`;
    const isRefused = delivered.some((one) => one.message.kind === "refused");
    return {
      outcome: isRefused ? `${text} It could not sell the seat again, because its old backup refused.` : text,
    };
  }
  return {};
}
