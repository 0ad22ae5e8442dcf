/** The scenarios of this feature. */

import type { Scenario } from "../../../engine/world/scenario.ts";
import { bullyElection } from "./bully-election.ts";
import { clusterServices } from "./cluster-services.ts";
import { sharedPress } from "./shared-press.ts";

export const SCENARIOS: readonly Scenario[] = [clusterServices, bullyElection, sharedPress];
