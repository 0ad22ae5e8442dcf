/** The scenarios of this feature. */

import type { Scenario } from "../../../engine/world/scenario.ts";
import { allOrNothing } from "./all-or-nothing.ts";
import { openAllHours } from "./open-all-hours.ts";
import { whoGetsTheGpu } from "./who-gets-the-gpu.ts";

export const SCENARIOS: readonly Scenario[] = [whoGetsTheGpu, allOrNothing, openAllHours];
