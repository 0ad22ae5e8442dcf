/** The scenarios of this feature. */

import { type Scenario, withMessages } from "../../../engine/world/scenario.ts";
import { PLATFORM_MESSAGES } from "../text/messages.ts";
import { platform } from "./platform.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ en: PLATFORM_MESSAGES }, [platform]);
