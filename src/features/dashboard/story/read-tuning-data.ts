/**
 * Reads the overview's account of the tuning loop from the replicated state. Events only add ids for "Why?", and what the
 * state has no record of.
 *
 * Invariant: once a change has been accepted for the user's action, only a later accepted one takes its place.
 */

import { settingsIn } from "../../../analysis/narration/facts.ts";
import { isScripted } from "../../../analysis/narration/outcome.ts";
import { replicatedProposal } from "../../../analysis/narration/request-tracking.ts";
import { eventIdText } from "../../../analysis/narration/why.ts";
import { eventsFrom } from "../../../analysis/run/event-index.ts";
import type { InputNote } from "../../../analysis/run/input-note.ts";
import { statusOf } from "../../../analysis/run/input-outcomes.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { readInPlay } from "../../../analysis/tuning/in-play.ts";
import { isQuoted } from "../../../analysis/tuning/read-search.ts";
import { trialTimesIn } from "../../../analysis/tuning/trial-times.ts";
import { variableTitle, variableWords } from "../../../analysis/tuning/variable-wording.ts";
import { isAccepted } from "../../../analysis/tuning/vote-wording.ts";
import { listed } from "../../../engine/base/index.ts";
import { readObservations } from "../../../engine/kernel/index.ts";
import { sumBy } from "../../../engine/numeric/index.ts";
import { type DomainEvent, eventsNamed } from "../../../engine/world/domain-log.ts";
import {
  CAST_VOTES,
  type CastVote,
  hasLoop,
  type ObjectiveReading,
  type PlatformParameters,
  type ProposalReading,
  readDriftedDigits,
  readEvidence,
  readFinding,
  readInterests,
  readObjectives,
  readProposals,
  readTuning,
} from "../../../platform/cluster/index.ts";
import { holdsLease, type Source, type Trial } from "../../../platform/tuning/model/index.ts";
import type { ChangeData, Dip, Episode, Moment, TrialData, TuningData, VoteData } from "./tuning-data.ts";

/** How long an action has an account, and how long a proposal counts as its effect. */
const HELD_US = 12_000_000;
const TOLD_US = 60_000_000;
const EFFECT_US = { live: 40_000_000, training: 12_000_000 } as const;
/** How long an agent's own trial stays marked. */
const MARKED_US = 1_500_000;
const PROPOSALS_SEARCHED = 24;
/** Shares of the validation rows: a fall that is no noise, and the distance from the earlier score that counts as recovered. */
const DIP = { fall: 0.05, recovery: 0.03 } as const;

interface Facts {
  readonly run: Run;
  readonly events: readonly DomainEvent[];
  readonly trials: readonly Trial[];
  readonly timesOf: ReturnType<typeof trialTimesIn>;
  readonly objectives: readonly ObjectiveReading[];
}

/** What the Overview shows of the tuning loop. Null in an edition without the loop. */
export function readTuningData(run: Run): TuningData | null {
  const { nodes, nowUs, parameters, actions } = run.world;
  if (!hasLoop(parameters)) return null;
  const { trials } = readTuning(nodes);
  const events = eventsFrom(run.domain, nowUs - 1.5 * TOLD_US);
  const facts = { run, events, trials, timesOf: trialTimesIn(run), objectives: readObjectives(nodes) };
  const note = run.notes.findLast(
    ({ record: { action } }) => actions.find(action.kind)?.retunes || /^(propose|force)$/.test(action.kind),
  );
  const isTold = note !== undefined && !isScripted(run.world, note) && nowUs - note.record.atUs < TOLD_US;
  const { trial, proposal, source, cueUs } = readInPlay(run) ?? {};
  const proposals = readProposals(nodes, isTold ? PROPOSALS_SEARCHED : 3).filter(isDecision);
  const [inPlay] = proposal ? readProposals(nodes, 1, proposal.id).filter(isDecision) : [];
  const open = proposals.find(({ state }) => state === "open");
  const { tuning, trialEveryTasks }: PlatformParameters & { readonly tuning?: unknown } = parameters;
  const digits = readDriftedDigits(nodes, parameters);
  const requested = isTold ? requestedBy(facts, note, proposals) : null;
  // Freezing or rolling back a variable has no story, but turns the page to that variable.
  const isNewestAction = (cueUs ?? 0) <= (requested?.cue?.atUs ?? 0);
  return {
    requested,
    isRequestCurrent:
      requested !== null &&
      isNewestAction &&
      nowUs - endOf(requested) < HELD_US &&
      !isOvertaken(requested, proposals),
    inPlay: (inPlay ?? trial) ? episodeOf(facts, { source, trial, proposal: inPlay }) : null,
    vote: open ? voteOf(facts, open) : null,
    leases: trials.filter(holdsLease).map((one) => trialOf(facts, one)),
    interests: readInterests(nodes).map(({ title, agents }) => ({ title, agents })),
    isSearching: tuning !== "off" && trialEveryTasks !== 0,
    handwriting: digits ? { digits } : null,
  };
}

