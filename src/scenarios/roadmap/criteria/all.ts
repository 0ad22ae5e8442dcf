/** Every criterion: the four phases in order, then the global metrics. */

import { CALL_CRITERIA } from "./calls.ts";
import type { Criterion, Phase } from "./criterion.ts";
import { OPERATIONS_CRITERIA } from "./operations.ts";
import { REGISTRY_CRITERIA } from "./registry.ts";
import { SESSION_CALL_CRITERIA } from "./session-calls.ts";
import { SUPERVISION_CRITERIA } from "./supervision.ts";
import { TESTING_CRITERIA } from "./testing.ts";

const PHASES: readonly Phase[] = [1, 2, 3, 4, "global"];

const LISTED = [
  ...REGISTRY_CRITERIA,
  ...SUPERVISION_CRITERIA,
  ...CALL_CRITERIA,
  ...SESSION_CALL_CRITERIA,
  ...TESTING_CRITERIA,
  ...OPERATIONS_CRITERIA,
];

export const CRITERIA: readonly Criterion[] = PHASES.flatMap((phase) =>
  LISTED.filter((criterion) => criterion.phase === phase),
);
