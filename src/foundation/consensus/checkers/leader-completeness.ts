/**
 * R9: a new leader has every entry that was declared committed in an earlier term.
 *
 * Earlier terms only: a candidate that was paused may count its last votes, and call itself leader of its old term, long
 * after a later term has begun to commit. It can commit nothing, and the paper does not promise that it is complete.
 */

import { AppendList } from "#beam/world/checkers/memory/append-list.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { lastIndexOf, termAt } from "../log.ts";
import { CHANGE } from "./change-bits.ts";
import { raftChecker } from "./raft-checker.ts";

/** A range of committed entries, from index `from` to the next range. There are one or two per term, however long the log is. */
interface Committed {
  readonly from: number;
  /** Term of the entries. */
  readonly term: number;
  /** Term in which they were first declared committed; never decreases with the index. */
  readonly declaredIn: number;
}

export const leaderCompleteness = raftChecker(
  {
    id: "raft_leader_completeness",
    title: "Leader Completeness: a new leader's log contains every entry committed in an earlier term.",
    source: "Raft paper §5.4, figure 3",
    changeBits: CHANGE.role | CHANGE.decision,
  },
  () => {
    const runs = new AppendList<Committed>();
    runs.push({ from: 0, term: 0, declaredIn: 0 });
    const lastCommitted = new Cell(0);
    return {
      memory: [runs, lastCommitted],
      inspect({ node, before, after }) {
        const { log } = after.durable;
        const isNew = after.role.kind === "leader" && before?.role.kind !== "leader";
        if (isNew) {
          let run = runs.length - 1;
          for (let index = lastCommitted.value; index > log.baseIndex; index--) {
            if (index < (runs.at(run) as Committed).from) run--;
            const { term, declaredIn } = runs.at(run) as Committed;
            if (declaredIn >= after.durable.term || termAt(log, index) === term) continue;
            const held = index > lastIndexOf(log) ? "does not have" : "has another entry instead of";
            return `${node.name}, new leader of term ${after.durable.term}, ${held} committed entry ${index}`;
          }
        }
        for (let index = lastCommitted.value + 1; index <= after.commitIndex; index++) {
          const last = runs.at(runs.length - 1) as Committed;
          const next = { from: index, term: termAt(log, index) ?? 0, declaredIn: after.durable.term };
          if (next.term !== last.term || next.declaredIn !== last.declaredIn) runs.push(next);
          lastCommitted.value = index;
        }
        return undefined;
      },
    };
  },
);
