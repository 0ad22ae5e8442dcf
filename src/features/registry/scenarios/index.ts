/** The scenarios of this feature. */

import type { Scenario } from "../../../engine/world/scenario.ts";
import { splitHealRegistry } from "./split-heal-registry.ts";
import { unusedSetting } from "./unused-setting.ts";

export const SCENARIOS: readonly Scenario[] = [unusedSetting, splitHealRegistry];
