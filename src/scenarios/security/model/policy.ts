/** Role-based access control: what each role may do to which variables and agents. Whatever is not listed is denied. */

import type { AuditRecord } from "#foundation/security/audit/index.ts";
import { ADMIN, CLUSTER, FORGER, type Role } from "./names.ts";

export interface Permission {
  readonly actions: readonly string[] | "any";
  readonly resources: readonly string[] | "any";
  readonly except?: readonly string[];
}

/** An operator may propose the tuned hyperparameters and the variables of features, but not these. */
const NOT_FOR_OPERATORS = ["weight_decay", "max_learning_rate"];
const VOTE: Permission = { actions: ["vote"], resources: "any" };

export const PERMISSIONS: Readonly<Record<Role, readonly Permission[]>> = {
  viewer: [],
  voter: [VOTE],
  agent: [
    VOTE,
    { actions: ["update"], resources: "any" },
    { actions: ["propose"], resources: "any", except: ["weight_decay"] },
  ],
  operator: [
    { actions: ["propose"], resources: "any", except: NOT_FOR_OPERATORS },
    { actions: ["suspend", "resume"], resources: "any" },
  ],
  admin: [{ actions: "any", resources: "any" }],
};

export type Policy = {
  readonly requiresSignatures: boolean;
  /** An agent that is not listed has the role `agent`. */
  readonly roles: { readonly [principal: string]: Role };
  /** Of all requests so far. `unverified` counts those allowed while signatures were off. */
  readonly totals: { readonly allowed: number; readonly denied: number; readonly unverified: number };
  /** Allowed with a valid signature. */
  readonly verified: { readonly proposals: number; readonly votes: number; readonly updates: number };
  /** The newest steps of round protocols whose updates the forger attacks. */
  readonly attackedSteps: readonly AttackedStep[];
};

export type AttackedStep = { readonly name: string; readonly step: number; readonly logIndex: number };

export function initialPolicy(requiresSignatures: boolean): Policy {
  const roles = {
    [ADMIN]: "admin",
    [CLUSTER]: "admin",
    alice: "operator",
    bob: "viewer",
    [FORGER]: "operator",
  } as const;
  const totals = { allowed: 0, denied: 0, unverified: 0 };
  return {
    requiresSignatures,
    roles,
    totals,
    verified: { proposals: 0, votes: 0, updates: 0 },
    attackedSteps: [],
  };
}

const COUNTED_AS = new Map<string, keyof Policy["verified"]>([
  ["propose", "proposals"],
  ["vote", "votes"],
  ["update", "updates"],
]);

export function counted(
  policy: Policy,
  { action, outcome, signature }: Omit<AuditRecord, "logIndex">,
): Policy {
  if (outcome === "applied") return policy;
  const { totals, verified } = policy;
  if (outcome === "denied") return { ...policy, totals: { ...totals, denied: totals.denied + 1 } };
  const kind = signature === null ? undefined : COUNTED_AS.get(action);
  return {
    ...policy,
    totals: {
      ...totals,
      allowed: totals.allowed + 1,
      unverified: totals.unverified + (signature === null ? 1 : 0),
    },
    verified: kind === undefined ? verified : { ...verified, [kind]: verified[kind] + 1 },
  };
}

export function isPermitted(role: Role | null, action: string, wanted: readonly string[]): boolean {
  return (role === null ? [] : PERMISSIONS[role]).some(
    ({ actions, resources, except = [] }) =>
      (actions === "any" || actions.includes(action)) &&
      wanted.every((one) => (resources === "any" || resources.includes(one)) && !except.includes(one)),
  );
}
