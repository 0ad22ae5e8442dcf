/**
 * Applies `activate` and `rollback`. All values of a proposal become the next versions of their variables at one log
 * index. A rollback is a new version with an earlier value, so version numbers never decrease.
 */

import type { ActivateCommand, RollbackCommand } from "./command.ts";
import { done, type Notice, type Outcome, type Place, refuse, unchanged } from "./outcome.ts";
import { changeOf, isUndecidedOrPending, moved, type Proposal } from "./proposal.ts";
import {
  findProposal,
  type Variable,
  type VariablesState,
  VERSIONS_KEPT,
  type VersionRecord,
  variableOf,
  withProposal,
  withVariable,
} from "./replicated-state.ts";
import { settle } from "./settle.ts";

export function applyActivate(state: VariablesState, command: ActivateCommand, place: Place): Outcome {
  const proposal = findProposal(state, command.proposal);
  if (proposal === undefined) return refuse(state, "unknown_proposal", `no proposal ${command.proposal}`);
  const { id, number, changes } = proposal;
  if (hasBeenActive(proposal)) return unchanged(state, ["ok", id]);
  if (proposal.state !== "accepted") {
    return refuse(state, "not_permitted", `proposal ${number} is ${proposal.state}, not accepted`);
  }
  const passed = changes.find(
    ({ variable, baseVersion }) => variableOf(state, variable)?.version !== baseVersion,
  );
  if (passed !== undefined && place.seededBug !== "stale_base_accepted") {
    const version = variableOf(state, passed.variable)?.version;
    return refuse(state, "stale_version", `${passed.variable} is at version ${version}`);
  }
  const step = place.seededBug === "variable_version_skipped" ? 2 : 1;
  const next = changes.map((change) => {
    const version = (variableOf(state, change.variable)?.version ?? 0) + step;
    return { ...change, version };
  });
  const active = { ...moved(proposal, "active", place.index), changes: next };
  const { index } = place;
  const due = place.seededBug === "change_split" ? next.slice(0, 1) : next;
  const versions = due.map(({ variable, version, value }) => {
    return { variable, record: { version, value, index, proposal: id, rollback: null, tick: command.tick } };
  });
  return settle(installed(state, { event: "activated", proposal: active }, versions, place), place);
}

/** Brings back the values from before the proposal, as long as nothing newer has replaced them. */
export function applyRollback(state: VariablesState, command: RollbackCommand, place: Place): Outcome {
  const proposal = findProposal(state, command.proposal);
  if (proposal === undefined) return refuse(state, "unknown_proposal", `no proposal ${command.proposal}`);
  const { id, number, changes } = proposal;
  const { reason } = command;
  if (proposal.state === "rolled_back") return unchanged(state, ["ok", id]);
  if (proposal.state !== "active" && proposal.state !== "settled") {
    const message = `proposal ${number} is ${proposal.state}: there is nothing to take back`;
    return refuse(state, "not_permitted", message);
  }
  const passed = changes.find(({ variable, version }) => variableOf(state, variable)?.version !== version);
  if (passed !== undefined) {
    const version = variableOf(state, passed.variable)?.version;
    return refuse(state, "stale_version", `${passed.variable} is at version ${version} already`);
  }
  if (reason === "guard" && proposal.probation !== "failed") {
    return refuse(state, "not_permitted", `the guard of proposal ${number} has no reason to take it back`);
  }
  // `settled` is terminal, so such a proposal keeps its state. The new version records the rollback.
  const ended = proposal.state === "active" ? moved(proposal, "rolled_back", place.index) : proposal;
  const { index } = place;
  const versions = changes.map((change) => {
    const { variable, baseVersion } = change;
    const version = place.seededBug === "rollback_reuses_version" ? baseVersion : change.version + 1;
    const value = place.seededBug === "rollback_keeps_value" ? change.value : change.baseValue;
    const rollback = { to: baseVersion, reason };
    return { variable, record: { version, value, index, proposal: id, rollback, tick: command.tick } };
  });
  return settle(installed(state, { event: "rolled_back", proposal: ended }, versions, place), place);
}

/** Rolls variables back to earlier versions, also past several changes. Each rollback counts as one of its variable's newest proposal. */
export function restoreVersions(
  before: VariablesState,
  wanted: readonly { readonly variable: Variable; readonly to: VersionRecord }[],
  index: number,
): Outcome {
  const place = { index, seededBug: undefined };
  let outcome = unchanged(before);
  for (const proposal of before.proposals) {
    const versions = wanted
      .filter(({ variable }) => variable.history.at(-1)?.proposal === proposal.id)
      .map(({ variable: { spec, version }, to }): NewVersion => {
        const rollback = { to: to.version, reason: "warning" } as const;
        const record = {
          version: version + 1,
          value: to.value,
          index,
          proposal: proposal.id,
          rollback,
          tick: 0,
        };
        return { variable: spec.name, record };
      });
    if (versions.length === 0) continue;
    const ended = proposal.state === "active" ? moved(proposal, "rolled_back", index) : proposal;
    const next = installed(outcome.state, { event: "rolled_back", proposal: ended }, versions, place);
    outcome = { ...next, notices: [...outcome.notices, ...next.notices] };
  }
  return settle(outcome, place);
}

function hasBeenActive({ transitions }: Proposal): boolean {
  return transitions.some(({ state }) => state === "active");
}

type NewVersion = { readonly variable: string; readonly record: VersionRecord };

/** Installs these versions atomically, and marks as stale the proposals whose base versions they supersede. */
function installed(
  state: VariablesState,
  { event, proposal }: { readonly event: "activated" | "rolled_back"; readonly proposal: Proposal },
  versions: readonly NewVersion[],
  place: Place,
): Outcome {
  const variables = versions.flatMap(({ variable, record }) => {
    const known = variableOf(state, variable);
    return known === undefined ? [] : [withVersion(known, record)];
  });
  const overtaken = overtakenBy(state, proposal, place);
  let next = withProposal(state, proposal);
  for (const variable of variables) next = withVariable(next, variable);
  for (const stale of overtaken) next = withProposal(next, stale);
  const notices: Notice[] = [
    { event, proposal, variables },
    ...overtaken.map((stale): Notice => ({ event: "closed", proposal: stale })),
  ];
  return done(next, notices, ["ok", proposal.id]);
}

function withVersion(variable: Variable, record: VersionRecord): Variable {
  const { value, version, index: token } = record;
  const history = [...variable.history, record].slice(-VERSIONS_KEPT);
  return { ...variable, value, version, token, history };
}

/** Other pending proposals on the same variables, whose base versions are now outdated. */
function overtakenBy(state: VariablesState, by: Proposal, place: Place): readonly Proposal[] {
  if (place.seededBug === "stale_base_accepted") return [];
  return state.proposals
    .filter(({ id, state: is, changes }) => {
      const isTouched = changes.some(({ variable }) => changeOf(by, variable) !== undefined);
      return id !== by.id && isTouched && isUndecidedOrPending(is);
    })
    .map((proposal) => moved(proposal, "stale", place.index));
}
