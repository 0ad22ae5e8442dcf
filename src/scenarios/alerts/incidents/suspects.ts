/**
 * The possible faults, and the symptom that each inspection would show for them. Diagnosis eliminates those that do not fit.
 *
 * Invariant: nothing here reads the run; `look.ts` maps its metrics to these symptoms.
 */

import type { Action } from "#beam/world/faults/action.ts";

/** The faults that can be behind an alert, by their names in the catalogue. */
const TROUBLES = [
  "slow_node",
  "suspend_process",
  "flood_process",
  "cut_link",
  "loss",
] as const satisfies readonly Action["kind"][];
export type Trouble = (typeof TROUBLES)[number];

/** A fault at a server, such as `n3.cut_link`. */
export type Suspect = string;
/** A transient stall, which is over by the time the alert fires. */
export const NOTHING: Suspect = "nothing";

/** An inspection: `calls` for all servers at once, or one aspect of one server, such as `n3.mail`. */
export type LookId = string;
export const ALL_CALLS: LookId = "calls";
const SIDES = ["mail", "work", "line"] as const;
export type Side = (typeof SIDES)[number];

export function suspectsAmong(servers: readonly string[]): readonly Suspect[] {
  return [NOTHING, ...servers.flatMap((server) => TROUBLES.map((trouble) => `${server}.${trouble}`))];
}

export function looksAt(servers: readonly string[]): readonly LookId[] {
  return [ALL_CALLS, ...servers.flatMap((server) => SIDES.map((side) => `${server}.${side}`))];
}

/** The symptoms of a healthy server. */
export const WELL: Readonly<Record<Side, string>> = { mail: "empty", work: "well", line: "good" };

const SIGNS: Readonly<Record<Trouble, Partial<Record<Side, string>>>> = {
  slow_node: { mail: "full", work: "slow" },
  suspend_process: { mail: "full", work: "none" },
  flood_process: { mail: "full" },
  cut_link: { work: "none", line: "dead" },
  loss: { line: "lossy" },
};

/** The symptom that an inspection would show for this suspect. For `calls`, it is the server whose calls time out. */
export function signIf(suspect: Suspect, look: LookId): string {
  const [server = "", trouble] = suspect.split(".");
  if (look === ALL_CALLS) return suspect === NOTHING ? "" : server;
  const [where, what] = look.split(".") as [string, Side];
  return (where === server ? SIGNS[trouble as Trouble][what] : undefined) ?? WELL[what];
}

/** The suspects that are consistent with an inspection's result. */
export function fitting(suspects: readonly Suspect[], look: LookId, sign: string): readonly Suspect[] {
  return suspects.filter((suspect) => signIf(suspect, look) === sign);
}

/** The inspection that leaves the fewest suspects in the worst case. Ties go to the first. */
export function bestLook(suspects: readonly Suspect[], looks: readonly LookId[]): LookId | undefined {
  let best: LookId | undefined;
  let fewest = suspects.length;
  for (const look of looks) {
    const groups = suspects.map((suspect) => fitting(suspects, look, signIf(suspect, look)).length);
    const most = Math.max(...groups);
    if (most < fewest) [best, fewest] = [look, most];
  }
  return best;
}
