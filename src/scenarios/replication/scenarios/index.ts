/** The scenarios of this folder. */

import type { Scenario } from "#beam/world/scenario.ts";
import { lastSeats } from "./last-seats.ts";

export const SCENARIOS: readonly Scenario[] = [lastSeats];
