/** The verdict on a recorded history: of registers or of locks, by its operations. */

import { decide } from "./decide.ts";
import { createLockModel } from "./models/lock.ts";
import { createRegisterModel } from "./models/register.ts";
import type { Operation } from "./operation.ts";
import type { Verdict } from "./verdict.ts";

/** How old, in µs, a stale read may be unless said: a partition of some seconds. */
export const LAG_US = 10_000_000;

export function judgeRegisters(history: readonly Operation[], lagUs = LAG_US): Verdict {
  const stale = { op: "read_stale", readsAs: "read", lagUs };
  const hasStale = history.some(({ op }) => op === stale.op);
  return decide(history, createRegisterModel(), hasStale ? { stale } : {});
}

/** Locks when somebody has acquired one, else registers, whose stale reads are held against their weaker promise. */
export function judgeHistory(history: readonly Operation[], lagUs = LAG_US): Verdict {
  const isOfLocks = history.some(({ op }) => op === "acquire");
  return isOfLocks ? decide(history, createLockModel()) : judgeRegisters(history, lagUs);
}
