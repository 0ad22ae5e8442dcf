/**
 * Temporary checkpoints just behind the current time, taken during replay. They keep a step back cheap after a seek, even when
 * the regular checkpoints are sparse.
 *
 * Invariant: at most `NEAR_MAX`, of one branch, in time order; they do not count against the budget.
 */

import { SECOND_US } from "#beam/base/index.ts";
import type { Run } from "../run/run.ts";
import type { Branch } from "./branch.ts";
import { type Checkpoint, isBefore, markPlace, momentOf, type Place } from "./checkpoint.ts";

const NEAR_MAX = 6;

/** Whether a replay is in its last second or last eighth. Temporary checkpoints before that would be replaced unused. */
export function isApproaching(fromUs: number, nowUs: number, targetUs: number): boolean {
  return targetUs - nowUs <= Math.max(SECOND_US, (targetUs - fromUs) / 8);
}

export class Near {
  #branch: Branch | undefined;
  #line: Checkpoint[] = [];

  /** The latest for which the test holds. */
  latest(branch: Branch, isEarlyEnough: (checkpoint: Checkpoint) => boolean): Checkpoint | undefined {
    return branch === this.#branch ? this.#line.findLast(isEarlyEnough) : undefined;
  }

  /** Takes a temporary checkpoint if the last one, or `previous`, is at least `gap` of work behind. */
  leave(
    run: Run,
    branch: Branch,
    previous: Place | undefined,
    { work, gap }: { work: number; gap: number },
  ): void {
    const now = momentOf(run);
    this.#line = branch === this.#branch ? this.#line.filter((one) => isBefore(one, now)) : [];
    this.#branch = branch;
    const last = this.#line.at(-1);
    const behind = Math.max(last?.work ?? 0, previous?.work ?? 0);
    if (work - behind < gap) return;
    this.#line = [...this.#line.slice(1 - NEAR_MAX), markPlace(run, work)];
  }
}
