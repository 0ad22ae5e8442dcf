/** Labels for roles, entry kinds and states, and the description of the cell under the cursor. */

import type {
  ConsensusConfiguration,
  ConsensusEntryKind,
  ConsensusServer,
  ReplicationAssigns,
} from "../../../../host/assigns/raft-log.ts";
import type { GlyphState } from "../../../../web/widgets/glyph-shapes.ts";
import { type CellState, cellAt, stateAt } from "./lane-cells.ts";
import type { Place } from "./lane-layout.ts";

export const KIND_WORDS: Readonly<Record<ConsensusEntryKind, string>> = {
  noop: "no-op",
  command: "command",
  configuration: "configuration",
  expiry: "session expiry",
};

const STATE_WORDS: Readonly<Record<CellState, string>> = {
  committed: "committed",
  open: "not committed",
  conflict: "in conflict with the leader's log",
};

export function roleWord({ status, role, membership, isFromDisk }: ConsensusServer): string {
  if (status === "down") return "down";
  if (isFromDisk) return "starting";
  const word = membership === "learner" && role === "follower" ? "learner" : ROLE_WORDS[role];
  return status === "paused" ? `${word}, paused` : word;
}

const ROLE_WORDS: Readonly<Record<ConsensusServer["role"], string>> = {
  leader: "leader",
  candidate: "candidate",
  pre_candidate: "pre-candidate",
  follower: "follower",
  unknown: "unknown",
};

export function glyphState({ status, role }: ConsensusServer): GlyphState {
  if (status === "down") return "crashed";
  if (status === "paused") return "suspended";
  if (role === "leader") return "leader";
  return role === "candidate" || role === "pre_candidate" ? "candidate" : "running";
}

/** The term and vote, short enough to fit beside a lane. During a membership change, the server's part in it replaces the vote. */
export function ballotLine(server: ConsensusServer, configuration: ConsensusConfiguration | null): string {
  const { id, term, votedFor } = server;
  const vote = votedFor === null ? "no vote" : `voted ${votedFor === id ? "itself" : votedFor}`;
  return `term ${term} · ${changeWord(server, configuration) ?? vote}`;
}

/** A server's membership status, such as joining or leaving; undefined for an ordinary voter. */
export function changeWord(
  { id, membership }: ConsensusServer,
  configuration: ConsensusConfiguration | null,
): string | undefined {
  if (membership === "outgoing") return "leaving";
  if (membership === "learner") return "non-voting";
  if (membership === "none") return configuration === null ? undefined : "not a member";
  const isJoint = configuration !== null && configuration.outgoing.length > 0;
  return isJoint && !configuration.outgoing.includes(id) ? "joining" : undefined;
}

export function progressLine({ progress }: ConsensusServer): string {
  if (progress === null) return "";
  const { match, next, mode, isPaused, inFlight } = progress;
  const way = inFlight === 0 ? "" : `, ${inFlight} in flight`;
  return `${mode}${isPaused ? ", waiting" : ""}: match ${match}, next ${next}${way}`;
}

/** Describes the cell under the cursor, for the tooltip and for screen readers. */
export function placeWords(assigns: ReplicationAssigns, { lane, index }: Place): string {
  const server = assigns.servers[assigns.order[lane] ?? ""];
  if (server === undefined) return "";
  const cell = cellAt(server, index);
  if (index <= server.baseIndex)
    return `${server.id}, entry ${index}: compacted, part of the snapshot up to ${server.snapshotIndex || server.baseIndex}`;
  if (cell === undefined) return `${server.id}: no entry ${index}`;
  return `${server.id}, entry ${index}, term ${cell.term}, ${KIND_WORDS[cell.kind]}, ${STATE_WORDS[stateAt(assigns, server, index)]}`;
}

/** The node an id of any kind is on: "n3" of "n3", "<n3.17>", "n3#41" and "n3-n4". */
export function nodeIn(selection: string | null): string | null {
  return /n\d+/.exec(selection ?? "")?.[0] ?? null;
}
