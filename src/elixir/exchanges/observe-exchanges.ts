/** Records the exchanges of a timeline's console entries, with one log for each branch. No checkpoint holds any of it. */

import { readTranscript, type TranscriptLine } from "../../analysis/console/transcript.ts";
import type { Branch } from "../../analysis/timeline/branch.ts";
import type { Exchanges } from "../../analysis/timeline/exchanges.ts";
import type { Timeline } from "../../analysis/timeline/timeline.ts";
import { readEntryOutcome } from "./entry-outcome.ts";
import { countOf, entrySequence, killOf } from "./entry-sequence.ts";
import { type Exchange, ExchangeLog } from "./exchange-log.ts";
import { NodeObserver } from "./node-observer.ts";

export function observeExchanges(timeline: Timeline): Exchanges {
  const { world } = timeline.run;
  const { nodes } = world;
  const logs = new WeakMap<Branch, ExchangeLog>();
  /** By the index of their node, the transcripts at a branch's frontier when the run last left it. */
  const transcripts = new WeakMap<Branch, ReadonlyMap<number, readonly TranscriptLine[]>>();
  const logOf = (branch: Branch = timeline.branch): ExchangeLog => {
    let log = logs.get(branch);
    if (log === undefined) {
      log =
        branch.parent === undefined
          ? new ExchangeLog()
          : logOf(branch.parent).until(branch.forkSeqs, branch.fork.nowUs);
      logs.set(branch, log);
    }
    return log;
  };
  const all = (): Exchange[] => [...logOf().exchanges.values()];
  for (const node of nodes) node.signalObserver = new NodeObserver(node, nodes, logOf);
  return {
    counts: () =>
      Object.fromEntries(
        all().flatMap((exchange) => {
          const count = countOf(exchange);
          return count === undefined ? [] : [[exchange.entry, count]];
        }),
      ),
    sequenceOf(entry, isUnfolded) {
      const exchange = entry === "" ? logOf().newest : all().find((one) => one.entry === entry);
      return exchange && entrySequence(exchange, nodes, isUnfolded);
    },
    outcomeOf(entry) {
      const exchange = all().find((one) => one.entry === entry);
      return exchange && readEntryOutcome(exchange, nodes, world.nowUs);
    },
    kills: () => all().flatMap((exchange) => killOf(exchange, nodes) ?? []),
    laterLines(node, shown) {
      if (!timeline.isPast) return [];
      const ids = new Set(shown.map(({ id }) => id));
      const lines = transcripts.get(timeline.branch)?.get(node.index) ?? [];
      // An entry that is still queued comes again at its turn, so that its answer follows it.
      const queued = new Set(shown.flatMap(({ id, status }) => (status === "queued" ? id : [])));
      return lines.filter(({ id, atUs }) => queued.has(id) || (atUs >= world.nowUs && !ids.has(id)));
    },
    beforeJump() {
      if (timeline.isPast) return;
      const used = nodes.filter(({ index }) => all().some(({ node }) => node === index));
      transcripts.set(
        timeline.branch,
        new Map(used.map((node) => [node.index, readTranscript(nodes, node).lines])),
      );
    },
  };
}
