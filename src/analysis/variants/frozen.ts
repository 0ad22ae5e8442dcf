/** Whether an operator has kept the agents from tuning a variable, so that a verdict must not charge them with the run. */

import { outcomesOf } from "../run/input-outcomes.ts";
import type { Run } from "../run/run.ts";

export function wasFrozen(run: Run, name: string): boolean {
  return outcomesOf(run).some(
    ({ action, status }) => action.kind === "freeze" && action.target === name && status === "done",
  );
}
