/** The audit log. Each entry holds the hash of the one before, so the newest hash vouches for all of them. */

import { hashOf } from "../signatures/index.ts";

export type AuditRecord = {
  /** Of the Raft entry that caused it. A state machine has no clock. */
  readonly logIndex: number;
  readonly principal: string;
  readonly role: string | null;
  readonly action: string;
  readonly resources: readonly string[];
  readonly detail: string;
  /** `applied` is a consequence, not a request. */
  readonly outcome: "allowed" | "denied" | "applied";
  readonly reason: string;
  /** Of the request, if it was verified. */
  readonly signature: string | null;
};

export type AuditEntry = AuditRecord & {
  readonly number: number;
  readonly previous: string;
  readonly hash: string;
};

/** What the first entry follows. */
export const NO_HASH = "0".repeat(64);

/** The log is replicated state, so it is bounded: at twice this many entries, the older half is dropped. */
const ENTRIES_KEPT = 1_000;

/** "propose momentum: 0.9". */
export function describeRequest({ action, resources, detail }: AuditRecord): string {
  const subject = `${action} ${resources.join(", ")}`.trim();
  return detail === "" ? subject : `${subject}: ${detail}`;
}

export function hashOfEntry(entry: Omit<AuditEntry, "hash">): string {
  return hashOf({ ...entry, hash: undefined });
}

export function appendEntry(log: readonly AuditEntry[], record: AuditRecord): readonly AuditEntry[] {
  const last = log.at(-1);
  const entry = { number: (last?.number ?? 0) + 1, ...record, previous: last?.hash ?? NO_HASH };
  const kept = log.length < 2 * ENTRIES_KEPT ? log : log.slice(-ENTRIES_KEPT);
  return [...kept, { ...entry, hash: hashOfEntry(entry) }];
}
