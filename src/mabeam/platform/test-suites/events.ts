/** The event of the test runner. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "#foundation/telemetry/index.ts";

export const TEST_EVENTS = {
  "test.finished": {
    description: "A test of the platform's own suites has a verdict.",
    importance: 1,
    measurements: [],
    metadata: ["suite", "test", "verdict"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof TEST_EVENTS> {}
}