/** A limit that agents write without a vote is no decision. */
function isDecision({ needed, by }: ProposalReading): boolean {
  return needed > 0 || by === "user";
}

/** Infinite while a decision or a recovery is under way. */
function endOf({ cue, source, vote, dip, missed }: Episode): number {
  if (dip?.fell ? dip.recovered === null : missed?.isFiring) return Infinity;
  const searchedUs = (cue?.atUs ?? 0) + EFFECT_US[source === "training" ? source : "live"];
  const watch = vote?.watches.at(-1);
  const last = vote?.rolledBack ?? (watch ? watch.ended : vote?.state === "accepted" ? null : vote?.decided);
  return Math.max(vote === null ? searchedUs : (last?.atUs ?? Infinity), dip?.recovered?.atUs ?? 0);
}

/** Whether a later decision has given the variable another value. */
function isOvertaken({ vote }: Episode, proposals: readonly ProposalReading[]): boolean {
  const names = proposals.find(({ id }) => id === vote?.id)?.changes.map(({ variable }) => variable) ?? [];
  return proposals.some(
    (one) =>
      isAccepted(one) &&
      (one.openedUs ?? 0) > (vote?.openedUs ?? 0) &&
      one.changes.some(({ variable }) => names.includes(variable)),
  );
}

function cueOf({ world }: Run, { number, record: { atUs, action } }: InputNote): Episode["cue"] {
  const spec = world.actions.find(action.kind);
  const opening = spec?.retunes
    ? (spec.opening?.(action, world.parameters, 0) ?? { text: `You chose “${spec.title}”` })
    : null;
  return { id: `input ${number}`, atUs, kind: action.kind, opening };
}

function requestedBy(facts: Facts, note: InputNote, proposals: readonly ProposalReading[]): Episode | null {
  const { run, trials } = facts;
  const { atUs, action } = note.record;
  if (run.reports.about(note.number)?.refusal !== undefined) return null;
  const retuned = run.world.actions.find(action.kind)?.retunes as keyof typeof EFFECT_US | undefined;
  const later = proposals.filter(({ openedUs }) => (openedUs ?? 0) >= atUs);
  const effects = later.filter(
    ({ by, source, openedUs }) =>
      retuned && by !== "user" && source === retuned && (openedUs ?? 0) < atUs + EFFECT_US[retuned],
  );
  // An earlier forced value that had to wait is opened after this one was asked for.
  const isForce = action.kind === "force";
  const proposal = retuned
    ? (effects.find(isAccepted) ?? effects[0])
    : later.findLast(
        ({ by, id }) => by === "user" && (!isForce || id === replicatedProposal(run.world, note)?.id),
      );
  if (!retuned && proposal === undefined)
    return isForce && statusOf(run, note).status === "pending" ? queuedBy(facts, note, proposals) : null;
  const trial = trials.findLast(
    ({ source, purpose, startedUs }) =>
      source === retuned && purpose === "search" && (startedUs ?? 0) >= atUs,
  );
  return episodeOf(facts, { note, source: retuned ?? proposal?.source, trial, proposal });
}

/** The log takes a forced value only after the probation of the variable's last change. */
function queuedBy(facts: Facts, note: InputNote, proposals: readonly ProposalReading[]): Episode | null {
  const changes = settingsIn(note.record.action).map((one) => ({ ...one, baseValue: "" }));
  const proposal = proposals.find(
    (one) =>
      one.probation !== undefined &&
      one.changes.some(({ variable }) => changes.some((own) => own.variable === variable)),
  );
  if (proposal === undefined) return null;
  const episode = episodeOf(facts, { note, source: proposal.source, trial: undefined, proposal });
  const endUs = (episode.vote?.rolledBack ?? episode.vote?.watches.at(-1)?.ended)?.atUs ?? 0;
  return proposal.isOnProbation || endUs > note.record.atUs
    ? { ...episode, queued: changeOf(facts, { changes }) }
    : null;
}

interface Subject {
  readonly note?: InputNote;
  readonly source: Source | undefined;
  readonly trial: Trial | undefined;
  readonly proposal: ProposalReading | undefined;
}

