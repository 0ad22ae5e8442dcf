/** The scenarios of this folder. */

import { type Scenario, withMessages } from "#beam/world/scenario.ts";
import { en } from "../text/en.ts";
import { labels } from "../text/labels.ts";
import { onCall } from "./on-call.ts";
import { wakeMe } from "./wake-me.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ en, labels }, [wakeMe, onCall]);
