/** The scenarios of this feature. */

import type { Scenario } from "../../../engine/world/scenario.ts";
import { trueTests } from "./true-tests.ts";

export const SCENARIOS: readonly Scenario[] = [trueTests];