function episodeOf(facts: Facts, { note, source, trial: searched, proposal }: Subject): Episode {
  const { run, events, trials, objectives } = facts;
  const isEvidence = (one: Trial): boolean => one.proposal === proposal?.id && !isWatch(one);
  const trial = proposal ? trials.findLast(isEvidence) : searched && leadingAmong(trials, searched);
  const startUs = trial?.startedUs ?? run.world.nowUs;
  const shift = eventsNamed(events, "tuning.conditions_changed").findLast(
    ({ atUs, data }) => data.cause === "load" && data.study === trial?.study && atUs <= startUs,
  );
  const fromUs = note?.record.atUs ?? shift?.atUs ?? startUs;
  const since = events.filter(({ atUs }) => atUs >= fromUs);
  const missed = missedIn(facts, since, fromUs);
  const isDrift =
    note !== undefined && run.world.actions.find(note.record.action.kind)?.retunes === "training";
  const dip = isDrift ? dipOf(events, fromUs) : null;
  // A trial that ended before the accuracy fell was no response to that.
  const agentTrials = eventsNamed(isDrift ? since : [], "agent.trial_finished").filter(
    ({ atUs }) => atUs >= (dip?.fell?.atUs ?? fromUs),
  );
  const variable = trial && changeOf(facts, trial).variable;
  const tried = trials
    .filter((one) => one.purpose === "search" && (one.startedUs ?? 0) >= fromUs)
    .filter((one) => (one.startedUs ?? 0) <= (proposal?.openedUs ?? startUs))
    .map((one) => changeOf(facts, one))
    .filter((one) => one.variable === variable);
  return {
    cue: note ? cueOf(run, note) : null,
    sinceUs: Math.min(fromUs, proposal?.openedUs ?? fromUs),
    shift: momentOf(shift),
    missed: missed && { ...missed, isFiring: objectives.some(({ status }) => status === "missed") },
    dip,
    agentTrials: {
      count: agentTrials.filter(({ atUs }) => atUs <= (proposal?.openedUs ?? fromUs + EFFECT_US.training))
        .length,
      firstUs: agentTrials[0]?.atUs ?? null,
      recent: agentTrials
        .filter(({ atUs }) => run.world.nowUs - atUs < MARKED_US)
        .map(({ atUs, node, data }) => ({
          atUs,
          node,
          title: variableTitle(variableWords(run.world.scenario, String(data.variable))),
          value: String(data.value),
          verdict: String(data.verdict),
        })),
    },
    source,
    trial: trial ? trialOf(facts, trial) : null,
    tried: [...new Set(tried.map(({ candidate }) => candidate))],
    vote: proposal ? voteOf(facts, proposal) : null,
  };
}

/** The trial with the largest gain, among those that started together with `trial`. */
function leadingAmong(trials: readonly Trial[], trial: Trial): Trial {
  const gainOf = ({ pooled }: Trial): number => pooled?.gain ?? 0;
  return trials
    .filter(({ isWide, startedUs }) => isWide && startedUs === trial.startedUs)
    .reduce((best, one) => (gainOf(one) > gainOf(best) ? one : best), trial);
}

/** The loop reads the nodes' own windows, so it may start on a cure before the alert fires, or without one. */
function missedIn(
  { trials, objectives }: Facts,
  since: readonly DomainEvent[],
  fromUs: number,
): Moment | null {
  const alert = eventsNamed(since, "alerts.raised").find(({ data }) =>
    objectives.some(({ id }) => id === data.rule),
  );
  const rescueUs = trials.find(
    ({ isWide, finding, startedUs }) =>
      (isWide || finding?.kind === "recalled") && (startedUs ?? -1) >= fromUs,
  )?.startedUs;
  if (rescueUs == null || rescueUs > (alert?.atUs ?? Infinity)) return momentOf(alert);
  const noticed = eventsNamed(since, "tuning.conditions_changed").findLast(({ atUs }) => atUs <= rescueUs);
  return momentOf(alert ?? noticed, rescueUs);
}

function isWatch({ purpose }: Trial): boolean {
  return purpose === "probation" || purpose === "holdback";
}

/** The state's time counts where there is one, because a leader that crashes takes its events with it. */
function momentOf(event: DomainEvent | undefined, atUs: number | null = event?.atUs ?? null): Moment | null {
  return atUs === null ? null : { atUs, ...(event && { event: eventIdText(event.node, event.seq) }) };
}

function changeOf(
  facts: Facts,
  { changes }: { readonly changes: readonly { variable: string; baseValue: unknown; value: unknown }[] },
): ChangeData {
  const joined = (field: "variable" | "baseValue" | "value"): string =>
    changes.map((one) => one[field]).join(", ");
  const change = { variable: joined("variable"), current: joined("baseValue"), candidate: joined("value") };
  if (changes.length < 2)
    return { ...change, words: variableWords(facts.run.world.scenario, change.variable) };
  const parts = changes.map((one) => changeOf(facts, { changes: [one] }));
  const title = listed(parts.map(({ words }) => variableTitle(words)));
  return { ...change, words: { name: change.variable, title }, parts };
}

