/** The leader's replication progress for each follower, by server number, in the draft of its role. */

import type { Draft } from "#beam/base/index.ts";
import type { LeaderDraft } from "./draft.ts";
import type { Progress } from "./raft-state.ts";
import type { Turn } from "./turn.ts";

export function leaderRole({ next }: Turn): LeaderDraft | undefined {
  return next.role.kind === "leader" ? next.role : undefined;
}

export function progressOf(turn: Turn, peer: number): Draft<Progress> | undefined {
  return leaderRole(turn)?.progress.find((progress) => progress.peer === peer);
}

/** A new leader's initial progress for a follower, which assumes that their logs end at the same index. */
export function unknownProgress(peer: number, nextIndex: number, heardUs: number): Draft<Progress> {
  return {
    peer,
    matchIndex: 0,
    nextIndex,
    mode: "probe",
    isPaused: false,
    inFlight: [],
    commitSent: 0,
    heardUs,
    followedUs: -1,
    clock: null,
    distrustedUntilUs: 0,
  };
}
