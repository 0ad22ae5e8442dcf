/**
 * Seeded bugs in the agreement on variables, so that the checkers can be shown to find them and a
 * person can see what each rule is for.
 *
 * Those of the state machine must be the same on every server: they are part of the name of the machine that the
 * consensus servers run. `agent_…` are the agents' own.
 */

export const MACHINE_DEFECTS = [
  "variable_version_skipped",
  "vote_counted_twice",
  "electorate_not_frozen",
  "stale_base_accepted",
  "accept_without_majority",
  "change_split",
  "rollback_reuses_version",
  "rollback_keeps_value",
  "guard_ignored",
  "request_opens_two",
  "late_vote_counts",
] as const;

export type MachineDefect = (typeof MACHINE_DEFECTS)[number];

/** An agent that acknowledges a version without switching to it. */
export const KEEPS_OLD_VERSION = "agent_keeps_old_version";

/** Agents of a node that was lost count their incarnations from one again. */
export const FORGETS_INCARNATION = "agent_incarnation_forgotten";

/** A linearizable read that takes the copy of its node for the truth. */
export const READS_COPY = "read_from_copy";

const MACHINE = "variables_machine";

/** Name of the machine module with one seeded bug, or of the sound one. */
export function machineNameOf(defect: MachineDefect | undefined): string {
  return defect === undefined ? MACHINE : `${MACHINE}!${defect}`;
}

/** The name of the machine to run where these defects are on; the first of several counts. */
export function machineNameFor(hasDefect: (name: string) => boolean): string {
  return machineNameOf(MACHINE_DEFECTS.find((name) => hasDefect(name)));
}
