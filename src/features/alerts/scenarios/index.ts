/** The scenarios of this feature. */

import type { Scenario } from "../../../engine/world/scenario.ts";
import { onCall } from "./on-call.ts";
import { wakeMe } from "./wake-me.ts";

export const SCENARIOS: readonly Scenario[] = [wakeMe, onCall];
