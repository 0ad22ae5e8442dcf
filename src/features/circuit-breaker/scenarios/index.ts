/** The scenarios of this feature. */

import type { Scenario } from "../../../engine/world/scenario.ts";
import { failFast } from "./fail-fast.ts";

export const SCENARIOS: readonly Scenario[] = [failFast];
