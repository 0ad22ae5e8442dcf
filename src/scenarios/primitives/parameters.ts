/** The feature's parameters. The page's form loads this file, so it imports no model. */

import { err, ok, type Result } from "#beam/base/index.ts";
import { quoted } from "#beam/world/faults/tokens.ts";
import type { ParameterSpec, Parameters, ParametersOf } from "#beam/world/scenario.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import { PARTIES_MAX } from "./model/protocol.ts";

export const TASKS_PER_MINUTE = {
  name: "tasksPerMinute",
  title: "Compute budget (tasks per agent and minute)",
  initial: 60,
  // It gives a team of one a task in each period.
  min: 15,
  max: 60_000,
  isWhole: true,
} as const satisfies ParameterSpec;

export const ARRIVALS = {
  name: "arrivalsMs",
  title: "When each agent reaches the barrier (ms, like 50/75/180)",
  initial: "0",
} as const satisfies ParameterSpec;

export type PrimitivesParameters = PlatformParameters &
  ParametersOf<[typeof TASKS_PER_MINUTE, typeof ARRIVALS]>;

/** A later arrival would run into the next round. */
const ARRIVAL_MAX_MS = 800;

export function arrivalsUsOf(parameters: Parameters): Result<readonly number[]> {
  const text = String(parameters[ARRIVALS.name]);
  const parts = text.split(/[/,]/, PARTIES_MAX + 1).map((part) => part.trim());
  const isTime = (part: string): boolean => /^\d{1,3}$/.test(part) && Number(part) <= ARRIVAL_MAX_MS;
  if (parts.length <= PARTIES_MAX && parts.every(isTime))
    return ok(parts.map((part) => 1_000 * Number(part)));
  return err(
    `arrivalsMs must be up to ${PARTIES_MAX} whole numbers from 0 to ${ARRIVAL_MAX_MS}, like 50/75/180; got ${quoted(text)}`,
  );
}
