/**
 * Entries not known to be committed, which a later leader may still overwrite. For a node that is down they are read from its
 * disk.
 */

import type { Node } from "#beam/kernel/index.ts";
import { COMMIT_KEY, entryKey } from "../disk-keys.ts";
import { lastIndexOf, termAt } from "../log.ts";
import { consensusStateOf } from "../state-of.ts";
import { readServer } from "./cluster.ts";

export interface OpenEntry {
  readonly index: number;
  readonly term: number;
  /** The nodes that hold the entry. */
  readonly nodes: readonly number[];
}

/** At most this many entries are read per server. */
export const OPEN_MAX = 64;

export function readOpenEntries(nodes: readonly Node[]): readonly OpenEntry[] {
  const found = new Map<string, OpenEntry>();
  for (const node of nodes) {
    const from = committedOn(node) + 1;
    for (let index = from; index < from + OPEN_MAX; index++) {
      const term = readEntryTerm(node, index);
      if (term === undefined) break;
      const key = `${index}/${term}`;
      found.set(key, { index, term, nodes: [...(found.get(key)?.nodes ?? []), node.index] });
    }
  }
  return Array.from(found.values()).sort((a, b) => a.index - b.index || a.term - b.term);
}

/** The term of an entry; undefined where the node has none at this index. */
export function readEntryTerm(node: Node, index: number): number | undefined {
  const server = readServer(node);
  const log = server === undefined ? undefined : consensusStateOf(server.process)?.raft.durable.log;
  if (log !== undefined) return index > lastIndexOf(log) ? undefined : termAt(log, index);
  const entry = node.disk.files.get(entryKey(index)) as { readonly term?: unknown } | undefined;
  return typeof entry?.term === "number" ? entry.term : undefined;
}

/** The highest entry that a node knows to be committed, on its disk while it is down. */
export function committedOn(node: Node): number {
  const server = readServer(node);
  if (server !== undefined) return server.commitIndex;
  const known = node.disk.files.get(COMMIT_KEY);
  return typeof known === "number" ? known : 0;
}
