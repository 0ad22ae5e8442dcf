/**
 * Guards the platform's replicated state machine. Every replica decides and audits for itself, so whoever can write to the
 * Raft log still cannot get past the check, and the audit log is as durable as the variables.
 */

import { isTagged, type Term } from "../../../engine/kernel/index.ts";
import type { TeamState } from "../../../platform/cluster/index.ts";
import {
  type Applied,
  type AppliedEntry,
  DEFERRED,
  type StateMachine,
} from "../../../platform/foundation/consensus/index.ts";
import { findProposal, parseCommand, variablesOf } from "../../../platform/mabeam/variables/index.ts";
import { type AuditRecord, appendEntry } from "../../../platform/security/audit/index.ts";
import { decide } from "./access.ts";
import { ADMIN, CLUSTER, DEFECTS, type Defect, FORGER, type PolicyChange, ROLES, SECURITY } from "./names.ts";
import type { Policy } from "./policy.ts";
import { bodyOf, requestOf } from "./requests.ts";
import { roleOf, type SecuredState } from "./state.ts";

type Machine = StateMachine<SecuredState>;

export function guarded(unguarded: StateMachine<TeamState>, policy: Policy): StateMachine<TeamState> {
  // The platform's machine copies the fields that it does not know.
  const inner = unguarded as unknown as Machine;
  const machine: Machine = {
    name: inner.name,
    initial: { ...inner.initial, security: policy, audit: [] },
    apply(before, entry) {
      const defect = Object.values(DEFECTS).find((id) => entry.hasDefect?.(id));
      const turn: Turn = { state: before, notices: [], logIndex: entry.index, defect };
      const applied = applyGuarded(turn, inner, entry);
      // A deferred request is submitted again, and audited then.
      if (applied.answer === DEFERRED) return { state: before, answer: DEFERRED, notices: [] };
      turn.state = applied.state;
      auditVersions(turn, before);
      return { state: turn.state, answer: applied.answer, notices: [...turn.notices, ...applied.notices] };
    },
  };
  return machine as unknown as StateMachine<TeamState>;
}

interface Turn {
  state: SecuredState;
  readonly notices: Term[];
  readonly logIndex: number;
  readonly defect: Defect | undefined;
}

function applyGuarded(turn: Turn, inner: Machine, entry: AppliedEntry): Applied<SecuredState> {
  const parsed =
    bodyOf(entry.command) === undefined && !Array.isArray(entry.command)
      ? parseCommand(entry.command)
      : undefined;
  if (parsed?.ok && parsed.value.kind === "batch")
    return applyBatch(turn, inner, entry, parsed.value.commands);
  const {
    commands: [command],
    reason,
  } = admit(turn, entry.command);
  if (command === undefined) {
    // The agent manager and the variables server expect refusals of different shapes.
    const answer = Array.isArray(entry.command) ? ["refused", reason] : ["refused", "not_permitted", reason];
    return { state: turn.state, answer, notices: [] };
  }
  if (isTagged(command, SECURITY)) return applyPolicyChange(turn.state, command[1] as PolicyChange);
  return inner.apply(turn.state, { ...entry, command });
}

/** A batch has no answer of its own, so a forgery is refused here if its proposal, which comes first, is not opened. */
function applyBatch(
  turn: Turn,
  inner: Machine,
  entry: AppliedEntry,
  batch: readonly Term[],
): Applied<SecuredState> {
  const admitted = batch.map((one) => admit(turn, one));
  const commands = admitted.flatMap((one) => one.commands);
  const applied = inner.apply(turn.state, { ...entry, command: { kind: "batch", commands } });
  const { kind, proposer, id } = bodyOf(batch[0]) ?? {};
  if (kind !== "open" || proposer !== FORGER || findProposal(applied.state, String(id)) !== undefined)
    return applied;
  const reason =
    admitted[0]?.commands.length === 0
      ? admitted[0].reason
      : "the variable is frozen or does not take this value";
  return { ...applied, answer: ["refused", "not_opened", reason] };
}

/** Audits the command, and gives what is to be applied in its place: nothing, or one command. */
function admit(turn: Turn, command: Term): { readonly commands: readonly Term[]; readonly reason: string } {
  const request = requestOf(turn.state, command);
  if (request === undefined) return { commands: [command], reason: "" };
  const { principal, action, resources, detail, body } = request;
  const { isAuthentic, ...decision } = decide(turn.state, request, turn.defect);
  const { outcome, reason } = decision;
  audit(turn, { principal, action, resources, detail, ...decision });
  count(turn, outcome === "allowed");
  if (outcome === "allowed") return { commands: [command], reason };
  // An elector without the right to vote abstains. Refused, it would try again and hold the proposal up until its deadline.
  const abstains = isAuthentic && body["kind"] === "vote";
  return { commands: abstains ? [{ ...body, decision: "abstain", score: 0, reason }] : [], reason };
}

function audit(turn: Turn, record: Omit<AuditRecord, "logIndex">): void {
  const { state, logIndex, defect } = turn;
  const whole = { logIndex, ...record };
  const log =
    defect === DEFECTS.unchained
      ? [...state.audit, ...appendEntry([], whole)]
      : appendEntry(state.audit, whole);
  turn.state = { ...state, audit: log };
  turn.notices.push([SECURITY, log.at(-1)]);
}

function count(turn: Turn, isAllowed: boolean): void {
  const { security } = turn.state;
  const { allowed, denied, unverified } = security.totals;
  const totals = isAllowed
    ? { allowed: allowed + 1, denied, unverified: unverified + (security.requiresSignatures ? 0 : 1) }
    : { allowed, denied: denied + 1, unverified };
  turn.state = { ...turn.state, security: { ...security, totals } };
}

function auditVersions(turn: Turn, before: SecuredState): void {
  if (turn.state.variables === before.variables) return;
  for (const {
    spec: { name },
    version,
    value,
  } of variablesOf(turn.state)) {
    if (version === (before.variables[name]?.version ?? 1)) continue;
    const change = { action: "set", resources: [name], detail: String(value), reason: `version ${version}` };
    audit(turn, { principal: CLUSTER, role: null, ...change, outcome: "applied", signature: null });
  }
}

function applyPolicyChange(state: SecuredState, change: PolicyChange): Applied<SecuredState> {
  const changed = (fields: Partial<Policy>): Applied<SecuredState> => ({
    state: { ...state, security: { ...state.security, ...fields } },
    answer: ["ok"],
    notices: [],
  });
  const refused = (reason: string): Applied<SecuredState> => ({
    state,
    answer: ["refused", reason],
    notices: [],
  });
  if (change.verb === "set_signatures") return changed({ requiresSignatures: change.state !== "off" });
  if (change.verb !== "grant" || !ROLES.includes(change.role)) return refused("no such change of the policy");
  const { principal, role } = change;
  if (roleOf(state, principal) === null) return refused(`there is no user or agent ${principal}`);
  if (principal === ADMIN) return refused(`${ADMIN} stays an admin, so that somebody can change the policy`);
  if (principal === CLUSTER) return refused(`${CLUSTER} stays an admin, so that the services keep working`);
  return changed({ roles: { ...state.security.roles, [principal]: role } });
}
