/** The scenarios of this folder. */

import { type Scenario, withMessages } from "#beam/world/scenario.ts";
import { labels } from "../text/labels.ts";
import { failFast } from "./fail-fast.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ labels }, [failFast]);
