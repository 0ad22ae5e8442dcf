/** The three runs that show what memory saves, and which of them can be started next. */

import type { Arm, ArmJob } from "../jobs.ts";

export type ArmName = "withMemory" | "withoutMemory" | "stoppedEarly";

/**
 * `stoppedEarly` has no memory, and only as many trials as `withMemory`. An arm is missing until it has been computed.
 * Stopping early is the simple way to save the same work, so memory is a success only where it beats that arm.
 */
export type Arms = { readonly [Name in ArmName]?: Arm | undefined };

export interface Comparison extends Arms {
  readonly seconds: number;
  readonly problem: string | null;
}

/** The first two run side by side and give the main result. The third needs it, and is pointless if memory saved nothing. */
export function nextArms({ withMemory, withoutMemory, stoppedEarly }: Arms): readonly ArmName[] {
  if (withMemory === undefined || withoutMemory === undefined) return ["withMemory", "withoutMemory"];
  return stoppedEarly === undefined && withMemory.trials < withoutMemory.trials ? ["stoppedEarly"] : [];
}

export function jobOf(name: ArmName, run: Omit<ArmJob, "trialsMax">, { withMemory }: Arms): ArmJob {
  return {
    ...run,
    parameters: { ...run.parameters, useMemory: name === "withMemory" },
    ...(name === "stoppedEarly" && withMemory !== undefined && { trialsMax: withMemory.trials }),
  };
}
