/** The sentence for the test runner's event. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { TEST_EVENTS } from "./events.ts";

export const TEST_MESSAGES = {
  "test.finished": { operator: "Test “{test}” of the {suite} suite: {verdict}." },
} as const satisfies MessagesFor<typeof TEST_EVENTS>;
