/**
 * Guards the platform's replicated state machine. Every replica decides and audits for itself, so whoever can write to the
 * Raft log still cannot get past the check, and the audit log is as durable as the variables.
 */

import { isTagged, type Term } from "#beam/kernel/index.ts";
import { type Applied, type AppliedEntry, DEFERRED, type StateMachine } from "#foundation/consensus/index.ts";
import { type AuditEntry, appendEntry } from "#foundation/security/audit/index.ts";
import type { TeamState } from "#mabeam/platform/index.ts";
import type { BallotSubject } from "#mabeam/protocols/index.ts";
import { openStepsIn } from "#mabeam/rounds/index.ts";
import { findProposal, parseCommand, variablesOf } from "#mabeam/variables/index.ts";
import { type Decided, decide, isDecided, recordOf } from "./access.ts";
import {
  ADMIN,
  BUGS,
  CLUSTER,
  FORGE_UPDATES,
  FORGER,
  type PolicyChange,
  RECORD,
  ROLES,
  SECURITY,
  SEND_BALLOT,
  type SecurityBug,
} from "./names.ts";
import { counted, type Policy } from "./policy.ts";
import { type Body, bodyOf, requestOf } from "./requests.ts";
import { roleOf, type SecuredState } from "./state.ts";
import { ballotRequest } from "./statements.ts";

type Machine = StateMachine<SecuredState>;

export function guarded(unguarded: StateMachine<TeamState>, policy: Policy): StateMachine<TeamState> {
  // The platform's machine copies the fields that it does not know.
  const inner = unguarded as unknown as Machine;
  const machine: Machine = {
    name: inner.name,
    initial: { ...inner.initial, security: policy, audit: [] },
    apply(before, entry) {
      const seededBug = Object.values(BUGS).find((id) => entry.hasDefect?.(id));
      const turn: Turn = { state: before, entries: [], logIndex: entry.index, seededBug };
      const applied = applyGuarded(turn, inner, entry);
      // A deferred request is submitted again, and audited then.
      if (applied.answer === DEFERRED) return { state: before, answer: DEFERRED, notices: [] };
      turn.state = applied.state;
      auditVersions(turn, before);
      const notices = turn.entries.map((one) => [SECURITY, one, turn.state.security]);
      return { state: turn.state, answer: applied.answer, notices: [...notices, ...applied.notices] };
    },
  };
  return machine as unknown as StateMachine<TeamState>;
}

interface Turn {
  state: SecuredState;
  /** What this log entry has added to the audit log; null for a change of the policy that is not audited. */
  readonly entries: (AuditEntry | null)[];
  readonly logIndex: number;
  readonly seededBug: SecurityBug | undefined;
}

function applyGuarded(turn: Turn, inner: Machine, entry: AppliedEntry): Applied<SecuredState> {
  if (isTagged(entry.command, FORGE_UPDATES)) return applyAttack(turn);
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
  if (isTagged(command, SECURITY) && bodyOf(command)?.["verb"] === RECORD)
    return applyRecords(turn, bodyOf(command)?.["records"]);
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
  const { body } = request;
  const decision = decide(turn.state, request, turn.seededBug);
  const { outcome, reason, isAuthentic } = decision;
  const ballots = outcome === "allowed" ? ballotsIn(turn, body) : [];
  const denied = ballots.filter((ballot) => ballot.outcome === "denied");
  if (denied.length > 0) {
    const refusal = "it counts a ballot that was denied";
    for (const ballot of denied) audit(turn, ballot);
    audit(turn, { ...recordOf(request, decision), outcome: "denied", reason: refusal });
    return { commands: [], reason: refusal };
  }
  for (const decided of [...ballots, recordOf(request, decision)]) audit(turn, decided);
  if (outcome === "allowed") return { commands: [command], reason };
  // An elector without the right to vote abstains. Refused, it would try again and hold the proposal up until its deadline.
  const abstains = isAuthentic && body["kind"] === "vote";
  return { commands: abstains ? [{ ...body, decision: "abstain", score: 0, reason }] : [], reason };
}

/** Verifies the ballots in a session's result, so that the log need not take the coordinator's word for them. */
function ballotsIn({ state, seededBug }: Turn, body: Body): readonly Decided[] {
  const parsed = body["kind"] === "conclude" ? parseCommand(body) : undefined;
  if (!parsed?.ok || parsed.value.kind !== "conclude") return [];
  const { votes } = parsed.value;
  const values = parsed.value.values as BallotSubject["values"];
  const proposal = findProposal(state, parsed.value.proposal);
  if (proposal?.state !== "open") return [];
  return votes.map((ballot) => {
    const request = ballotRequest(ballot, { proposal, agent: ballot.agent, values });
    return recordOf(request, decide(state, request, seededBug));
  });
}

function applyRecords(turn: Turn, records: Term): Applied<SecuredState> {
  const isValid = Array.isArray(records) && records.every(isDecided);
  if (isValid) for (const decided of records) if (!isKnownBallot(turn.state, decided)) audit(turn, decided);
  return { state: turn.state, answer: isValid ? ["ok"] : ["refused", "malformed records"], notices: [] };
}

/** One ballot arrives at each representative on its way, and again in each round that asks about the same values. */
function isKnownBallot({ audit: log }: SecuredState, { action, signature }: Decided): boolean {
  if (action !== SEND_BALLOT || signature === null) return false;
  return log.some((entry) => entry.signature === signature && entry.action === action);
}

const ATTACKS_KEPT = 20;

/** The step after the open one, whose updates no coordinator has yet. */
function applyAttack(turn: Turn): Applied<SecuredState> {
  const { state, logIndex } = turn;
  const open = openStepsIn(state);
  if (open.length === 0)
    return {
      state,
      answer: ["refused", "no feature of this run sends updates; add federated or automl"],
      notices: [],
    };
  const known = state.security.attackedSteps;
  const added = open
    .map(({ name, step }) => ({ name, step: step + 1, logIndex }))
    .filter(({ name, step }) => !known.some((one) => one.name === name && one.step === step));
  const security = { ...state.security, attackedSteps: [...known, ...added].slice(-ATTACKS_KEPT) };
  turn.entries.push(null);
  return { state: { ...state, security }, answer: ["ok"], notices: [] };
}

function audit(turn: Turn, decided: Decided): void {
  const { state, logIndex, seededBug } = turn;
  const whole = { logIndex, ...decided };
  const log =
    seededBug === BUGS.unchained
      ? [...state.audit, ...appendEntry([], whole)]
      : appendEntry(state.audit, whole);
  turn.state = { ...state, audit: log, security: counted(state.security, decided) };
  turn.entries.push(log.at(-1) ?? null);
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
