/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "load",
  title: "Load and backpressure",
  scenarios: [
    {
      id: "bottleneck",
      title: "Bottleneck",
      group: "Load",
      summary:
        "One server can answer 500 calls a second, and 600 come. When does the first caller give up, and when was its call lost?",
      position: 80,
      defaultSpeed: 2,
      opensWith: "queues",
    },
    {
      id: "read-elsewhere",
      title: "Read somewhere else",
      group: "Load",
      summary:
        "One server keeps a price, and 600 people a second want to know it. Let them ask it, or read a table that it keeps: what is the price of that?",
      position: 90,
      defaultSpeed: 1,
      opensWith: "telemetry",
    },
    {
      id: "overload",
      title: "Overload",
      group: "Load",
      summary:
        "Four servers get more than they can do: one keeps everything, two throw something away, one makes its source wait. Who pays?",
      position: 100,
      defaultSpeed: 1,
      opensWith: "queues",
    },
  ],
  pages: [
    {
      id: "queues",
      title: "Queues",
      hint: "Who waits for whom, how long, and what becomes of those without room",
      key: "0",
      icon: "M3 6v8M6 6v8M9 6v8M12.5 10a2.5 2.5 0 1 0 5 0 2.5 2.5 0 1 0-5 0z",
      group: "Runtime",
      position: 100,
    },
  ],
} as const satisfies FeatureManifest;
