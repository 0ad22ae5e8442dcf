/**
 * Seeded bugs in the agreement on variables. They show that the checkers work, and what each rule is for.
 *
 * A bug in the state machine must be the same on every server, so it is part of the name of the machine that the
 * consensus servers run. The `agent_…` bugs are in the agents.
 */

export const MACHINE_BUGS = [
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

export type MachineBug = (typeof MACHINE_BUGS)[number];

/** An agent that acknowledges a version without switching to it. */
export const KEEPS_OLD_VERSION = "agent_keeps_old_version";

/** Agents of a lost node restart their incarnation numbers at one. */
export const FORGETS_INCARNATION = "agent_incarnation_forgotten";

/** A linearizable read is answered from the node's local copy, which may be stale. */
export const READS_COPY = "read_from_copy";

/** The leader counts the age of an open proposal from zero at every tick. */
export const NEVER_EXPIRES = "proposal_never_expires";

/** The variables server takes any version that it has sent to an agent for the newest. */
export const SENDS_ONCE = "variable_sent_once";

const MACHINE = "variables_machine";

/** The name of the machine module with this seeded bug, or of the correct one. */
export function machineNameOf(seededBug: MachineBug | undefined): string {
  return seededBug === undefined ? MACHINE : `${MACHINE}!${seededBug}`;
}

/** The name of the machine to run, given the enabled seeded bugs. If several are enabled, the first wins. */
export function machineNameFor(hasDefect: (name: string) => boolean): string {
  return machineNameOf(MACHINE_BUGS.find((name) => hasDefect(name)));
}
