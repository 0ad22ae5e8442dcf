/** The scenarios of this folder. */

import { type Scenario, withMessages } from "#beam/world/scenario.ts";
import { en } from "../text/en.ts";
import { bottleneck } from "./bottleneck.ts";
import { overload } from "./overload.ts";
import { readElsewhere } from "./read-elsewhere.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ en }, [bottleneck, readElsewhere, overload]);
