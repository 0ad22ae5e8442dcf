/**
 * R2 and R3: the term and vote on disk, across restarts. A write that is not yet durable may be lost in a crash. No other server
 * has seen it, so a server is held only to its durable writes.
 */

import { nodeName } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { META_KEY } from "../disk-keys.ts";
import { CHANGE } from "./change-bits.ts";
import { raftChecker } from "./raft-checker.ts";

interface Meta {
  readonly term: number;
  readonly votedFor: number | null;
}

function metaOf({ disk }: Node): Meta | undefined {
  return disk.get(META_KEY) as unknown as Meta | undefined;
}

/** The term and vote that would survive a crash now. */
function durableMetaOf({ disk }: Node): Meta | undefined {
  const write = disk.pending.find(({ key }) => key === META_KEY);
  return (write === undefined ? disk.get(META_KEY) : write.before) as unknown as Meta | undefined;
}

export const termMonotonic = raftChecker(
  {
    id: "raft_term_monotonic",
    title: "Monotonic terms: a server's persisted term never decreases.",
    source: "Raft paper §5.1, figure 2",
    changeBits: CHANGE.role | CHANGE.disk,
  },
  ({ nodes }) => {
    const terms = nodes.map(() => new Cell(0));
    return {
      memory: terms,
      inspect({ node, after }) {
        const last = terms[node.index] as Cell<number>;
        const known = last.value;
        const { term } = metaOf(node) ?? { term: 0 };
        last.value = durableMetaOf(node)?.term ?? 0;
        if (term < known) return `${node.name} has term ${term} on disk after term ${known}`;
        return term === after.durable.term
          ? undefined
          : `${node.name} acts in a term that is not on its disk`;
      },
    };
  },
);

export const oneVote = raftChecker(
  {
    id: "raft_one_vote",
    title: "One vote per term: a server votes for at most one candidate in a term, even across restarts.",
    source: "Raft paper §5.2, figure 2",
    changeBits: CHANGE.role | CHANGE.disk,
  },
  ({ nodes }) => {
    const votes = nodes.map(() => new Cell<Meta | undefined>(undefined));
    return {
      memory: votes,
      inspect({ node }) {
        const meta = metaOf(node);
        const last = votes[node.index] as Cell<Meta | undefined>;
        const known = last.value;
        if (meta === undefined || meta === known) return undefined;
        const durable = durableMetaOf(node);
        if (durable !== undefined && durable.votedFor !== null) last.value = durable;
        if (meta.votedFor === null || known?.term !== meta.term || known.votedFor === meta.votedFor)
          return undefined;
        return `${node.name} voted for ${nodeName(known.votedFor as number)} and ${nodeName(meta.votedFor)} in term ${meta.term}`;
      },
    };
  },
);
