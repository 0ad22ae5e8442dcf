/** The scenarios of this folder. */

import { type Scenario, withMessages } from "#beam/world/scenario.ts";
import { en } from "../text/en.ts";
import { eightAgents } from "./eight-agents.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ en }, [eightAgents]);
