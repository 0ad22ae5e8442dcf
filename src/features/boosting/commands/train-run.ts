/** Runs a training to its end, and shows its progress on standard error. */

import type { Run } from "../../../analysis/run/run.ts";
import { startLine } from "../../../host/node/progress.ts";
import type { BoostingReading } from "../readings.ts";
import { progressText, runToEnd } from "../run-to-end.ts";

/** A log, unlike a terminal, keeps every line. */
const LOG_EVERY_MS = 10_000;

/** Why the training did not finish, if it did not. */
export function runTraining(run: Run): string | undefined {
  const progress = startReporting();
  const problem = runToEnd(run, progress.show);
  progress.clear();
  return problem;
}

/** A terminal gets one line that is redrawn. Anything else gets a line for each phase, and one more now and then. */
function startReporting(): { readonly show: (reading: BoostingReading) => void; readonly clear: () => void } {
  const line = startLine();
  let [phase, dueMs] = ["", 0];
  return {
    show(reading) {
      if (process.stderr.isTTY) return line.draw(() => progressText(reading));
      if (reading.phase === "done" || (reading.phase === phase && performance.now() < dueMs)) return;
      [phase, dueMs] = [reading.phase, performance.now() + LOG_EVERY_MS];
      process.stderr.write(`${progressText(reading)}\n`);
    },
    clear: line.clear,
  };
}
