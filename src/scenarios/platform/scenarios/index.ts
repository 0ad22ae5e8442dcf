/** The scenarios of this feature. */

import type { Scenario } from "#beam/world/scenario.ts";
import { platform } from "./platform.ts";

export const SCENARIOS: readonly Scenario[] = [platform];
