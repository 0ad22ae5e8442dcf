/** The criteria on blocking calls and Comms. */

import type { Criterion } from "./criterion.ts";

export const CALL_CRITERIA: readonly Criterion[] = [];
