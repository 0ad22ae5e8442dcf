/** R14, R15 and R17: how a leader may change who belongs to the cluster. */

import { termAt } from "../log.ts";
import { isVoter } from "../quorum.ts";
import { CHANGE } from "./change-bits.ts";
import { raftComparison } from "./raft-checker.ts";

export const onePendingConfiguration = raftComparison(
  {
    id: "raft_one_pending_configuration",
    title:
      "Membership change safety: a leader starts a change only after the previous one and an entry of its own term are committed.",
    source: "Raft paper §6, dissertation §4.1 with the correction of 2015",
    appliesTo: ({ before, after }) =>
      before?.role.kind === "leader" && after.configurationIndex > before.configurationIndex,
    changeBits: CHANGE.members,
  },
  ({ node, before, after }) => {
    if (before?.role.kind !== "leader" || after.role.kind !== "leader") return undefined;
    if (after.configurationIndex <= before.configurationIndex) return undefined;
    const { configurationIndex, commitIndex, durable } = after;
    if (before.configurationIndex > commitIndex)
      return `${node.name} began change ${configurationIndex} before ${before.configurationIndex} was committed`;
    if (termAt(durable.log, commitIndex) === durable.term) return undefined;
    return `${node.name} began change ${configurationIndex} before an entry of its term ${durable.term} was committed`;
  },
);

export const removedLeaderStepsDown = raftComparison(
  {
    id: "raft_removed_leader_steps_down",
    title:
      "Removed leader steps down: a leader that is not in the committed configuration steps down at its next step.",
    source: "Raft paper §6",
    appliesTo: ({ before, after }) =>
      before?.role.kind === "leader" && !isVoter(after.configuration, after.config.id),
    changeBits: CHANGE.role | CHANGE.members | CHANGE.afterCommit,
  },
  ({ node, before, after }) => {
    const { role, configuration, configurationIndex, config } = after;
    if (role.kind !== "leader" || configurationIndex > (before?.commitIndex ?? 0)) return undefined;
    if (isVoter(configuration, config.id)) return undefined;
    return `${node.name} still leads, though entry ${configurationIndex} has removed it`;
  },
);
