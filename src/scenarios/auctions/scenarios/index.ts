/** The scenarios of this folder. */

import { type Scenario, withMessages } from "#beam/world/scenario.ts";
import { en } from "../text/en.ts";
import { allOrNothing } from "./all-or-nothing.ts";
import { openAllHours } from "./open-all-hours.ts";
import { whoGetsTheGpu } from "./who-gets-the-gpu.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ en }, [
  whoGetsTheGpu,
  allOrNothing,
  openAllHours,
]);
