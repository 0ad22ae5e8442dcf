/** Reads the commands of the Raft log as requests for access, and attaches credentials to them. */

import { isTagged, type Term } from "#beam/kernel/index.ts";
import { publicKeyOf, signAs } from "#foundation/security/signatures/index.ts";
import { ROSTER } from "#mabeam/platform/index.ts";
import { findProposal, parseCommand, type VariablesState } from "#mabeam/variables/index.ts";
import { CLUSTER, SECURITY } from "./names.ts";

export type Body = { readonly [field: string]: Term };

export type Credentials = {
  readonly principal: string;
  /** Makes equal requests differ, so that a repeated signature is a replay. */
  readonly nonce: string;
  readonly publicKey: string;
  readonly signature: string;
};

export interface AccessRequest {
  readonly principal: string;
  readonly action: string;
  readonly resources: readonly string[];
  readonly detail: string;
  readonly body: Body;
  readonly credentials: Credentials | undefined;
}

/** The cluster's own bookkeeping. Any other kind, also one that is added later, needs a permission. */
const INTERNAL_KINDS: readonly Term[] = [
  "declare",
  "expire",
  "activate",
  "ack",
  "agent_up",
  "agent_down",
  "batch",
];

export function isBody(term: Term): term is Body {
  return typeof term === "object" && term !== null && !Array.isArray(term);
}

/** The record that says what is wanted and carries the credentials; undefined for a command that needs none. */
export function bodyOf(command: Term): Body | undefined {
  if (isTagged(command, ROSTER) || isTagged(command, SECURITY)) return isBody(command[1]) ? command[1] : {};
  return isBody(command) && !INTERNAL_KINDS.includes(command["kind"]) ? command : undefined;
}

/** The principal that a proposal or vote names itself. */
export function authorOf({ kind, agent, proposer }: Body): string | undefined {
  return kind === "vote" ? String(agent) : kind === "open" ? String(proposer) : undefined;
}

export function statementOf(body: Body, principal: string, nonce: string): object {
  return { principal, nonce, command: { ...body, credentials: undefined } };
}

/** `keyOwner` differs from `principal` only in a forgery. */
export function credentialsFor(
  body: Body,
  principal: string,
  nonce: string,
  keyOwner = principal,
): Credentials {
  const signature = signAs(keyOwner, statementOf(body, principal, nonce));
  return { principal, nonce, publicKey: publicKeyOf(keyOwner), signature };
}

export function signed(command: Term, principal: string, nonce: string, keyOwner = principal): Term {
  const body = bodyOf(command);
  if (body === undefined) return command;
  const credentials = credentialsFor(body, principal, nonce, keyOwner);
  return Array.isArray(command) ? [command[0], { ...body, credentials }] : { ...body, credentials };
}

export function credentialsOf({ credentials }: Body): Credentials | undefined {
  const isWhole =
    isBody(credentials) &&
    ["principal", "nonce", "publicKey", "signature"].every((field) => typeof credentials[field] === "string");
  return isWhole ? (credentials as Credentials) : undefined;
}

export function requestOf(state: VariablesState, command: Term): AccessRequest | undefined {
  const body = bodyOf(command);
  if (body === undefined) return undefined;
  const credentials = credentialsOf(body);
  // A service proposes under a name of its own, and has the cluster's key.
  const isServices = body["kind"] === "open" && credentials?.principal === CLUSTER;
  const principal = isServices ? CLUSTER : (authorOf(body) ?? credentials?.principal ?? "anonymous");
  const wanted = body === command ? onVariables(state, body) : onCluster(body);
  return { principal, body, credentials, ...wanted };
}

type Wanted = Pick<AccessRequest, "action" | "resources" | "detail">;

function onCluster({ verb, agent, principal, role, state, records }: Body): Wanted {
  if (Array.isArray(records))
    return { action: String(verb), resources: [], detail: `${records.length} of a node's decisions` };
  const resource = agent ?? principal;
  return {
    action: String(verb),
    resources: resource === undefined ? [] : [String(resource)],
    detail: String(role ?? state ?? ""),
  };
}

function onVariables(state: VariablesState, body: Body): Wanted {
  const parsed = parseCommand(body);
  if (!parsed.ok) return { action: "malformed", resources: [], detail: parsed.error };
  const command = parsed.value;
  if (command.kind === "open") {
    const { changes } = command;
    return {
      action: command.isForced ? "force" : "propose",
      resources: changes.map(({ variable }) => variable),
      detail: changes.map(({ value }) => String(value)).join(", "),
    };
  }
  if (command.kind === "freeze")
    return { action: command.isFrozen ? "freeze" : "release", resources: [command.variable], detail: "" };
  const proposal = findProposal(state, String(body["proposal"]));
  const subject = proposal === undefined ? "an unknown proposal" : `proposal ${proposal.number}`;
  const resources = proposal?.changes.map(({ variable }) => variable) ?? [];
  return {
    action: command.kind,
    resources,
    detail: command.kind === "vote" ? `${command.decision} ${subject}` : subject,
  };
}
