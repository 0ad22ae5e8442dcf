/** The scenarios of this folder. */

import { type Scenario, withMessages } from "#beam/world/scenario.ts";
import { en } from "../text/en.ts";
import { letters } from "./letters.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ en }, [letters]);
