/** The sentences for all events of the platform. */

import type { EventMessages } from "#beam/world/messages.ts";
import { TEST_MESSAGES, TUNING_MESSAGES } from "#mabeam/platform/index.ts";
import { en } from "./en.ts";
import { FOUNDATION_MESSAGES } from "./foundation.ts";
import { PLAIN_TUNING_MESSAGES } from "./tuning.ts";

export const PLATFORM_MESSAGES: EventMessages = {
  ...FOUNDATION_MESSAGES,
  ...TEST_MESSAGES,
  ...TUNING_MESSAGES,
  ...PLAIN_TUNING_MESSAGES,
  ...en,
};
