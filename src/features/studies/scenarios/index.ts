/** The scenarios of this feature. */

import type { Scenario } from "../../../engine/world/scenario.ts";
import { tuneDigits } from "./tune-digits.ts";
import { tuneTogether } from "./tune-together.ts";

export const SCENARIOS: readonly Scenario[] = [tuneDigits, tuneTogether];
