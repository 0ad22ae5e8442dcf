/** The scenarios of this feature. */

import type { Scenario } from "../../../engine/world/scenario.ts";
import { platform } from "./platform.ts";

export const SCENARIOS: readonly Scenario[] = [platform];
