/** The platform's actions, for the catalog. */

import type { ActionSpec } from "#beam/world/faults/action-spec.ts";
import { CLUSTER_ACTIONS } from "#mabeam/platform/index.ts";

export const ACTIONS: readonly ActionSpec[] = CLUSTER_ACTIONS;
