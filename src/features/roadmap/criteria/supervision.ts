/** The criteria on supervision and recovery. */

import type { Criterion } from "./criterion.ts";

export const SUPERVISION_CRITERIA: readonly Criterion[] = [];
