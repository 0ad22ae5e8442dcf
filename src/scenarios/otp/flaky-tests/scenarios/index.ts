/** The scenarios of this feature. */

import { type Scenario, withMessages } from "../../../../engine/world/scenario.ts";
import { de } from "../text/de.ts";
import { labels } from "../text/labels.ts";
import { trueTests } from "./true-tests.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ de, labels }, [trueTests]);
