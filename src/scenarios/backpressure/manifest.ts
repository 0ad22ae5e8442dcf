/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "backpressure",
  title: "Load and backpressure",
  scenarios: [
    {
      id: "bottleneck",
      title: "GenServer bottleneck",
      chapter: "processes",
      summary:
        "One GenServer handles one call at a time. When calls arrive faster than that, its mailbox grows until callers time out.",
      question: "What happens when calls arrive faster than one server process can answer them?",
      keywords: [
        "GenServer",
        "mailbox",
        "call timeout",
        "queueing",
        "throughput",
        "Little's law",
        "synchronous calls",
      ],
      position: 80,
      defaultSpeed: 2,
      opensWith: "queues",
      preset: { callsPerSecond: 8, serviceMs: 100, timeoutMs: 2_000 },
    },
    {
      id: "read-elsewhere",
      title: "ETS reads and CQRS",
      variantOf: "bottleneck",
      summary:
        "Clients read a price through GenServer calls or from an ETS table. Table reads are fast but can be stale.",
      question: "When traffic doubles, should readers ask the server, or read a shared table?",
      keywords: ["ETS", "CQRS", "read-your-writes", "cache", "stale read"],
      position: 90,
      defaultSpeed: 1,
      opensWith: "queues",
      preset: { peoplePerSecond: 30, serviceMs: 25 },
    },
    {
      id: "overload",
      title: "Backpressure and load shedding",
      subtitle: "Say no early",
      chapter: "overload",
      summary:
        "Four servers under the same overload: one has an unbounded mailbox, two shed load and one applies backpressure to its producer.",
      question: "What should a consumer do when messages arrive faster than it can handle them?",
      keywords: ["backpressure", "load shedding", "overload", "bounded queue", "GenStage", "demand"],
      position: 100,
      defaultSpeed: 1,
      opensWith: "queues",
      preset: { callsPerSecond: 8, serviceMs: 100, waitingMax: 6 },
    },
  ],
  pages: [
    {
      id: "queues",
      title: "Queues",
      hint: "Mailbox length, waiting time, timeouts and dropped messages",
      keywords: ["mailbox", "queue length", "latency", "load shedding"],
      key: "0",
      icon: "M3 6v8M6 6v8M9 6v8M12.5 10a2.5 2.5 0 1 0 5 0 2.5 2.5 0 1 0-5 0z",
    },
  ],
} as const satisfies FolderManifest;
