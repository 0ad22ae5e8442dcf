/**
 * Drafts: mutable shallow copies of a state, used during one step.
 *
 * They are copied field by field. Up to V8 12, `{ ...state }` creates a new hidden class at each call site, so a state copied on
 * every event soon has hundreds and reads become slow. Explicit copies halve the time that Raft takes.
 */

import type { Draft } from "#beam/base/index.ts";
import type { Progress, RaftState, Role } from "./raft-state.ts";

type Leader = Extract<Role, { kind: "leader" }>;

export type LeaderDraft = Omit<Draft<Leader>, "progress"> & { progress: Draft<Progress>[] };

export type RaftDraft = Omit<Draft<RaftState>, "role"> & { role: Exclude<Role, Leader> | LeaderDraft };

/** A draft of the whole state, including a leader's progress record for each follower. */
export function draftOf(state: RaftState): RaftDraft {
  const { role } = state;
  const draft: RaftDraft = {
    config: state.config,
    durable: state.durable,
    configuration: state.configuration,
    configurationIndex: state.configurationIndex,
    role: role.kind === "leader" ? draftOfLeader(role) : role,
    commitIndex: state.commitIndex,
    appliedIndex: state.appliedIndex,
    electionTimeoutUs: state.electionTimeoutUs,
    electionDeadlineUs: state.electionDeadlineUs,
    leaderSeenUs: state.leaderSeenUs,
    boundUntilUs: state.boundUntilUs,
  };
  if (state.loss !== undefined) draft.loss = state.loss;
  return draft;
}

function draftOfLeader(role: Leader): LeaderDraft {
  const draft: LeaderDraft = {
    kind: role.kind,
    progress: role.progress.map(draftOfProgress),
    heartbeatDueUs: role.heartbeatDueUs,
    startIndex: role.startIndex,
    reads: role.reads,
    hasOffered: role.hasOffered,
  };
  if (role.transfer !== undefined) draft.transfer = role.transfer;
  return draft;
}

function draftOfProgress(progress: Progress): Draft<Progress> {
  return {
    peer: progress.peer,
    matchIndex: progress.matchIndex,
    nextIndex: progress.nextIndex,
    mode: progress.mode,
    isPaused: progress.isPaused,
    inFlight: progress.inFlight,
    commitSent: progress.commitSent,
    heardUs: progress.heardUs,
    followedUs: progress.followedUs,
    clock: progress.clock,
    distrustedUntilUs: progress.distrustedUntilUs,
  };
}
