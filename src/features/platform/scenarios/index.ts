/** The scenarios of this feature. */

import { type Scenario, withMessages } from "../../../engine/world/scenario.ts";
import { FOUNDATION_MESSAGES } from "../foundation/index.ts";
import { TEST_MESSAGES } from "../test-suites/result.ts";
import { en } from "../text/en.ts";
import { platform } from "./platform.ts";

export const SCENARIOS: readonly Scenario[] = withMessages(
  { en: { ...FOUNDATION_MESSAGES, ...TEST_MESSAGES, ...en } },
  [platform],
);
