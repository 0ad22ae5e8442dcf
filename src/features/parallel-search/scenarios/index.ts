/** The scenarios of this feature. */

import type { Scenario } from "../../../engine/world/scenario.ts";
import { eightAgents } from "./eight-agents.ts";

export const SCENARIOS: readonly Scenario[] = [eightAgents];
