/** Connects trials and votes in a run with interests: a proposal gets its stakes, and the search learns what was decided. */

import {
  isWellAttended,
  type Proposal,
  type Stakes,
  type VariablesState,
  withStakes,
} from "../../variables/index.ts";
import {
  interestOf,
  interestStateOf,
  NOTHING_UNNOTICED,
  outcomeOf,
  positionsOf,
  stakesOf,
  unnoticedAfter,
} from "../interests/index.ts";
import { adopt, isVoid, putTrial, reviseStudy } from "../log/index.ts";
import { areSameValues, withoutLevels } from "../memory/index.ts";
import {
  type Draft,
  INTEREST_BUGS,
  isProbation,
  isSameChange,
  isSameGoal,
  NO_TUNING,
  type Observation,
  studyOf,
  type Trial,
  TUNING,
  type Values,
  valuesOf,
} from "../model/index.ts";
import { reviseInterests } from "./limits.ts";
import { reviseMemory } from "./study-memory.ts";

function evidenceFor({ state }: Draft, { id, changes }: Proposal): Trial | undefined {
  return state[TUNING].trials.findLast(
    (one) => one.proposal === id && !isProbation(one) && !isVoid(one) && isSameChange(one.changes, changes),
  );
}

function attachStakes(draft: Draft, proposal: Proposal): void {
  const { state, loop, hasDefect } = draft;
  const trial = evidenceFor(draft, proposal);
  if (trial?.verdict == null || (trial.effects === undefined && outcomeOf(trial) === "neutral")) return;
  const electors = proposal.electorate.map(({ agent }) => agent);
  const team = hasDefect(INTEREST_BUGS.ignoresMoves) ? NO_TUNING : state[TUNING];
  const stakes = stakesOf(
    positionsOf(
      loop,
      hasDefect(INTEREST_BUGS.keepsOldLimit) ? NO_TUNING : state[TUNING],
      trial,
      trial.effects ?? {},
    ),
    outcomeOf(trial),
    (interest) => electors.filter((agent) => interestOf(loop, team, agent) === interest),
    hasDefect,
  );
  // A plain setting that concerns nobody only has to be harmless.
  if (trial.study === null && stakes.stances.every(({ decision }) => decision === "abstain")) return;
  putTrial(draft, { ...trial, stakes });
  adopt(draft, withStakes(draft.state, proposal, stakes));
}

function mark(
  draft: Draft,
  { study }: Trial,
  values: Values,
  fields: Pick<Observation, "refusal" | "verdict">,
): void {
  if (study === null) return;
  const observations = studyOf(draft.state[TUNING], study).observations.map((one) =>
    areSameValues(one.values, values) ? { ...one, ...fields } : one,
  );
  reviseStudy(draft, study, { observations });
}

/** A change in one study may cost the objective of another, whose guard must not blame its own changes for that. */
function acceptLosses(draft: Draft, { stances }: Stakes): void {
  for (const { id, objective } of draft.loop.studies) {
    const loses = draft.loop.interests.some(
      (one, at) => isSameGoal(one.goal, objective) && stances[at]?.decision === "reject",
    );
    if (loses) reviseMemory(draft, id, (memory) => ({ earlier: withoutLevels(memory.earlier) }));
  }
}

function afterAcceptance(draft: Draft, trial: Trial, stakes: Stakes): void {
  const { unnoticed } = interestStateOf(draft.state[TUNING]);
  const entries = stakes.stances.map((stance) => {
    const { interest } = stance;
    return [
      interest,
      unnoticedAfter(unnoticed[interest] ?? NOTHING_UNNOTICED, stance, trial.effects?.[interest]),
    ];
  });
  if (!draft.hasDefect(INTEREST_BUGS.forgetsReference))
    reviseInterests(draft, { unnoticed: Object.fromEntries(entries) });
  if (stakes.priority === "slo") return;
  acceptLosses(draft, stakes);
  if (draft.hasDefect(INTEREST_BUGS.goesBack)) return;
  // An interest that has abstained may yet find that it lost, and then gets the vote that never took place.
  const decisions = stakes.stances.map(({ decision }) => decision);
  const isSettled =
    stakes.priority !== "protocol" || decisions.includes("reject") || !decisions.includes("abstain");
  mark(draft, trial, trial.from ?? {}, isSettled ? { refusal: "left" } : { verdict: "not_sure" });
}

function afterDecision(draft: Draft, proposal: Proposal, stakes: Stakes): void {
  const trial = evidenceFor(draft, proposal);
  if (trial === undefined) return;
  const isAccepted = proposal.transitions[1]?.state === "accepted";
  const isVetoed = stakes.priority === "veto" || stakes.priority === "harm";
  // A vote that was lost for lack of voters says nothing about the values.
  const isRejected = proposal.state === "rejected" && (isVetoed || isWellAttended({ ...proposal, stakes }));
  putTrial(draft, { ...trial, vote: isAccepted ? "accepted" : isRejected ? "rejected" : "undecided" });
  if (isAccepted) afterAcceptance(draft, trial, stakes);
  if (!isRejected) return;
  mark(draft, trial, { ...trial.from, ...valuesOf(trial.changes) }, { refusal: isVetoed ? "veto" : "vote" });
}

/** After each log entry. */
export function followVotes(draft: Draft, before: VariablesState): void {
  const earlier = before.proposals.filter(({ state, hasInterests }) => hasInterests && state === "open");
  for (const proposal of draft.state.proposals.filter(({ hasInterests }) => hasInterests)) {
    const { id, state, stakes } = proposal;
    if (state === "open" && stakes === undefined) attachStakes(draft, proposal);
    else if (state !== "open" && stakes !== undefined && earlier.some((one) => one.id === id))
      afterDecision(draft, proposal, stakes);
  }
}
