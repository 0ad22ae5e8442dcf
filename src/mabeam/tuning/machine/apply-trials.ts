/** Applies the commands that open a trial and add evidence to it. */

import {
  agentsUp,
  checkValue,
  findProposal,
  isUndecidedOrPending,
  variableOf,
} from "../../variables/index.ts";
import { judgeByAgents, withReport } from "../judge/index.ts";
import { openSearch } from "../live/index.ts";
import {
  addTrial,
  blocksSearch,
  endTrial,
  isVoid,
  putTrial,
  reviseStudy,
  runningTrial,
} from "../log/index.ts";
import type { TrialRequest, TuningCommand } from "../model/index.ts";
import {
  areCurrent,
  type Draft,
  definitionOf,
  isCurrent,
  isKnownHarm,
  isOverridden,
  isProbation,
  isRunning,
  isSameChange,
  pathOf,
  type Source,
  sourceOfAll,
  studyOf,
  type Trial,
  TUNING,
  TUNING_BUGS,
  valuesOf,
  winnersOf,
} from "../model/index.ts";

type Command<Kind> = TuningCommand & { readonly kind: Kind };

function areValid({ state, loop }: Draft, changes: Trial["changes"]): boolean {
  return changes.every(({ variable, baseVersion, value }) => {
    const known = variableOf(state, variable);
    return (
      known?.version === baseVersion &&
      checkValue(known.spec, value, definitionOf(loop, variable)?.validate).ok
    );
  });
}

export function applyRequest(draft: Draft, request: TrialRequest): void {
  const { by, changes, proposal } = request;
  const { state, loop } = draft;
  const { trials, nowUs } = state[TUNING];
  const source = sourceOfAll(loop, changes);
  if (source === undefined || !areValid(draft, changes)) return;
  const earlier = trials.filter((one) => !isProbation(one) && isSameChange(one.changes, changes));
  if (proposal === null) {
    if (!maySearch(draft, source, changes)) return;
    if (source === "live") {
      const further = request.further?.filter((one) => areValid(draft, one) && maySearch(draft, source, one));
      openSearch(draft, { ...request, further: further ?? [] });
      return;
    }
  } else {
    if (findProposal(state, proposal)?.state !== "open") return;
    if (earlier.some((one) => one.proposal === proposal && !isVoid(one))) return;
    if (source === "live") cancelLiveSearch(draft);
  }
  const unsure = earlier.findLast((one) => one.verdict === "not_sure" && isCurrent(state, one));
  const inherited = source === "measure" && unsure !== undefined && unsure;
  addTrial(draft, {
    source,
    purpose: proposal === null ? "search" : "vote",
    changes,
    by: findProposal(state, proposal ?? "")?.proposer ?? by,
    proposal,
    ...(source !== "live" && { startedUs: nowUs }),
    ...(inherited && {
      basis: inherited.basis,
      agents: inherited.agents.map((one) => ({ ...one, round: 0 })),
    }),
  });
}

/** A user's change comes before the agents' own. */
export function cancelLiveSearch(draft: Draft): void {
  for (const trial of draft.state[TUNING].trials)
    if (isRunning(trial) && trial.source === "live" && trial.purpose === "search")
      endTrial(draft, trial, "cancelled");
}

/** One change of related variables is under way at a time, since it would make the others stale. */
function maySearch({ state, loop, hasDefect }: Draft, source: Source, changes: Trial["changes"]): boolean {
  const tuning = state[TUNING];
  if (isKnownHarm(state, valuesOf(changes)) && !hasDefect(TUNING_BUGS.forgetsHarm)) return false;
  if (changes.some(({ variable }) => variableOf(state, variable)?.isFrozen)) return false;
  if (changes.some(({ variable, baseVersion }) => isOverridden(tuning, pathOf(loop, variable), baseVersion)))
    return false;
  const related = changes.flatMap(({ variable }) => [variable, ...studyOf(tuning, variable).reads]);
  const isRelated = (other: { readonly changes: Trial["changes"] }): boolean =>
    other.changes.some(({ variable }) => related.includes(variable));
  if (state.proposals.some((one) => isUndecidedOrPending(one.state) && isRelated(one))) return false;
  if (source === "live") return !tuning.trials.some((one) => blocksSearch(one, related));
  return ![...tuning.trials.filter(isRunning), ...winnersOf(state, tuning.nowUs)].some(isRelated);
}

export function applyReports(draft: Draft, { trial: number, round, reports }: Command<"reports">): void {
  const known = runningTrial(draft, number);
  if (known === undefined || round !== known.rounds + 1) return;
  const isStaleKept = draft.hasDefect(TUNING_BUGS.acceptsStale);
  const current = reports.filter(({ basis }) => isStaleKept || areCurrent(draft.state, basis));
  const trial: Trial = {
    ...known,
    rounds: round,
    startedUs: known.startedUs ?? draft.state[TUNING].nowUs,
    agents: current.reduce(withReport, known.agents),
    basis: Object.assign({}, ...current.map(({ basis }) => basis), known.basis),
  };
  for (const { agent, audit } of current) if (audit === "refuted") distrust(draft, agent);
  const elapsedUs = Math.abs(draft.state[TUNING].nowUs - (trial.startedUs ?? 0));
  const { pooled, verdict } = judgeByAgents(
    trial,
    { teamSize: agentsUp(draft.state).length, elapsedUs },
    draft.hasDefect,
  );
  if (verdict === null) putTrial(draft, { ...trial, pooled });
  else endTrial(draft, { ...trial, pooled }, verdict);
}

function distrust(draft: Draft, agent: string): void {
  for (const [id, { observations, distrusted }] of Object.entries(draft.state[TUNING].studies))
    if (!distrusted.includes(agent) && definitionOf(draft.loop, id)?.measure !== undefined)
      reviseStudy(draft, id, {
        distrusted: [...distrusted, agent],
        observations: observations.filter((one) => one.agent !== agent),
      });
}

/** The coordinator gets no measurements for this trial, or has no nodes to run it on. */
export function applyGiveUp(draft: Draft, { trial: number }: Command<"give_up">): void {
  const trial = runningTrial(draft, number);
  if (trial === undefined) return;
  const isUntried = trial.source === "live" && trial.purpose === "vote" && draft.loop.nodes === 1;
  endTrial(draft, trial, isUntried ? "harmless" : "no_data");
}
