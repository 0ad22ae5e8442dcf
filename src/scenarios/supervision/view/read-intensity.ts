/** The branch of `let-it-crash` with a restart limit: its worker's latest crashes, and what became of its supervisor. */

import { eventsOfNames } from "#analysis/run/event-index.ts";
import type { Run } from "#analysis/run/run.ts";
import { readTree } from "#beam/world/read-tree.ts";
import { FAULTY, INTENSITY_PERIOD_S } from "../model/faulty.ts";
import type { LetItCrashParameters } from "../scenarios/let-it-crash.ts";

export interface Crash {
  readonly atUs: number;
  /** How many restarts the supervisor counted within its period, this one included. */
  readonly counted: number;
}

export interface Intensity {
  readonly limit: number;
  readonly periodS: number;
  /** Those that the supervisor counted at the last one, oldest first. Of very many, only the newest. */
  readonly crashes: readonly Crash[];
  /** The supervisor's exit, if no crash has come after it. */
  readonly exit: { readonly atUs: number; readonly hasGivenUp: boolean } | null;
  readonly isRootRunning: boolean;
  readonly isSupervisorRunning: boolean;
  /** False while the worker is down, and in a crash loop. */
  readonly takesJobs: boolean;
}

const BRANCH = "budget";
const CRASHES_MAX = 8;

export function readIntensity({ world, domain }: Run): Intensity {
  const [node] = world.nodes;
  const rows = node?.up ? readTree(node).rows : [];
  const counts = eventsOfNames(domain, "otp.child_restarted", "otp.restart_intensity_reached")
    .filter(({ data }) => data.id === FAULTY)
    .map(({ atUs, name, data }) => ({
      atUs,
      counted: name === "otp.child_restarted" ? data.restartsInWindow : data.restarts,
    }));
  const last = counts.at(-1);
  const { intensity: limit = 0 }: LetItCrashParameters = world.parameters;
  const exit = eventsOfNames(domain, "otp.child_terminated").findLast(({ data }) => data.id === BRANCH);
  const isNewest = exit !== undefined && exit.atUs >= (last?.atUs ?? 0);
  const hasGivenUp = isNewest && exit.data.reason === "shutdown" && (last?.counted ?? 0) > limit;
  return {
    limit,
    periodS: INTENSITY_PERIOD_S,
    crashes: isNewest && !hasGivenUp ? [] : counts.slice(-Math.min(CRASHES_MAX, last?.counted ?? 1)),
    exit: isNewest ? { atUs: exit.atUs, hasGivenUp } : null,
    isRootRunning: rows.some(({ label }) => label === "one_for_one"),
    isSupervisorRunning: rows.some(({ label, process }) => label === BRANCH && process !== undefined),
    takesJobs: node?.up === true && node.names.has(FAULTY),
  };
}
