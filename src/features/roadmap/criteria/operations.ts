/** The criteria on distributed operation, telemetry and alerts. */

import type { Criterion } from "./criterion.ts";

export const OPERATIONS_CRITERIA: readonly Criterion[] = [];
