/** Domain events of the registry's test bench. `summary` is the result as a sentence. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "#foundation/telemetry/index.ts";

export const BENCH_EVENTS = {
  "registry.drill_finished": {
    description: "An attempt to reproduce a fault of the legacy registry has ended.",
    importance: 3,
    measurements: [],
    metadata: ["fault", "isReproduced", "summary"],
  },
  "registry.storm_finished": {
    description:
      "A lookup storm has ended. failed: a held name was not found; stale: an answer was out of date.",
    importance: 3,
    measurements: ["lookups", "failed", "stale", "lost", "writes"],
    metadata: ["summary"],
  },
  "registry.cleanup_finished": {
    description: "The clean-up of a namespace has reported its result.",
    importance: 3,
    measurements: ["stopped", "left"],
    metadata: ["namespace", "summary"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof BENCH_EVENTS, { isReproduced: boolean }> {}
}
