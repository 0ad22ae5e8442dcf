/** The scenarios of this feature. */

import type { Scenario } from "../../../engine/world/scenario.ts";
import { million } from "./million.ts";
import { thousandNodes } from "./thousand-nodes.ts";

export const SCENARIOS: readonly Scenario[] = [million, thousandNodes()];
