/** The lists of the Consensus page. A frame reads one page of entries, so its cost does not depend on the length of the log. */

import { nodeName } from "../../../engine/base/index.ts";
import { numberParam, type ViewParams } from "../../../host/live-view.ts";
import type { Context } from "../../../host/raft-log/context.ts";
import { committedUsOf } from "../../../host/raft-log/history.ts";
import { configurationText } from "../../../host/raft-log/messages.ts";
import { type EntryReading, type Lane, membershipOf } from "../../../host/raft-log/reading.ts";
import { readElection, type SettledElection, termsOf } from "../../../host/raft-log/story.ts";
import { LISTED_ENTRIES, type ListedEntry, type ListedServer, type LogLists } from "./consensus-assigns.ts";
import { termAt } from "./consensus-columns.ts";
import { entryText } from "./entry-text.ts";

/** Servers can have different entries at one index. That of the highest term comes first. */
function listEntriesAt(context: Context, index: number): readonly ListedEntry[] {
  const { lanes, history, committed } = context;
  // A server that is down or cut off does not learn what became of its entries, and the others may have compacted theirs.
  const leadersTerm = termAt(context, index);
  const byTerm = new Map<number, EntryReading>();
  for (const entry of lanes.map((lane) => lane.entryAt(index))) if (entry) byTerm.set(entry.term, entry);
  return [...byTerm.values()]
    .sort((a, b) => b.term - a.term)
    .map((entry) => {
      const { term } = entry;
      const holders = lanes.filter((lane) => lane.entryAt(index)?.term === term);
      const isCommitted =
        (index <= committed && term === leadersTerm) || holders.some((lane) => lane.commitIndex >= index);
      return {
        ...{ index, term, isCommitted },
        text: entryText(entry),
        holders: lanes.flatMap((lane) =>
          holders.includes(lane) || (isCommitted && lane.baseIndex >= index) ? lane.node.name : [],
        ),
        committedUs: isCommitted ? committedUsOf(history, index) : null,
        isConflicting: !isCommitted && (leadersTerm ?? term) !== term,
      };
    });
}

function listServer({ situation, reference }: Context, lane: Lane): ListedServer {
  const { node, raft, term, votedFor, lastIndex, commitIndex, appliedIndex, waiting } = lane;
  const known = reference?.raft?.role.progress?.find(({ peer }) => peer === node.index);
  return {
    ...{ term, lastIndex, commitIndex, appliedIndex, waiting },
    name: node.name,
    role: raft?.role.kind ?? "unknown",
    membership: membershipOf(situation.configuration, node.index),
    votedFor: votedFor === null ? null : nodeName(votedFor),
    snapshotIndex: raft?.durable.snapshot?.index ?? lane.baseIndex,
    progress: known
      ? {
          match: known.matchIndex,
          next: known.nextIndex,
          mode: known.mode ?? "replicate",
          isPaused: known.isPaused ?? false,
          inFlight: known.inFlight?.length ?? 0,
        }
      : null,
  };
}

export function readLists(context: Context, params: ViewParams, memory: SettledElection): LogLists {
  const { lanes, situation } = context;
  const stored = lanes.filter(({ baseIndex, lastIndex }) => lastIndex > baseIndex);
  const last = Math.max(0, ...lanes.map(({ lastIndex }) => lastIndex));
  const first = Math.min(last, ...stored.map(({ baseIndex }) => baseIndex)) + 1;
  const to = Math.min(last, Math.max(first, Math.floor(numberParam(params, "to", 0)) || last));
  const from = Math.min(to, Math.max(first, to - LISTED_ENTRIES + 1));
  return {
    ...{ from, to, first, last },
    entries: Array.from({ length: to - from + 1 }, (_, place) => listEntriesAt(context, to - place)).flat(),
    terms: termsOf(context).reverse(),
    election: readElection(memory, context, numberParam(params, "term", 0)),
    servers: lanes.map((lane) => listServer(context, lane)),
    configuration: configurationText(situation.configuration),
  };
}
