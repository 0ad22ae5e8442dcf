/** Why a supervisor could not start a crashed child again, as plain data and as one sentence. */

import { formatCount } from "../figures/numbers.ts";

export interface FailedRestart {
  readonly child: string;
  /** The number of starts that failed. Each counts towards the supervisor's restart intensity. */
  readonly attempts: number;
  /** The time of the last attempt. */
  readonly atUs: number;
  /** The last attempt's error as OTP prints it, from the innermost child that failed to start. */
  readonly reason: string;
  /** For `already_started`, the process that held the name. `isOld`: it was part of the crashed subtree, which was still shutting down. */
  readonly holder?: { readonly name: string; readonly isOld: boolean } | undefined;
  /** Whether an earlier attempt failed for another reason. */
  readonly isMixed: boolean;
}

/** For example: "12 restarts of agent_layer failed, because the old placement_sup still held its name (already_started)." */
export function failedRestartText({ child, attempts, reason, holder, isMixed }: FailedRestart): string {
  const starts = attempts === 1 ? "A restart" : `${formatCount(attempts)} restarts`;
  const why =
    holder === undefined
      ? `with reason ${reason}`
      : `because ${holder.isOld ? `the old ${holder.name} still held its name` : "another process held its name"} (already_started)`;
  return `${starts} of ${child} failed${isMixed ? ", the last" : holder ? "," : ""} ${why}.`;
}
