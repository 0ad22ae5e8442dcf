/** O1: replicas that agree before selling have the same list of buyers, never longer than the stock. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { serviceChanges, serviceChecker } from "#foundation/checkers/index.ts";
import { livenessOf } from "#foundation/consensus/index.ts";
import type { LogState } from "./model/by-log.ts";
import { type ProtocolName, readReplica, STRICT_PROTOCOLS } from "./model/index.ts";
import type { ReplicaState } from "./model/replica-state.ts";

type Office = NonNullable<ReturnType<typeof readReplica>>;

function oneBook(protocol: ProtocolName): Checker {
  const offices = serviceChanges<Office>(protocol, (process) => readReplica(process, protocol));
  return serviceChecker<Office>(
    {
      id: `${protocol}_one_book`,
      title: `Agreement (${protocol}): no seat is oversold, and all replicas record the same buyers in the same order.`,
      source: "Agreement (Lamport 1978, state machines)",
      appliesTo: ({ book }) => book.length > 0,
    },
    offices,
    () => {
      const longest = new Cell<Office["book"]>([]);
      return {
        memory: [longest],
        inspect({ before, after }) {
          if (after === undefined || after.book === before?.book) return undefined;
          const { book, stock } = after;
          if (book.length > stock) return `${book.length} of ${stock} seats are sold`;
          const other = longest.value;
          const from = before === undefined || book.length < before.book.length ? 0 : before.book.length;
          for (let i = from; i < Math.min(book.length, other.length); i++)
            if (book[i] !== other[i]) return `seat ${i + 1} is sold to both ${book[i]} and ${other[i]}`;
          if (book.length > other.length) longest.value = book;
          return undefined;
        },
      };
    },
  );
}

const officesLiveness = livenessOf({
  name: "raft_log",
  raftOf: (process) => (readReplica(process, "raft_log") as ReplicaState<LogState> | undefined)?.core.raft,
});

export const AGREEMENT_CHECKERS: readonly Checker[] = [...STRICT_PROTOCOLS.map(oneBook), officesLiveness];
