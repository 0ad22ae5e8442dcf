/** What the loop does after each step of the variables machine: it links proposals to trials, starts probations and ends what is outdated. */

import {
  closeAsStale,
  findProposal,
  isUndecidedOrPending,
  type Proposal,
  type VariablesState,
  variableOf,
  withStakes,
} from "../../variables/index.ts";
import { followControls, stakesWithoutTrial } from "../control/index.ts";
import {
  addTrial,
  adopt,
  changesOf,
  endTrial,
  isVoid,
  namesUnder,
  putTrial,
  revise,
  studyFor,
} from "../log/index.ts";
import {
  agreedValues,
  areCurrent,
  type Draft,
  isProbation,
  isRunning,
  isSameChange,
  sourceOf,
  studyOf,
  TRIALS_KEPT,
  type Trial,
  TUNING,
  TUNING_BUGS,
  valuesOf,
  winnersOf,
} from "../model/index.ts";
import { cancelLiveSearch } from "./apply-trials.ts";

/** A probation ends by then, also if a variable that its measure reads never rests. */
const REBASED_ROUNDS_MAX = 24;

export function followVariables(draft: Draft, before: VariablesState): void {
  const { state } = draft;
  if (state.proposals === before.proposals && state.variables === before.variables) return;
  for (const proposal of state.proposals.filter(({ number }) => number > before.opened))
    linkEvidence(draft, proposal);
  if (state.variables !== before.variables) {
    outdate(draft);
    followControls(draft, before);
    for (const proposal of state.proposals) {
      const versions = proposal.changes.map(({ variable }) => variableOf(state, variable));
      const isNew = versions.every(
        (one) => one?.token === draft.index && one.history.at(-1)?.proposal === proposal.id,
      );
      if (isNew && versions[0]?.history.at(-1)?.rollback) noteRollback(draft, proposal);
      else if (isNew && proposal.probation === "watching") startProbation(draft, proposal);
    }
  }
  for (const trial of draft.state[TUNING].trials) {
    if (!isRunning(trial) || trial.proposal === null) continue;
    const wanted = isProbation(trial) ? "active" : "open";
    if (findProposal(draft.state, trial.proposal)?.state !== wanted) endTrial(draft, trial, "cancelled");
  }
}

/** A new proposal gets the trial that it has won, or its stakes if it needs no trial. */
function linkEvidence(draft: Draft, proposal: Proposal): void {
  const winner = winnersOf(draft.state, draft.state[TUNING].nowUs).findLast(({ changes }) =>
    isSameChange(changes, proposal.changes),
  );
  if (winner !== undefined) putTrial(draft, { ...winner, proposal: proposal.id });
  const stakes = proposal.hasInterests && stakesWithoutTrial(draft.loop, draft.state, proposal);
  if (stakes) adopt(draft, withStakes(draft.state, proposal, stakes));
}

/** Ends the trials and proposals whose evidence was taken under a version that has passed. */
function outdate(draft: Draft): void {
  if (draft.hasDefect(TUNING_BUGS.acceptsStale)) return;
  for (const trial of draft.state[TUNING].trials) {
    if (areCurrent(draft.state, trial.basis)) continue;
    if (isProbation(trial)) {
      if (isRunning(trial)) putTrial(draft, rebased(draft, trial));
      continue;
    }
    if (isRunning(trial)) endTrial(draft, trial, "stale");
    const proposal = findProposal(draft.state, trial.proposal ?? "");
    if (draft.hasDefect("stale_base_accepted")) continue;
    if (proposal !== undefined && isUndecidedOrPending(proposal.state) && !isVoid(trial))
      adopt(draft, closeAsStale(draft.state, proposal, draft.index));
  }
}

/** A probation goes on under the new versions. Reports of a measure were paired under the old ones, and are dropped. */
function rebased({ state }: Draft, trial: Trial): Trial {
  const basis = Object.fromEntries(
    Object.keys(trial.basis).map((name) => [name, variableOf(state, name)?.version ?? 1]),
  );
  const roundsMax = Math.max(trial.roundsMax, Math.min(REBASED_ROUNDS_MAX, trial.roundsMax + trial.rounds));
  return trial.source === "measure" ? { ...trial, basis, agents: [], roundsMax } : { ...trial, basis };
}

function startProbation(draft: Draft, proposal: Proposal): void {
  for (const source of ["training", "measure", "live"] as const) {
    const changes = changesOf(proposal).filter(({ variable }) => sourceOf(draft.loop, variable) === source);
    if (changes.length === 0) continue;
    if (source === "live") cancelLiveSearch(draft);
    addTrial(draft, { source, purpose: "probation", changes, by: proposal.proposer, proposal: proposal.id });
  }
}

/** The agents avoid what a user has rolled back, too. */
function noteRollback(draft: Draft, proposal: Proposal): void {
  const { state, loop } = draft;
  const { trials, harms, rollbacks, nowUs } = state[TUNING];
  const changes = changesOf(proposal);
  const values = valuesOf(changes);
  const source = sourceOf(loop, changes[0]?.variable ?? "");
  if (source === undefined) return;
  const reads = changes.flatMap(({ variable }) => studyOf(state[TUNING], variable).reads);
  const others = [...namesUnder(draft, source, changes), ...reads].filter((name) => !(name in values));
  // Live variables are few and change often, so only a change of load or level makes a live value worth another try.
  const harm = {
    values,
    under: source === "live" ? {} : agreedValues(state, others),
    study: studyFor(loop, source, changes),
  };
  revise(draft, { harms: [...harms, harm].slice(-TRIALS_KEPT) });
  const trial = trials.findLast(
    (one) => one.proposal === proposal.id && isProbation(one) && one.verdict === "harmful",
  );
  if (
    trial === undefined ||
    variableOf(state, changes[0]?.variable ?? "")?.history.at(-1)?.rollback?.reason === "warning"
  )
    return;
  const rollback = { proposal: proposal.number, changes, cause: trial.number, atUs: nowUs };
  revise(draft, { rollbacks: [...rollbacks, rollback].slice(-TRIALS_KEPT) });
}
