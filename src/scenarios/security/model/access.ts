/** The access decision: authentication by signature, then authorisation by role. */

import type { Term } from "#beam/kernel/index.ts";
import type { AuditRecord } from "#foundation/security/audit/index.ts";
import { isSignedBy, publicKeyOf } from "#foundation/security/signatures/index.ts";
import { BUGS, type SecurityBug } from "./names.ts";
import { isPermitted } from "./policy.ts";
import { type AccessRequest, isBody, statementOf } from "./requests.ts";
import { type Authority, principalsOf, roleOf } from "./state.ts";

export const NOT_PERMITTED = "not permitted for the role";

export type Decision = Pick<AuditRecord, "role" | "outcome" | "reason" | "signature"> & {
  /** The request is taken to come from its principal. */
  readonly isAuthentic: boolean;
};

/** An audit record before it has its place in the Raft log. */
export type Decided = Omit<AuditRecord, "logIndex">;

export function isDecided(term: Term): term is Decided {
  if (!isBody(term) || Object.keys(term).length !== 8) return false;
  const { principal, action, resources, detail, reason, role, signature, outcome } = term;
  const texts = [principal, action, detail, reason, role ?? "", signature ?? ""];
  const isDecision = outcome === "allowed" || outcome === "denied";
  return (
    isDecision && Array.isArray(resources) && [...texts, ...resources].every((one) => typeof one === "string")
  );
}

export function recordOf(
  { principal, action, resources, detail }: AccessRequest,
  { isAuthentic: _, ...decision }: Decision,
): Decided {
  return { principal, action, resources, detail, ...decision };
}

export function decide(
  state: Authority,
  request: AccessRequest,
  seededBug: SecurityBug | undefined,
): Decision {
  const { principal, action, resources, credentials } = request;
  const { requiresSignatures } = state.security;
  const role = roleOf(state, principal);
  const doubt =
    role === null
      ? "unknown principal"
      : requiresSignatures
        ? whyNotAuthentic(state, request, seededBug)
        : undefined;
  if (doubt !== undefined)
    return { role, outcome: "denied", reason: doubt, signature: null, isAuthentic: false };
  const known = {
    role,
    signature: requiresSignatures ? (credentials?.signature ?? null) : null,
    isAuthentic: true,
  };
  if (seededBug !== BUGS.skipsRoles && !isPermitted(role, action, resources))
    return { ...known, outcome: "denied", reason: `${NOT_PERMITTED} ${role}` };
  return {
    ...known,
    outcome: "allowed",
    reason: requiresSignatures ? "valid signature" : "signature not checked",
  };
}

function whyNotAuthentic(
  state: Authority,
  { principal, action, body, credentials }: AccessRequest,
  seededBug: SecurityBug | undefined,
): string | undefined {
  if (credentials === undefined) return "not signed";
  const { nonce, publicKey, signature } = credentials;
  if (!isSignedBy(publicKey, statementOf(body, principal, nonce), signature)) return "invalid signature";
  if (publicKey !== publicKeyOf(principal) && seededBug !== BUGS.trustsAttachedKey) {
    const owner = principalsOf(state).find((one) => publicKeyOf(one) === publicKey);
    return `forged: signed with ${owner === undefined ? "an unknown" : `${owner}'s`} key`;
  }
  // A vote names its proposal and counts once, so repeating it is harmless, and normal after a lost answer.
  const isReplayed = action !== "vote" && state.audit.some((entry) => entry.signature === signature);
  return isReplayed ? "replayed" : undefined;
}
