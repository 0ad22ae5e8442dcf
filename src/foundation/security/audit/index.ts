/** Entry point of `audit`: a hash-chained log of access decisions, and its file format. */

export { AUDIT_FILE_BYTES_MAX, type Verdict, verifyAuditFile, writeAuditFile } from "./audit-file.ts";
export {
  type AuditEntry,
  type AuditRecord,
  appendEntry,
  describeRequest,
  hashOfEntry,
  NO_HASH,
} from "./audit-log.ts";
