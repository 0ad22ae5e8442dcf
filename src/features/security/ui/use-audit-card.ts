/** The audit log as a table: an edit of an entry in a copy, whose hash is really computed again, the download, and the check of a file. */

import { useState } from "react";
import { decodeFile, tooManyBytes } from "../../../engine/base/index.ts";
import {
  AUDIT_FILE_BYTES_MAX,
  type AuditEntry,
  describeRequest,
  hashOfEntry,
  type Verdict,
  verifyAuditFile,
  writeAuditFile,
} from "../../../platform/security/audit/index.ts";
import { type CardPanel, defineTable, flagCell } from "../../../web/parts/panel-types.ts";
import { saveFile } from "../../../web/shell/save-file.ts";

const short = (hash: string): string => hash.slice(0, 8);

/** As someone would who covers their tracks: the outcome is reversed. */
function editEntry(entry: AuditEntry): AuditEntry {
  const changed = { ...entry, outcome: entry.outcome === "denied" ? "allowed" : "denied" } as const;
  return { ...changed, hash: hashOfEntry(changed) };
}

async function verifyFile(file: File): Promise<Verdict> {
  const unreadable = (message: string): Verdict => ({ status: "unreadable", entry: null, message });
  if (file.size > AUDIT_FILE_BYTES_MAX) return unreadable(tooManyBytes(AUDIT_FILE_BYTES_MAX));
  const bytes = await file.arrayBuffer().catch(() => undefined);
  if (bytes === undefined) return unreadable("the file cannot be read");
  const text = decodeFile(new Uint8Array(bytes));
  return text.ok ? verifyAuditFile(text.value) : unreadable(text.error);
}

export function useAuditCard(): (audit: readonly AuditEntry[]) => CardPanel {
  const [editedHash, setEditedHash] = useState<string | null>(null);
  const [checked, setChecked] = useState<CardPanel["status"]>();
  const onFile = async (file: File): Promise<void> => {
    const { status, message } = await verifyFile(file);
    setEditedHash(null);
    setChecked({ text: `${file.name}: ${message}`, isBad: status !== "intact" });
  };
  const onSelect = ({ hash }: AuditEntry): void => {
    setChecked(undefined);
    setEditedHash(hash === editedHash ? null : hash);
  };
  return (audit) => {
    const original = audit.find(({ hash }) => hash === editedHash);
    const copy = original && editEntry(original);
    const shown = (entry: AuditEntry): AuditEntry => (entry === original && copy ? copy : entry);
    const save = (): void =>
      saveFile("audit.jsonl", new Blob([writeAuditFile(audit)], { type: "application/jsonl" }));
    return {
      title: "Audit log",
      hint: "Each entry holds the hash of the one before. Select an entry to reverse its outcome in a copy of the log",
      controls: [
        { label: (audit[0]?.number ?? 1) > 1 ? "Download the newest entries" : "Download", onPress: save },
        { label: "Verify a file…", inputLabel: "Audit log file", onFile },
      ],
      status:
        original && copy
          ? {
              text: `#${copy.number} was edited, so the chain breaks: ${short(copy.hash)} ≠ ${short(original.hash)}`,
              isBad: true,
            }
          : checked,
      table: defineTable({
        // Oldest first, so that the entries stand still while the log grows.
        rows: audit,
        id: (entry) => entry.hash,
        selected: editedHash,
        onSelect,
        columns: {
          Entry: (entry) => entry.number,
          Previous: (entry) => flagCell(short(entry.previous), entry.previous === editedHash),
          Hash: (entry) => flagCell(short(shown(entry).hash), entry === original),
          Outcome: (entry) => flagCell(shown(entry).outcome, shown(entry).outcome === "denied"),
          Principal: (entry) => entry.principal,
          Request: describeRequest,
          Reason: (entry) => entry.reason,
        },
        empty: "Nothing has been requested yet.",
      }),
    };
  };
}
