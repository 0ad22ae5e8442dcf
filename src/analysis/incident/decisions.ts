/** The tuning loop's part in an incident: its trials, its decision, and the probation or rollback that followed. */

import {
  type InterestVote,
  listTeamVariables,
  type RangeChange,
  readControl,
  readEvidence,
  readInterestMetric,
  readInterestVote,
  readOwnService,
  readProposals,
  readRangeChange,
  readSource,
  readTeam,
  readTuning,
} from "#mabeam/platform/index.ts";
import type { Source, Trial } from "#mabeam/tuning/model/index.ts";
import { isVeto, type Proposal, servesLimit, variableOf } from "#mabeam/variables/index.ts";
import { variableWords } from "../narration/variable-wording.ts";
import { countedBallots, decidingRule, isAccepted } from "../narration/vote-wording.ts";
import type { Run } from "../run/run.ts";
import { type ObservedTrial, readObservedTrials } from "../trials/observed-trials.ts";
import type { Change, Decision, Effect, ResponseOf } from "./incident.ts";

export type Rollback = ResponseOf<"rollback"> & { readonly atUs: number };

/** The replicated state holds no times, so they come from the run's scoreboard. */
export interface TimedProposal {
  readonly proposal: Proposal;
  readonly source: Source | undefined;
  readonly isUsers: boolean;
  /** Whether a user's code proposed it, on a variable that belongs to that user's own team. */
  readonly isTeams: boolean;
  readonly range: RangeChange | undefined;
  readonly openedUs: number;
  readonly decidedUs: number | undefined;
  readonly activeUs: number | undefined;
  readonly rolledBackUs: number | undefined;
  /** Its own, and those by which the guard went further back from it. Oldest first. */
  readonly rollbacks: readonly Rollback[];
}

/** Oldest first. A limit that agents write without a vote is left out. */
export function readTimedProposals(run: Run): readonly TimedProposal[] {
  const { world, scoreboard } = run;
  const { nodes, nowUs, scenario } = world;
  const undos = readUndos(run);
  const [team, teamVariables] = [readTeam(nodes), listTeamVariables(scenario)];
  return team.proposals.flatMap((proposal) => {
    const { id, state, changes, electorate, proposer } = proposal;
    const [isUsers, name] = [proposer === "person", changes[0]?.variable ?? ""];
    if (electorate.length === 0 && !isUsers) return [];
    const times = scoreboard.proposals.get(id);
    // A leader that crashes takes its events with it.
    const isMissing =
      !times || (state !== "open" && electorate.length > 0 && times.decidedAtUs === undefined);
    const [witnessed] = isMissing ? readProposals(nodes, 1, id) : [];
    const openedUs = times?.openedAtUs ?? witnessed?.openedUs ?? nowUs;
    const decidedUs = state === "open" ? undefined : (times?.decidedAtUs ?? witnessed?.decidedUs ?? openedUs);
    const history = variableOf(team, name)?.history ?? [];
    const own = history.find((one) => one.proposal === id && !one.rollback);
    const undoing = own && history.find((one) => one.version === own.version + 1 && one.rollback);
    const timeOf = ({ version }: { readonly version: number }): number | undefined =>
      scoreboard.activations.findLast((one) => one.variable === name && one.version === version)?.atUs ??
      decidedUs;
    const rolledBackUs = undoing && timeOf(undoing);
    const rollbacks = undos.flatMap((one) => (one.proposal === proposal.number ? one.rollback : []));
    if (rolledBackUs !== undefined && undoing?.rollback?.reason !== "warning")
      rollbacks.unshift({
        kind: "rollback",
        atUs: rolledBackUs,
        changes: changesOf(run, proposal),
        isHarmful: proposal.probation === "failed",
      });
    return {
      proposal,
      source: readSource(nodes, name),
      isUsers,
      openedUs,
      decidedUs,
      isTeams: teamVariables.includes(name) && !isUsers,
      activeUs: own && timeOf(own),
      range: changes[0] && readRangeChange(nodes, changes[0]),
      rolledBackUs,
      rollbacks,
    };
  });
}

/** The guard's rollbacks, each with the number of the newest proposal that it has undone. */
function readUndos(run: Run): readonly { readonly proposal: number; readonly rollback: Rollback }[] {
  const team = readTeam(run.world.nodes);
  return readTuning(run.world.nodes).rollbacks.flatMap(({ proposal, changes, cause, atUs: loggedUs }) => {
    const [first] = changes;
    if (typeof cause === "number" || first === undefined) return [];
    const restoring = variableOf(team, first.variable)?.history.findLast(
      ({ rollback }) => rollback?.reason === "warning" && rollback.to === first.baseVersion,
    );
    const activation = run.scoreboard.activations.findLast(
      ({ variable, version }) => variable === first.variable && version === restoring?.version,
    );
    const rollback: Rollback = {
      kind: "rollback",
      atUs: activation?.atUs ?? loggedUs,
      changes: changesOf(run, { changes }),
      isHarmful: false,
      warning: cause,
    };
    return { proposal, rollback };
  });
}

