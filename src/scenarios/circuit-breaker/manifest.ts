/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "circuit-breaker",
  title: "Circuit breaker",
  scenarios: [
    {
      id: "fail-fast",
      title: "Circuit breaker, timeout and retry",
      subtitle: "Fail fast",
      chapter: "overload",
      summary:
        "Three shops depend on a review service that hangs. One waits for the timeout, one retries and one uses a circuit breaker.",
      question: "When a service hangs, should its callers wait, retry, or stop calling it?",
      keywords: ["circuit breaker", "fallback", "retry storm", "cascading failure", "graceful degradation"],
      position: 110,
      defaultSpeed: 1,
      opensWith: "shops",
      preset: { sickForS: 0 },
    },
  ],
  pages: [{ id: "shops", title: "Shops", hint: "Each shop's connection pool and circuit breaker" }],
} as const satisfies FolderManifest;
