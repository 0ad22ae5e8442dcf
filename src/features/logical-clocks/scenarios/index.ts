/** The scenarios of this feature. */

import type { Scenario } from "../../../engine/world/scenario.ts";
import { letters } from "./letters.ts";

export const SCENARIOS: readonly Scenario[] = [letters];
