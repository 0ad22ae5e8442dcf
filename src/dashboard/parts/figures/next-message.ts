/** Moves a run to the next step of its protocol. The button of a figure, that of the dashboard and the slides share it. */

import type { Stepping } from "../picture/contract.ts";

interface Moment {
  readonly nowUs: number;
  readonly stepping?: Stepping | undefined;
}

/**
 * It only goes forwards, so nothing is shown before it has happened. It also stops at `endUs`, at an invariant violation,
 * and when `seek` returns a moment without `stepping`, which is how a caller cancels it.
 */
export async function toNextMessage<M extends Moment>(
  from: M,
  endUs: number,
  seek: (us: number) => Promise<M>,
): Promise<M> {
  let moment = from;
  while (moment.stepping !== undefined && moment.nowUs < endUs) {
    const us = Math.min(endUs, Math.max(moment.nowUs + 1, moment.stepping.nextUs ?? endUs));
    moment = await seek(us);
    if (moment.nowUs !== us || moment.stepping?.isAtStep) break;
  }
  return moment;
}

/** How far one press looks ahead in a run that has no end. */
export const LOOKS_AHEAD_US = 1_000_000;
