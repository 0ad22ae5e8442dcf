/** The trials on disk, a record each: written when one begins and when it ends, so that a study which crashes knows them all. */

import { type Context, getDoubleWritten, putDoubleWritten } from "../../../../engine/kernel/index.ts";
import { FORGETS_RESULTS } from "./bugs.ts";
import { STUDY } from "./names.ts";
import { reported, type StudyTrial, type TrialLog } from "./trial-log.ts";

const recordOf = (trial: number): string => `${STUDY}/${trial}`;

export function saveTrial(ctx: Context, trial: StudyTrial): void {
  putDoubleWritten(ctx, recordOf(trial.number), trial);
}

/** Loads all trials from disk. Their numbers have no gaps. */
export function recallTrials(ctx: Context): TrialLog {
  const trials: StudyTrial[] = [];
  for (;;) {
    const record = getDoubleWritten(ctx, recordOf(trials.length)) as StudyTrial | undefined;
    if (record === undefined) return trials;
    const isForgotten = ctx.hasDefect(FORGETS_RESULTS) && record.state !== "running";
    trials.push(isForgotten ? reported(record, [], "fail", record.endedUs ?? 0) : record);
  }
}
