/** Records the turns in which a server handles an entry's calls and casts, with what they write. */

import { unwrap } from "#analysis/console/sequence.ts";
import {
  EVENT_KIND,
  type EventId,
  type Node,
  type Process,
  readElixirTable,
  type TableContents,
  type Term,
  type TraceRecord,
} from "#beam/kernel/index.ts";
import { EVALUATOR_LABEL } from "#beam/world/console.ts";
import { isRuntimeProcess } from "#beam/world/process-name.ts";

/** Tables that are watched, and rows that are kept of each. */
const TABLES_MAX = 8;
const ROWS_MAX = 20;

export interface TableAfterTurn extends TableContents {
  readonly isWritten: boolean;
}

export interface ServerTurn extends EventId {
  readonly atUs: number;
  readonly pid: string;
  /** Whether it takes a request from the mailbox, and whether it finishes one. A handler that waits has several turns. */
  readonly isFirst: boolean;
  readonly isLast: boolean;
  readonly state: readonly [before: Term, after: Term];
  readonly tables: readonly TableAfterTurn[];
}

/** The program's own ETS tables, each with the count of its writes. */
function listTables(node: Node): readonly (readonly [TableContents, puts: number])[] {
  const found: (readonly [TableContents, number])[] = [];
  for (const table of node.tables.values()) {
    const owner = node.find(table.owner);
    if (owner === undefined || (isRuntimeProcess(owner) && owner.label !== EVALUATOR_LABEL)) continue;
    const [first] = table.rows;
    const contents = readElixirTable(table.name, first?.[1], ROWS_MAX);
    if (contents !== undefined && found.push([contents, table.puts]) === TABLES_MAX) break;
  }
  return found;
}

/** To be called as a server's turn begins. The result reads the turn once it has ended. Undefined unless it works on a request. */
export function watchServerTurn(
  node: Node,
  process: Process,
  { kind, payload }: TraceRecord,
): ((state: ServerTurn["state"]) => ServerTurn) | undefined {
  const { isHandling, pid } = process;
  const isFirst = !isHandling && kind === EVENT_KIND.message && /^(call|cast)$/.test(unwrap(payload)[0]);
  if (!isFirst && !isHandling) return undefined;
  const before = new Map(listTables(node).map(([{ name }, puts]) => [String(name), puts]));
  return (state) => ({
    ...{ node: node.index, seq: node.trace.seq, atUs: node.nowUs, pid: String(pid) },
    ...{ isFirst, isLast: !process.isHandling, state },
    tables: listTables(node).map(([one, puts]) => ({
      ...one,
      isWritten: before.get(String(one.name)) !== puts,
    })),
  });
}
