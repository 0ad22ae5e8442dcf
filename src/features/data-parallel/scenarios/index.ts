/** The scenarios of this feature. */

import type { Scenario } from "../../../engine/world/scenario.ts";
import { straggler } from "./straggler.ts";

export const SCENARIOS: readonly Scenario[] = [straggler];
