/** The criteria on the process registry. */

import type { Criterion } from "./criterion.ts";

export const REGISTRY_CRITERIA: readonly Criterion[] = [];
