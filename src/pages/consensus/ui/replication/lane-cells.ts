/** Decodes a lane's cells for the canvas, the cursor and its description. */
import {
  CONSENSUS_CHUNK,
  CONSENSUS_LETTER,
  type ConsensusEntryKind,
  type ConsensusServer,
  type ReplicationAssigns,
} from "../../../../host/assigns/raft-log.ts";

export interface Cell {
  readonly kind: ConsensusEntryKind;
  readonly term: number;
}

const KINDS: ReadonlyMap<string, ConsensusEntryKind> = new Map(
  Object.entries(CONSENSUS_LETTER).map(([kind, letter]) => [letter, kind as ConsensusEntryKind]),
);

/** Caches parsed chunks, since only the newest chunk's text ever changes. */
const split = new Map<string, readonly (Cell | undefined)[]>();
const SPLIT_MAX = 2_000;

function cellsOf(chunk: string): readonly (Cell | undefined)[] {
  const known = split.get(chunk);
  if (known !== undefined) return known;
  if (split.size > SPLIT_MAX) split.clear();
  const cells = chunk.split(",").map((text) => {
    const kind = KINDS.get(text.charAt(0));
    return kind === undefined ? undefined : { kind, term: Number(text.slice(1)) };
  });
  split.set(chunk, cells);
  return cells;
}

export function cellAt({ cells }: ConsensusServer, index: number): Cell | undefined {
  const chunk = cells[String(Math.floor((index - 1) / CONSENSUS_CHUNK))];
  return chunk === undefined ? undefined : cellsOf(chunk)[(index - 1) % CONSENSUS_CHUNK];
}

export type CellState = "committed" | "open" | "conflict";

/**
 * An entry's state: committed as far as its server knows; in conflict with the reference log (which has another term at that
 * index, or nothing while the entry's term is outdated); or open.
 */
export function stateAt(assigns: ReplicationAssigns, server: ConsensusServer, index: number): CellState {
  if (index <= server.commitIndex) return "committed";
  const cell = cellAt(server, index);
  const reference = assigns.reference === null ? undefined : assigns.servers[assigns.reference];
  if (cell === undefined || reference === undefined || reference.id === server.id) return "open";
  if (index > reference.lastIndex) return cell.term < assigns.term ? "conflict" : "open";
  const there = cellAt(reference, index);
  return there !== undefined && there.term !== cell.term ? "conflict" : "open";
}

export function highestTerm({ servers, order, term }: ReplicationAssigns): number {
  return order.reduce((most, id) => Math.max(most, servers[id]?.term ?? 0), term);
}
