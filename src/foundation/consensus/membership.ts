/**
 * Cluster membership changes (Raft paper §6, dissertation chapter 4).
 *
 * Adding or removing one voter takes one step, because majorities of the old and new configurations overlap. Larger changes go
 * through a joint configuration, which needs a majority of both groups. The leader leaves it as soon as it is committed.
 *
 * Invariants
 * - A leader starts no change until the previous one is committed and it has committed an entry of its own term
 *   (the bug found in 2015: https://groups.google.com/g/raft-dev/c/t4xj6dJTP6E).
 * - A leader that the committed configuration excludes takes no more proposals, and steps down in its next step. Replies
 *   received meanwhile still count, and the followers are told the resulting commit index.
 */

import type { Configuration } from "./entry.ts";
import { appendOwn } from "./leader.ts";
import { lastIndexOf, termAt } from "./log.ts";
import { leaderRole, unknownProgress } from "./progress.ts";
import { isVoter, membersOf } from "./quorum.ts";
import { hasDefect, type RaftState } from "./raft-state.ts";
import { becomeFollower, type Turn } from "./turn.ts";

/** `learner`: gets the log and has no vote. */
export type MembershipChange = {
  readonly server: number;
  readonly become: "voter" | "learner" | "removed";
};

export type ChangeRefusal = "not_leader" | "change_under_way" | "no_entry_committed" | "no_voter_left";

/**
 * `auto` uses a joint configuration only when more than one voter changes. `joint` always uses one. `held` stays joint until an
 * empty change ends it.
 */
export type Transition = "auto" | "joint" | "held";

/** Why the changes cannot start now; undefined if they can. An empty list asks to leave a joint configuration. */
export function refusalOfChange(
  state: RaftState,
  changes: readonly MembershipChange[],
): ChangeRefusal | undefined {
  const { role, configuration, configurationIndex, commitIndex, durable } = state;
  if (role.kind !== "leader") return "not_leader";
  const isLeaving = changes.length === 0;
  const isJoint = configuration.outgoing.length > 0;
  if (configurationIndex > commitIndex || isJoint !== isLeaving) return "change_under_way";
  const isEarly = hasDefect(state.config, "raft_changes_before_own_entry");
  if (termAt(durable.log, commitIndex) !== durable.term && !isEarly) return "no_entry_committed";
  return changed(configuration, changes).voters.length === 0 ? "no_voter_left" : undefined;
}

/** True when the configuration already reflects the changes. */
export function isAsWanted(configuration: Configuration, changes: readonly MembershipChange[]): boolean {
  const { voters, outgoing, learners } = configuration;
  return (
    outgoing.length === 0 &&
    changes.every(
      ({ server, become }) =>
        voters.includes(server) === (become === "voter") &&
        learners.includes(server) === (become === "learner"),
    )
  );
}

function without(group: readonly number[], servers: readonly number[]): readonly number[] {
  return group.filter((id) => !servers.includes(id));
}

function sorted(group: readonly number[]): readonly number[] {
  return Array.from(new Set(group)).sort((a, b) => a - b);
}

/** The configuration that the changes lead to: directly, or by way of a joint one when more than one voter changes. */
function changed(
  before: Configuration,
  changes: readonly MembershipChange[],
  transition: Transition = "auto",
): Configuration {
  const named = changes.map(({ server }) => server);
  const becoming = (what: MembershipChange["become"]): readonly number[] =>
    changes.filter(({ become }) => become === what).map(({ server }) => server);
  const voters = sorted([...without(before.voters, named), ...becoming("voter")]);
  const learners = sorted([...without(before.learners, named), ...becoming("learner")]);
  const moved = without(voters, before.voters).length + without(before.voters, voters).length;
  const isJoint = changes.length > 0 && (moved > 1 || transition !== "auto");
  const next = { voters, outgoing: isJoint ? before.voters : [], learners };
  return transition === "held" ? { ...next, isHeld: true } : next;
}

/** Starts the changes if that is allowed. Changes that would have no effect are ignored. */
export function reconfigure(
  turn: Turn,
  changes: readonly MembershipChange[],
  transition: Transition = "auto",
): void {
  const { next } = turn;
  if (refusalOfChange(next, changes) !== undefined || isAsWanted(next.configuration, changes)) return;
  appendConfiguration(turn, changed(next.configuration, changes, transition));
}

/**
 * A configuration takes effect as soon as it is in the log (§6). The leader replicates to new members at once, and to removed
 * ones until they can know of their removal.
 */
function appendConfiguration(turn: Turn, configuration: Configuration): void {
  const { next, moment } = turn;
  const role = leaderRole(turn);
  if (role === undefined) return;
  const index = lastIndexOf(next.durable.log) + 1;
  const known = role.progress.map(({ peer }) => peer);
  const joining = membersOf(configuration).filter((id) => id !== next.config.id && !known.includes(id));
  const fresh = joining.map((id) => unknownProgress(id, index, moment.nowUs));
  role.progress = [...role.progress, ...fresh].sort((a, b) => a.peer - b.peer);
  appendOwn(turn, [{ kind: "configuration", index, term: next.durable.term, configuration }]);
}

/** Once a configuration is committed, the leader drops removed members, leaves a joint configuration, or steps down. */
export function settleMembership(turn: Turn): void {
  const { next } = turn;
  const { configuration, configurationIndex, commitIndex, config, durable } = next;
  const role = leaderRole(turn);
  if (role === undefined || configurationIndex === 0) return;
  const isHasty = hasDefect(config, "raft_leaves_joint_early") && configuration.outgoing.length > 0;
  const isJustBegun = turn.before.configurationIndex !== configurationIndex;
  if (configurationIndex > commitIndex && (!isHasty || isJustBegun)) return;
  const members = membersOf(configuration);
  role.progress = role.progress.filter(({ peer }) => members.includes(peer));
  if (configuration.outgoing.length > 0) {
    if (configuration.isHeld !== true) appendConfiguration(turn, { ...configuration, outgoing: [] });
  } else if (!isVoter(configuration, config.id) && config.stepDownOnRemoval) {
    if (turn.before.commitIndex < configurationIndex) return;
    if (!hasDefect(config, "raft_removed_leader_stays")) becomeFollower(turn, durable.term, null, "removed");
  }
}
