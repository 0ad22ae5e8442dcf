/** Names and requests that the actions and the page need without loading the model. */

export const CONSOLE = "security_console";

/** The policy's field in the replicated state, and the tag of its commands and of audit notices. */
export const SECURITY = "security";

/** The tag of the command with which the forger picks the steps to attack. It is a fault, so no permission covers it. */
export const FORGE_UPDATES = "forge_updates";

/** The verb with which a node puts its own decisions into the audit log, and the tag with which its console gets them. */
export const RECORD = "record";

/** The user behind the platform's own controls. */
export const ADMIN = "person";
/** The services of the nodes, when they act on their own. */
export const CLUSTER = "cluster";
export const FORGER = "mallory";
export const USERS = ["alice", "bob", FORGER, ADMIN] as const;

/** The audited action of a ballot or profile that a receiver has accepted. It takes the permission to vote. */
export const SEND_BALLOT = "ballot";

export const ROLES = ["viewer", "voter", "agent", "operator", "admin"] as const;
export type Role = (typeof ROLES)[number];

export const AGENT_VERBS = ["suspend", "resume", "stop", "start", "retire"] as const;

export type PolicyChange =
  | { readonly verb: "grant"; readonly principal: string; readonly role: Role }
  | { readonly verb: "set_signatures"; readonly state: "on" | "off" };

type Setting = { readonly variable: string; readonly value: string | number | boolean };

/** `also` are further settings of the same proposal. */
export type Change = Setting & { readonly also?: readonly Setting[] };

/** How long a proposal waits for its variable to become free. */
export const WAIT_MAX_US = 15_000_000;

/** The console's requests are `[user, ConsoleRequest]`. */
export type ConsoleRequest =
  | PolicyChange
  | ({ readonly verb: "propose" | "forge" | "tamper" } & Change)
  | { readonly verb: typeof FORGE_UPDATES }
  | { readonly verb: (typeof AGENT_VERBS)[number]; readonly agent: string };

export const BUGS = {
  trustsAttachedKey: "security_trusts_attached_key",
  skipsRoles: "security_skips_roles",
  unchained: "security_audit_unchained",
  ignoresUpdateCheck: "security_counts_denied_updates",
} as const;
export type SecurityBug = (typeof BUGS)[keyof typeof BUGS];
