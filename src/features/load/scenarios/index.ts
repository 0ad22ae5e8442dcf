/** The scenarios of this feature. */

import type { Scenario } from "../../../engine/world/scenario.ts";
import { bottleneck } from "./bottleneck.ts";
import { overload } from "./overload.ts";
import { readElsewhere } from "./read-elsewhere.ts";

export const SCENARIOS: readonly Scenario[] = [bottleneck, readElsewhere, overload];
