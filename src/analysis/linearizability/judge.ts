/** Checks a recorded history against the register or lock model, depending on its operations. */

import { decide } from "./decide.ts";
import { createLockModel } from "./models/lock.ts";
import { createRegisterModel } from "./models/register.ts";
import type { Operation } from "./operation.ts";
import type { Verdict } from "./verdict.ts";

/** Default maximum age of a stale read in µs, enough for a partition of some seconds. */
export const LAG_US = 10_000_000;

export function judgeRegisters(history: readonly Operation[], lagUs = LAG_US): Verdict {
  const stale = { op: "read_stale", readsAs: "read", lagUs };
  const hasStale = history.some(({ op }) => op === stale.op);
  return decide(history, createRegisterModel(), hasStale ? { stale } : {});
}

/** Uses the lock model if the history has an `acquire`, else the register model, with the weaker guarantee for stale reads. */
export function judgeHistory(history: readonly Operation[], lagUs = LAG_US): Verdict {
  const isOfLocks = history.some(({ op }) => op === "acquire");
  return isOfLocks ? decide(history, createLockModel()) : judgeRegisters(history, lagUs);
}
