/** The scenarios of this folder. */

import { type Scenario, withMessages } from "#beam/world/scenario.ts";
import { en } from "../text/en.ts";
import { bullyElection } from "./bully-election.ts";
import { clusterServices } from "./cluster-services.ts";
import { sharedPress } from "./shared-press.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ en }, [
  clusterServices,
  bullyElection,
  sharedPress,
]);
