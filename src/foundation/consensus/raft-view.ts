/** A read-only view of a consensus server, for pages, narration and checkers. */

import type { Process } from "#beam/kernel/index.ts";
import { entryAt, lastIndexOf } from "./log.ts";
import { leaderOf, type RaftState, type Role } from "./raft-state.ts";
import { consensusStateOf } from "./state-of.ts";

/** A consensus server as data for a screen. Indexes start at 1; 0 means none. */
export interface RaftView {
  readonly role: Role["kind"];
  readonly term: number;
  readonly votedFor: number | null;
  readonly leader: number | null;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly firstIndex: number;
  readonly lastIndex: number;
  /** Term of each entry from firstIndex on. */
  readonly logTerms: readonly number[];
  /** Votes for and against in the running round. */
  readonly ballots: readonly { readonly from: number; readonly granted: boolean }[];
}

/** The view of a consensus server; undefined for any other process. */
export function readRaft(process: Process): RaftView | undefined {
  const server = consensusStateOf(process);
  return server === undefined ? undefined : viewOf(server.raft);
}

function viewOf(raft: RaftState): RaftView {
  const { role, durable, commitIndex, appliedIndex } = raft;
  const firstIndex = durable.log.baseIndex + 1;
  return {
    role: role.kind,
    term: durable.term,
    votedFor: durable.votedFor,
    leader: leaderOf(raft),
    commitIndex,
    appliedIndex,
    firstIndex,
    lastIndex: lastIndexOf(durable.log),
    logTerms: Array.from(
      { length: durable.log.length },
      (_, i) => entryAt(durable.log, firstIndex + i)?.term ?? 0,
    ),
    ballots: "ballots" in role ? role.ballots : [],
  };
}
