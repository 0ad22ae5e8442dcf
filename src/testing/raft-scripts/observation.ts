/** The observable state after a command, as plain JSON: every server and every message in flight. */

import {
  type Configuration,
  configurationAt,
  configurationBefore,
  type Envelope,
  entryAt,
  lastIndexOf,
  leaderOf,
  type RaftMessage,
  type RaftState,
} from "#foundation/consensus/index.ts";
import type { ScriptCluster, ScriptServer } from "./script-cluster.ts";

/** One server. Servers are numbered from 1; 0 means none. */
export interface ObservedServer {
  readonly id: number;
  readonly isUp: boolean;
  readonly role: "leader" | "candidate" | "pre_candidate" | "follower";
  readonly term: number;
  readonly vote: number;
  readonly leader: number;
  readonly commit: number;
  readonly applied: number;
  readonly firstIndex: number;
  readonly lastIndex: number;
  /** Terms of the entries from `firstIndex` on. */
  readonly terms: readonly number[];
  /** The newest configuration among the applied entries. */
  readonly configuration: Configuration;
  readonly progress: readonly ObservedProgress[];
  readonly reads: readonly { readonly tag: number; readonly index: number }[];
}

export interface ObservedProgress {
  readonly id: number;
  readonly mode: "probe" | "replicate" | "snapshot";
  readonly match: number;
  readonly next: number;
  readonly isPaused: boolean;
  readonly inFlight: number;
}

export interface Observation {
  readonly nodes: readonly ObservedServer[];
  readonly network: readonly Readonly<Record<string, unknown>>[];
}

export function observe({ servers, network }: ScriptCluster): Observation {
  return { nodes: Array.from(servers.values(), observeServer), network: network.map(observeMessage) };
}

function observeServer({ id, isUp, state, reads }: ScriptServer): ObservedServer {
  const { role, durable, commitIndex, appliedIndex } = state;
  const { log } = durable;
  return {
    id,
    isUp,
    role: role.kind,
    term: durable.term,
    vote: durable.votedFor ?? 0,
    leader: leaderOf(state) ?? 0,
    commit: commitIndex,
    applied: appliedIndex,
    firstIndex: log.baseIndex + 1,
    lastIndex: lastIndexOf(log),
    terms: Array.from({ length: log.length }, (_, i) => entryAt(log, log.baseIndex + 1 + i)?.term ?? 0),
    configuration: appliedConfiguration(state),
    progress: role.kind === "leader" ? role.progress.map(observeProgress) : [],
    reads: reads.map(({ id: tag, index }) => ({ tag, index })),
  };
}

function appliedConfiguration(state: RaftState): Configuration {
  return configurationAt(state.durable.log, state.appliedIndex, configurationBefore(state)).configuration;
}

type Progress = Extract<RaftState["role"], { kind: "leader" }>["progress"][number];

function observeProgress({
  peer,
  mode,
  matchIndex,
  nextIndex,
  isPaused,
  inFlight,
}: Progress): ObservedProgress {
  return { id: peer, mode, match: matchIndex, next: nextIndex, isPaused, inFlight: inFlight.length };
}

/** A message with the fields that scripts speak of; entries as terms. */
function observeMessage({ to, message }: Envelope): Readonly<Record<string, unknown>> {
  const { from, kind, term } = message;
  return { from, to, kind, term, ...detailsOf(message) };
}

function detailsOf(message: RaftMessage): Readonly<Record<string, unknown>> {
  switch (message.kind) {
    case "append":
    case "heartbeat": {
      const { prevIndex: index, prevTerm: logTerm, commitIndex: commit, entries } = message;
      return { logTerm, index, commit, entries: entries.map((entry) => entry.term) };
    }
    case "append_reply":
      return { index: message.index, reject: !message.accepted, hint: message.hintIndex };
    case "request_vote":
    case "pre_vote":
      return { logTerm: message.lastTerm, index: message.lastIndex };
    case "vote_reply":
      return { reject: !message.granted, isPreVote: message.isPreVote };
    case "snapshot":
      return { logTerm: message.snapshot.term, index: message.snapshot.index };
    default:
      return {};
  }
}