/** Whether its acceptance gives the nodes another value. A vote on a range, or on the controller's value, does not. */
export function changesValue({ proposal, range }: TimedProposal): boolean {
  return range === undefined && !proposal.isInForce;
}

export function changesOf({ world }: Run, { changes }: Pick<Trial, "changes">): readonly Change[] {
  return changes.map(({ variable, baseValue, value }) => ({
    words: variableWords(world.scenario, variable),
    from: String(baseValue),
    to: String(value),
  }));
}

/** Of these values, those that a later change, move or rollback has replaced. `to` is the value in force. */
export function findReplaced({ world }: Run, told: readonly Change[]): readonly Change[] {
  const team = readTeam(world.nodes);
  return told.flatMap(({ words, to: from }) => {
    const agreed = variableOf(team, words.name)?.history.at(-1)?.value;
    const to = String(readControl(world.nodes, words.name)?.value ?? agreed ?? from);
    return to === from ? [] : { words, from, to };
  });
}

export function readDecision(run: Run, timed: TimedProposal): ResponseOf<"decision"> {
  const { proposal, decidedUs, range } = timed;
  const { state, protocol = "majority" } = proposal;
  const isOpen = decidedUs === undefined;
  const vote = readInterestVote(run.world.nodes, proposal.id);
  const decidedBy = vote && decidingRule(vote, state) ? vote.decidedBy : "protocol";
  const ended = isAccepted(proposal) ? "accepted" : state === "rejected" ? state : "undecided";
  return {
    kind: "decision",
    atUs: isOpen ? null : decidedUs,
    proposal: proposal.number,
    openedUs: timed.openedUs,
    changes: changesOf(run, proposal),
    outcome: isOpen ? "open" : ended,
    ...(range && { range: { ...range, words: variableWords(run.world.scenario, range.variable) } }),
    ...(proposal.isInForce && { isInForce: true }),
    ...(proposal.changes.some(({ value, proposedValue = value }) => proposedValue !== value) && {
      isAmended: true,
    }),
    decidedBy,
    tally: decidedBy === "protocol" && protocol === "majority" && !isOpen ? countVotes(proposal, vote) : null,
    ...measuredFor(run, proposal),
    isOfOwnService: timed.source === "live" && readOwnService(run.world.nodes) !== undefined,
  };
}

function countVotes({ votes }: Proposal, vote: InterestVote | undefined): Decision["tally"] {
  const count = (side: "accept" | "reject"): number =>
    countedBallots(vote)?.[side] ?? votes.filter((one) => one.decision === side).length;
  return { for: count("accept"), against: count("reject") };
}

/** What each interest has measured or, without interests, the pooled result of the proposal's trial. */
function measuredFor(
  { world: { nodes } }: Run,
  { id, stakes }: Proposal,
): Pick<Decision, "effects" | "limit"> {
  const sides = (stakes?.stances ?? []).flatMap((stance) => {
    const metric = readInterestMetric(nodes, stance.interest);
    return metric ? { stance, ...metric } : [];
  });
  const effects = sides.flatMap(({ stance: { current, candidate, decision }, ...quantity }) =>
    current === null || candidate === null || decision === "abstain"
      ? []
      : effect(quantity, current, candidate),
  );
  const bound = sides.find(({ stance }) =>
    stakes?.priority === "veto" ? isVeto(stance) : stakes?.priority === "limit" && servesLimit(stance.cause),
  );
  const limit = bound ? { name: bound.name, isMinimum: bound.isMaximized } : null;
  const trial = readTuning(nodes).trials.findLast(
    ({ proposal, purpose, verdict }) =>
      proposal === id && verdict && (purpose === "search" || purpose === "vote"),
  );
  if (effects.length > 0 || trial === undefined) return { effects, limit };
  const { quantity, pooled } = readEvidence(nodes, trial);
  return { effects: pooled ? effect(quantity, pooled.before, pooled.after) : [], limit };
}

function effect(
  { name, isMaximized }: { readonly name: string; readonly isMaximized: boolean },
  before: number,
  after: number,
): readonly Effect[] {
  const isMeasured = before !== after && Number.isFinite(after - before);
  return isMeasured ? [{ name, before, after, isGain: after > before === isMaximized }] : [];
}

/** The trials on running nodes that have one of these purposes, with the times that pages show. */
export function readLiveTrials(
  run: Run,
  purposes: readonly Trial["purpose"][] = ["search"],
): readonly (ObservedTrial & { readonly startedUs: number })[] {
  return readObservedTrials(run).flatMap((trial) => {
    if (trial.source !== "live" || !purposes.includes(trial.purpose)) return [];
    const { startedUs } = trial;
    // A candidate for which no node was left has not been tried.
    return startedUs === null || trial.leased.length === 0 ? [] : { ...trial, startedUs };
  });
}
