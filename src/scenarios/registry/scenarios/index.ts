/** The scenarios of this folder. */

import { type Scenario, withMessages } from "#beam/world/scenario.ts";
import { en } from "../text/en.ts";
import { splitHealRegistry } from "./split-heal-registry.ts";
import { unusedSetting } from "./unused-setting.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ en }, [unusedSetting, splitHealRegistry]);
