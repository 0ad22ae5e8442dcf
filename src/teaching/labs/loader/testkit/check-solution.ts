/** A whole check at once, without its progress. */

import { type CheckOptions, checkSteps } from "../../model/check.ts";
import type { LabSession } from "../../model/lab.ts";
import type { LabResult } from "../../model/results.ts";

export function checkSolution(session: LabSession, options: CheckOptions): LabResult {
  const steps = checkSteps(session, options);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
