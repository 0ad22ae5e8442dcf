/** The scenarios of this feature. */

import { type Scenario, withMessages } from "../../../../engine/world/scenario.ts";
import { de } from "../text/de.ts";
import { en } from "../text/en.ts";
import { splitHealRegistry } from "./split-heal-registry.ts";
import { unusedSetting } from "./unused-setting.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ en, de }, [unusedSetting, splitHealRegistry]);
