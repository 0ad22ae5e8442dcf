/** Applying `declare`, `freeze` and `open`: a variable becomes known, a proposal is opened with its electorate frozen. */

import { err, ok, type Result } from "#beam/base/index.ts";
import { applyActivate } from "./apply-activation.ts";
import type { DeclareCommand, FreezeCommand, OpenCommand, WantedChange } from "./command.ts";
import { needsVote, resolveConflict } from "./conflict-rules.ts";
import { done, type Outcome, type Place, type RefusalCode, refuse, unchanged } from "./outcome.ts";
import { type Change, changeOf, isUndecidedOrPending, moved, type Proposal } from "./proposal.ts";
import {
  agentOf,
  agentsUp,
  findProposal,
  type Variable,
  type VariablesState,
  variableOf,
  withProposal,
  withVariable,
} from "./replicated-state.ts";
import { checkValue, parseSpec, type VariableFunctions, writeNumber } from "./variable-spec.ts";

export function applyDeclare(state: VariablesState, { spec: given }: DeclareCommand, place: Place): Outcome {
  const spec = parseSpec(given);
  if (!spec.ok) return refuse(state, "invalid_value", spec.error);
  const { name, initial } = spec.value;
  // The first declaration stands: changing a live variable's type is a new variable.
  if (variableOf(state, name) !== undefined) return unchanged(state);
  const { index } = place;
  const variable: Variable = {
    spec: spec.value,
    value: initial,
    version: 1,
    token: index,
    isFrozen: false,
    history: [{ version: 1, value: initial, index, proposal: null, rollback: null, tick: 0 }],
  };
  return done(withVariable(state, variable), [{ event: "declared", variable }]);
}

/** New proposals on a frozen variable are refused. Existing proposals and rollbacks still proceed. */
export function applyFreeze(state: VariablesState, command: FreezeCommand): Outcome {
  const { isFrozen } = command;
  const known = variableOf(state, command.variable);
  if (known === undefined) return refuse(state, ...unknownVariable(state, command.variable));
  if (known.isFrozen === isFrozen) return unchanged(state);
  const variable = { ...known, isFrozen };
  return done(withVariable(state, variable), [{ event: "frozen", variable }]);
}

export function applyOpen(state: VariablesState, command: OpenCommand, place: Place): Outcome {
  const known = findProposal(state, command.id);
  if (known !== undefined) return unchanged(state, ["ok", known.id]);
  const changes: Change[] = [];
  for (const wanted of command.changes) {
    const change = changeFor(state, command, wanted, place);
    if (!change.ok) return refuse(state, ...change.error);
    changes.push(change.value);
  }
  const isVoted =
    !command.isForced && changes.every(({ variable }) => needsVote(variableOf(state, variable)?.spec ?? {}));
  const electorate = (isVoted ? agentsUp(state) : []).map(({ agent, incarnation, weight, node }) => ({
    agent,
    incarnation,
    weight,
    node,
  }));
  if (isVoted && electorate.length === 0) {
    const names = changes.map(({ variable }) => variable).join(" and ");
    return refuse(state, "no_electorate", `nobody could vote on ${names}: no agent is up`);
  }
  const { id, rule, protocol, deadlineTicks, proposer, session } = command;
  const proposal: Proposal = {
    id,
    number: state.opened + 1,
    changes,
    rule,
    ...(isVoted && protocol !== undefined && { protocol }),
    ...(command.hasProbation && { probation: "watching" }),
    ...(command.isForced && { isForced: true }),
    ...(isVoted && command.hasInterests && { hasInterests: true }),
    ...(command.isInForce && { isInForce: true }),
    deadlineTicks,
    proposer,
    session,
    electorate,
    votes: [],
    acks: [],
    state: "open",
    transitions: [{ state: "open", index: place.index }],
  };
  if (!isVoted) return written(state, proposal, place);
  const opened = { ...withProposal(state, proposal), opened: proposal.number };
  const isDoubleWritten = place.seededBug === "request_opens_two";
  const next = isDoubleWritten ? { ...opened, proposals: [...opened.proposals, proposal] } : opened;
  return done(next, [{ event: "opened", proposal }], ["ok", proposal.id]);
}

