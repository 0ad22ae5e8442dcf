/** The scenarios of this feature. */

import { type Scenario, withMessages } from "../../../../engine/world/scenario.ts";
import { de } from "../text/de.ts";
import { lastSeats } from "./last-seats.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ de }, [lastSeats]);
