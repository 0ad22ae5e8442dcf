/** The sentences for all events of the platform. */

import type { EventMessages } from "../../../engine/world/messages.ts";
import { FOUNDATION_MESSAGES } from "../foundation/index.ts";
import { TEST_MESSAGES } from "../test-suites/result.ts";
import { en } from "./en.ts";

export const PLATFORM_MESSAGES: EventMessages = { ...FOUNDATION_MESSAGES, ...TEST_MESSAGES, ...en };
