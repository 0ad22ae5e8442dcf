/**
 * Tells a condition that a reader has not met from one whose words the figure no longer has.
 *
 * The reader's run cannot show this, because some words appear only once the goal is met. But `chapter check` has proved to
 * the author that the start misses the goal and that the solution meets it. If missing words break either, they are gone.
 */

import type { Check } from "../model/check.ts";
import type { Verdict } from "../model/judge-goal.ts";

/** The verdicts of the author's two runs, which are made only when they are needed. A run that fails has none. */
export interface ReferenceRuns {
  readonly atStart: () => Promise<readonly Verdict[]>;
  readonly withSolution: () => Promise<readonly Verdict[]>;
}

const TEXT_KINDS: readonly Check["kind"][] = ["outcome", "shows", "story", "count"];

async function isOutdated(verdict: Verdict, index: number, runs: ReferenceRuns): Promise<boolean> {
  const { condition, occurs, isMet, mistake } = verdict;
  if (occurs || mistake !== undefined || !TEXT_KINDS.includes(condition.check.kind)) return false;
  if (isMet) {
    // A `not` or a count of zero holds in every run once its words are gone.
    const start = await runs.atStart();
    return start[index]?.occurs === false && start.every((one) => one.isMet);
  }
  const solved = (await runs.withSolution())[index];
  if (solved === undefined || solved.occurs || solved.isMet) return false;
  // If the start meets the condition, the figure still has its words, and another value may meet the goal.
  return (await runs.atStart())[index]?.isMet !== true;
}

/** `verdicts` are those of one run, for all conditions of the goal. An outdated condition is never met. */
export async function markOutdated(
  verdicts: readonly Verdict[],
  runs: ReferenceRuns,
): Promise<readonly Verdict[]> {
  const marked: Verdict[] = [];
  for (const [index, verdict] of verdicts.entries())
    marked.push(
      (await isOutdated(verdict, index, runs)) ? { ...verdict, isMet: false, isOutdated: true } : verdict,
    );
  return marked;
}
