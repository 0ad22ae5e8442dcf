/** The replicated state with this feature: the platform's, with the policy and the audit log beside it. */

import type { Node } from "#beam/kernel/index.ts";
import type { AuditEntry } from "#foundation/security/audit/index.ts";
import { readTeam, type TeamState } from "#mabeam/platform/index.ts";
import type { Role } from "./names.ts";
import type { Policy } from "./policy.ts";

export type SecuredState = TeamState & { readonly security: Policy; readonly audit: readonly AuditEntry[] };

/** What an access decision depends on. */
export interface Authority {
  readonly security: Policy;
  readonly roster: readonly { readonly agent: string }[];
  readonly audit: readonly AuditEntry[];
}

/** Undefined while no Raft server is running. */
export function readSecured(nodes: readonly Node[]): SecuredState | undefined {
  const team = readTeam(nodes);
  return "security" in team ? (team as SecuredState) : undefined;
}

export function principalsOf({ security, roster }: Authority): readonly string[] {
  return [...new Set([...Object.keys(security.roles), ...roster.map(({ agent }) => agent)])];
}

/** Null for a name that the cluster does not know. */
export function roleOf({ security: { roles }, roster }: Authority, principal: string): Role | null {
  if (Object.hasOwn(roles, principal)) return roles[principal] ?? null;
  return roster.some(({ agent }) => agent === principal) ? "agent" : null;
}
