/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "rate-limiting",
  title: "Rate limiting",
  scenarios: [
    {
      id: "rate-limiting",
      title: "Rate limiting algorithms",
      chapter: "overload",
      summary:
        "Fixed window, sliding log and token bucket enforce the same limit on the same bursts. Which one lets twice the limit through?",
      question: "Three rate limiters have the same limit. Which lets too much of a burst through?",
      keywords: ["rate limiter", "token bucket", "sliding window", "fixed window", "throttling"],
      position: 95,
      defaultSpeed: 1,
      opensWith: "rate-limits",
      preset: { burstSize: 8 },
    },
  ],
  pages: [
    {
      id: "rate-limits",
      title: "Rate limits",
      hint: "Requests that each algorithm allowed and refused",
      keywords: ["throttling", "token bucket"],
      icon: "M3 5h14M5 16v-5M10 16V8M15 16v-3",
    },
  ],
} as const satisfies FolderManifest;
