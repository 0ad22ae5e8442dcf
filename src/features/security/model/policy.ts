/** Role-based access control: what each role may do to which variables and agents. Whatever is not listed is denied. */

import { ADMIN, CLUSTER, FORGER, type Role } from "./names.ts";

export interface Permission {
  readonly actions: readonly string[] | "any";
  readonly resources: readonly string[] | "any";
  readonly except?: readonly string[];
}

const TUNED = ["learning_rate", "momentum", "batch_size"];
const VOTE: Permission = { actions: ["vote"], resources: "any" };

export const PERMISSIONS: Readonly<Record<Role, readonly Permission[]>> = {
  viewer: [],
  voter: [VOTE],
  agent: [VOTE, { actions: ["propose"], resources: "any", except: ["weight_decay"] }],
  operator: [
    { actions: ["propose"], resources: TUNED },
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
};

export function initialPolicy(requiresSignatures: boolean): Policy {
  const roles = {
    [ADMIN]: "admin",
    [CLUSTER]: "admin",
    alice: "operator",
    bob: "viewer",
    [FORGER]: "operator",
  } as const;
  return { requiresSignatures, roles, totals: { allowed: 0, denied: 0, unverified: 0 } };
}

export function isPermitted(role: Role | null, action: string, wanted: readonly string[]): boolean {
  return (role === null ? [] : PERMISSIONS[role]).some(
    ({ actions, resources, except = [] }) =>
      (actions === "any" || actions.includes(action)) &&
      wanted.every((one) => (resources === "any" || resources.includes(one)) && !except.includes(one)),
  );
}
