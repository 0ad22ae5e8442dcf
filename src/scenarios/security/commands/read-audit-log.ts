/** Finds the audit log in a cluster's replicated state. */

import type { Node } from "#beam/kernel/index.ts";
import type { AuditEntry } from "#foundation/security/audit/index.ts";
import { readVariables } from "#mabeam/variables/index.ts";

/** Its field in the replicated state. */
const AUDIT_LOG = "audit";

/** As the most advanced Raft server has it; undefined if none is running, or the scenario keeps no audit log. */
export function readAuditLog(nodes: readonly Node[]): readonly AuditEntry[] | undefined {
  return (readVariables(nodes) as { readonly [AUDIT_LOG]?: readonly AuditEntry[] })[AUDIT_LOG];
}
