/** Keeps the ages of what a study remembers when the coordinator's clock goes back. */

import { putTrial, reviseStudy } from "../log/index.ts";
import { type Draft, type Memory, TUNING } from "../model/index.ts";

function earlierBy(memory: Memory, byUs: number): Memory {
  const withTime = <T extends { readonly atUs: number }>(one: T): T => ({ ...one, atUs: one.atUs - byUs });
  // 0 stands for "never".
  const moved = (atUs: number): number => atUs && atUs - byUs;
  return {
    ...memory,
    changedUs: moved(memory.changedUs),
    quietUs: memory.quietUs - byUs,
    missedUs: memory.missedUs - byUs,
    holdUntilUs: moved(memory.holdUntilUs),
    waitUntilUs: moved(memory.waitUntilUs),
    earlier: memory.earlier.map((one) => ({ ...one, leftUs: one.leftUs - byUs })),
    failures: memory.failures.map(withTime),
    ...(memory.rise && { rise: withTime(memory.rise) }),
    ...(memory.clusterWin && { clusterWin: withTime(memory.clusterWin) }),
  };
}

export function setClockBack(draft: Draft, byUs: number): void {
  const { studies, trials } = draft.state[TUNING];
  for (const [id, { memory, sinceUs }] of Object.entries(studies))
    if (memory !== undefined)
      reviseStudy(draft, id, { sinceUs: sinceUs - byUs, memory: earlierBy(memory, byUs) });
  for (const trial of trials)
    if (trial.readings !== undefined)
      putTrial(draft, {
        ...trial,
        readings: { ...trial.readings, measuredUs: trial.readings.measuredUs - byUs },
      });
}
