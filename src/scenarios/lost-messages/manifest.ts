/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "lost-messages",
  title: "Lost messages",
  scenarios: [
    {
      id: "lost-reply",
      title: "RPC with a lost reply",
      variantOf: "cluster-services",
      summary:
        "A shop repeats a call until the bank answers. Lose the first reply: how much does the customer pay?",
      question: "A shop repeats its request if the bank's reply is lost. What does the customer pay?",
      keywords: ["remote procedure call", "duplicate request", "idempotency", "at-least-once"],
      position: 372,
      defaultSpeed: 0.1,
      opensWith: "messages",
    },
    {
      id: "partial-broadcast",
      title: "Broadcast with a crashing sender",
      variantOf: "last-seats",
      summary:
        "A node repeats its news until three others acknowledge it. Lose two messages and crash the sender: who knows the news?",
      question: "n1 tells three nodes about a sale. Do they all learn of it if n1 crashes?",
      keywords: ["best-effort broadcast", "retransmission"],
      position: 374,
      defaultSpeed: 0.1,
      opensWith: "messages",
    },
    {
      id: "stale-primary",
      title: "Primary-backup with a replaced primary",
      variantOf: "last-seats",
      summary:
        "A view service replaces a primary that is only cut off. Can the old primary still answer a read, or sell a seat?",
      question: "Can a main server that was replaced without knowing it mislead a buyer?",
      keywords: ["view service", "passive replication"],
      position: 376,
      defaultSpeed: 0.1,
      opensWith: "messages",
    },
  ],
  pages: [{ id: "messages", title: "Messages", hint: "A protocol, one message at a time" }],
} as const satisfies FolderManifest;
