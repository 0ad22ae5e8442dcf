/** The scenarios of this folder. */

import { type Scenario, withMessages } from "#beam/world/scenario.ts";
import { en } from "../text/en.ts";
import { tuneDigits } from "./tune-digits.ts";
import { tuneTogether } from "./tune-together.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ en }, [tuneDigits, tuneTogether]);
