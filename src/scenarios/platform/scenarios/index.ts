/** The scenarios of this folder. */

import type { Scenario } from "#beam/world/scenario.ts";
import { platform } from "./platform.ts";

export const SCENARIOS: readonly Scenario[] = [platform];