/** The figures of the forest plot, so that the story and the plot agree. */
function figuresOf(
  { run, trials }: Facts,
  trial: Trial,
): Pick<TrialData, "metric" | "unit" | "pooled" | "misses"> {
  const { quantity, pooled, limit, target, isAdjusted } = readEvidence(run.world.nodes, trial);
  const related = trials.filter(({ proposal }) => proposal === trial.proposal);
  // An adjusted score is not the one that the page shows elsewhere, so it is quoted only as the reason for a rollback.
  const isShown = pooled !== null && isQuoted(trial, related) && (!isAdjusted || trial.verdict === "harmful");
  const bound = limit ?? target;
  const isMissed = (figure: number | undefined): boolean =>
    bound !== undefined && figure !== undefined && (quantity.isMaximized ? figure < bound : figure > bound);
  return {
    metric: quantity.name,
    unit: quantity.unit,
    pooled: isShown ? { current: pooled.before, candidate: pooled.after } : null,
    misses: { current: isMissed(pooled?.before), candidate: isMissed(pooled?.after) },
  };
}

function trialOf(facts: Facts, trial: Trial): TrialData {
  const { number, source, purpose, leased, verdict, finding } = trial;
  const { startedUs, endedUs } = facts.timesOf(trial);
  const text = readFinding(facts.run.world.nodes, trial);
  const eventOf = (name: "tuning.trial_started" | "tuning.trial_ended") =>
    eventsNamed(facts.events, name).find(({ data }) => data.trial === number);
  return {
    ...{ ...changeOf(facts, trial), ...figuresOf(facts, trial), number, source, purpose, leased, verdict },
    ...(finding && text !== undefined && { finding: { kind: finding.kind, text } }),
    isForInterest: trial.interest !== undefined && trial.isWide !== true,
    isWide: trial.isWide === true,
    isAfterLease: verdict === null && trial.readings?.stop != null,
    isIdle: verdict === null && trial.isIdle === true,
    started: momentOf(eventOf("tuning.trial_started"), startedUs),
    ended: momentOf(eventOf("tuning.trial_ended"), endedUs),
  };
}

function voteOf(facts: Facts, proposal: ProposalReading): VoteData {
  const { id, number, state, against, needed, openedUs, decidedUs, probation, byInterest } = proposal;
  const eventOf = (name: "variables.proposal_decided" | "variables.rolled_back") =>
    eventsNamed(facts.events, name).find(({ data }) => data.proposal === id);
  const cast = readObservations<CastVote>(facts.run.world.nodes, CAST_VOTES, number);
  const watches = facts.trials.filter((one) => one.proposal === id && isWatch(one));
  const rollback = eventOf("variables.rolled_back");
  return {
    ...{
      ...changeOf(facts, proposal),
      id,
      state,
      for: proposal.for,
      against,
      needed,
      openedUs: openedUs ?? 0,
    },
    ...(byInterest && { byInterest }),
    votes: proposal.votes.map(({ agent, stage, decision }) => {
      const sent = stage === "evaluating" ? cast.find((one) => one.agent === agent) : undefined;
      return sent ? { agent, stage: "sent", decision: sent.decision } : { agent, stage, decision };
    }),
    decided:
      state === "open"
        ? null
        : momentOf(eventOf("variables.proposal_decided"), decidedUs ?? facts.run.world.nowUs),
    isWatched: probation !== undefined,
    watches: watches.map((one) => trialOf(facts, one)),
    rolledBack:
      state === "rolled_back"
        ? momentOf(rollback, rollback?.atUs ?? watches.at(-1)?.endedUs ?? decidedUs)
        : null,
  };
}

/** The samples of a run are a second apart, and would miss the lowest point. */
export function dipOf(events: readonly DomainEvent[], fromUs: number): Dip | null {
  const scores = new Map<unknown, number>();
  let dip: Dip | null = null;
  for (const event of eventsNamed(events, "agent.evaluated")) {
    scores.set(event.data.agent, Number(event.data.accuracy));
    const now = sumBy([...scores.values()], (score) => score) / scores.size;
    if (dip === null || event.atUs < fromUs) {
      dip = { before: now, lowest: now, lowestUs: event.atUs, now, fell: null, recovered: null };
      continue;
    }
    const { before, lowest, lowestUs, fell, recovered }: Dip = dip;
    dip = {
      ...{ before, now, lowest: Math.min(lowest, now), lowestUs: now < lowest ? event.atUs : lowestUs },
      fell: fell ?? (before - now > DIP.fall ? momentOf(event) : null),
      recovered: recovered ?? (fell && before - now < DIP.recovery ? momentOf(event) : null),
    };
  }
  return dip;
}
