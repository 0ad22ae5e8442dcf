/** The scenarios of this folder. */

import { type Scenario, withMessages } from "#beam/world/scenario.ts";
import { en } from "../text/en.ts";
import { million } from "./million.ts";
import { thousandNodes } from "./thousand-nodes.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ en }, [million, thousandNodes()]);
