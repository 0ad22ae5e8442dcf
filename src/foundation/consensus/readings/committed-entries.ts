/** The committed entries that a node still has in its log, for pages. */

import type { Node } from "#beam/kernel/index.ts";
import type { LogEntry } from "../entry.ts";
import { entryAt } from "../log.ts";
import { consensusStateOf } from "../state-of.ts";
import { readServer } from "./cluster.ts";

/** Oldest first. It is empty while the node is down. */
export function readCommittedEntries(node: Node): readonly LogEntry[] {
  const server = readServer(node);
  const raft = server && consensusStateOf(server.process)?.raft;
  if (raft === undefined) return [];
  const { log } = raft.durable;
  const length = raft.commitIndex - log.baseIndex;
  return Array.from({ length }, (_, i) => entryAt(log, log.baseIndex + 1 + i) ?? []).flat();
}