/** A change that needs no vote becomes a version in the entry that opens it. */
function written(state: VariablesState, open: Proposal, place: Place): Outcome {
  const proposal = moved(open, "accepted", place.index);
  const opened = { ...withProposal(state, proposal), opened: proposal.number };
  const outcome = applyActivate(opened, { kind: "activate", proposal: proposal.id, tick: 0 }, place);
  return { ...outcome, notices: [{ event: "opened", proposal }, ...outcome.notices] };
}

type Refusal = readonly [code: RefusalCode, message: string];

/** The change of one variable, or why it cannot be proposed now. */
function changeFor(
  state: VariablesState,
  command: OpenCommand,
  asked: WantedChange,
  place: Place,
): Result<Change, Refusal> {
  const variable = variableOf(state, asked.variable);
  if (variable === undefined) return err(unknownVariable(state, asked.variable));
  const forbidden = permission(state, variable, command);
  if (forbidden !== undefined) return err(forbidden);
  const functions = place.functions?.get(asked.variable) ?? {};
  const wanted = rebased(variable, asked, functions);
  const value = checkValue(variable.spec, wanted.value, functions.validate);
  if (!value.ok) return err(["invalid_value", value.error]);
  // Without a limit, a burst would open so many proposals that the run could not go on.
  const isUnchecked =
    place.seededBug === "stale_base_accepted" &&
    state.proposals.filter((one) => isUndecidedOrPending(one.state)).length < 2;
  const refusal = isUnchecked ? undefined : timing(state, variable, { ...wanted, value: value.value });
  if (refusal !== undefined) return err(refusal);
  const { baseVersion } = wanted;
  return ok({
    variable: variable.spec.name,
    baseVersion,
    baseValue: variable.value,
    value: value.value,
    version: 0,
  });
}

/** Why this proposer may not change the variable in this way. */
function permission(state: VariablesState, { spec }: Variable, command: OpenCommand): Refusal | undefined {
  const role = agentOf(state, command.proposer) === undefined ? "user" : "agent";
  if (spec.writers?.includes(role) === false)
    return ["not_permitted", `${role}s may not change ${spec.name}`];
  if (command.isForced && role === "agent")
    return ["not_permitted", "only a user may change a value without a vote"];
  if (needsVote(spec) || command.changes.length === 1) return undefined;
  return ["not_permitted", `${spec.name} changes without a vote, so it cannot change together with others`];
}

/** Without a vote, the conflict rule rebases a change from an outdated version onto the current one. */
function rebased(
  { spec, value, version }: Variable,
  wanted: WantedChange,
  { validate, merge }: VariableFunctions,
): WantedChange {
  if (needsVote(spec) || wanted.baseVersion === version) return wanted;
  // A feature's function is given only valid values.
  const written = merge && checkValue(spec, wanted.value, validate);
  const merged = written?.ok
    ? merge?.(value, written.value)
    : resolveConflict(spec.conflictRule, value, wanted.value);
  return { ...wanted, baseVersion: version, value: merged };
}

function unknownVariable(state: VariablesState, asked: string): Refusal {
  const names = Object.keys(state.variables).sort().join(", ") || "none";
  return ["unknown_variable", `there is no variable "${asked.slice(0, 40)}"; there are: ${names}`];
}

/** The reason to refuse this change for now, if there is one. */
function timing(
  state: VariablesState,
  variable: Variable,
  { baseVersion, value }: WantedChange,
): Refusal | undefined {
  const { name } = variable.spec;
  if (variable.isFrozen) return ["frozen", `${name} is frozen: an operator allows no new proposals on it`];
  if (baseVersion !== variable.version) {
    const message = `${name} is at version ${variable.version}; the proposal was made for version ${baseVersion}`;
    return ["stale_version", message];
  }
  const open = state.proposals.find(
    (proposal) => isUndecidedOrPending(proposal.state) && changeOf(proposal, name) !== undefined,
  );
  if (open !== undefined) return ["proposal_open", `proposal ${open.number} on ${name} is still open`];
  if (value !== variable.value) return undefined;
  const written = typeof value === "number" ? writeNumber(value) : String(value);
  return ["invalid_value", `${name} is ${written} already`];
}
