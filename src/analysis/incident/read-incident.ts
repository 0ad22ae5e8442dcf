/**
 * The incidents of a run on the platform, and the one that its pages tell now.
 *
 * Invariant: both depend only on the run's present state, so they are the same after a seek.
 */

import { SECOND_US } from "#beam/base/index.ts";
import { readApplicationExits, readStandingExits } from "#beam/world/application-exits.ts";
import { readInterests, readOwnService } from "#mabeam/platform/index.ts";
import { eventIdText } from "../narration/why.ts";
import { eventsOfNames } from "../run/event-index.ts";
import type { InputNote } from "../run/input-note.ts";
import type { Run } from "../run/run.ts";
import { isBackground } from "../trials/in-play.ts";
import { readActionIncident } from "./action-incident.ts";
import { type Control, listControls, MOVE_PAUSE_US } from "./controller-moves.ts";
import {
  changesOf,
  findReplaced,
  type Rollback,
  readDecision,
  readLiveTrials,
  type TimedProposal,
} from "./decisions.ts";
import { type Episode, findEpisodes } from "./episodes.ts";
import { findPeriods, type Harm, isMissed, isMostlyLate, isOver, MEASURED_AFTER_US } from "./harm.ts";
import { findBreaches, findRemaining, type History, readAlerts, readHistory } from "./history.ts";
import { readImpact } from "./impact.ts";
import {
  type Cause,
  type Change,
  findResponse,
  HARM_TARGET,
  type Incident,
  ROUTINE_WORDS_MAX,
} from "./incident.ts";
import { explainHarm, findLoadChange } from "./measured-causes.ts";
import { listParts } from "./presses.ts";
import { judge } from "./status.ts";
import { readOverlap } from "./timeline.ts";
import { followAgents } from "./tuning-responses.ts";

const WORDS_PER_SECOND = 4;
export const READING_US = (ROUTINE_WORDS_MAX / WORDS_PER_SECOND) * SECOND_US;
/** A change of the load this long before a decision can be its reason. */
const LOAD_LEAD_US = 20 * SECOND_US;
/** A harmful trial is named for this long after the harm. */
const TRIAL_TOLD_US = 6 * SECOND_US;

/** Something to tell. Only the one that is told is read in full. */
export interface Candidate {
  readonly dueUs: number;
  /** When its cards stop changing. */
  readonly finalUs: number;
  /** Failing requests do not wait until the cards before them have been read. */
  readonly isUrgent?: boolean;
  /** When its harm began. */
  readonly fromUs?: number;
  readonly read: () => Incident;
}

/** Each action with its cure, each timeline, and all notable harm outside these; oldest first. */
export function readIncidents(run: Run): readonly Incident[] {
  const history = readHistory(run);
  const episodes = findEpisodes(history);
  const all = [
    ...episodes.flatMap((one) => (one.members.at(-1)?.action.isSampled ? readEpisode(history, one) : [])),
    ...unpromptedHarms(history, episodes).map(({ read }) => read()),
  ].sort((a, b) => a.atUs - b.atUs);
  return all.map((one) => (one === all.at(-1) ? withPresent(history, one) : one));
}

/** One action's own record, and the incident that tells it. They differ if the action is part of a timeline. */
export interface ActionRecord {
  readonly own: Incident;
  readonly told: Incident;
}

/** The records of the actions that `isWanted` chooses, oldest first. A cure stands for the fault that it has ended. */
export function readActionRecords(run: Run, isWanted: (note: InputNote) => boolean): readonly ActionRecord[] {
  const history = readHistory(run);
  return findEpisodes(history).flatMap((episode, at, all) => {
    const members = episode.members.filter(
      ({ action, cure }) =>
        action.isSampled && [action, cure].flatMap(listParts).some(({ note }) => isWanted(note)),
    );
    if (members.length === 0) return [];
    const whole = readEpisode(history, episode);
    const told = at === all.length - 1 ? withPresent(history, whole) : whole;
    return members.map((one) => ({ own: episode.isOverlap ? readActionIncident(history, one) : told, told }));
  });
}

/** The newest incident. Once it is finished and has been read, the agents' next change takes its place. */
export function readIncident(run: Run): Incident | null {
  const history = readHistory(run);
  const told = chooseIncident(history);
  return told && withPresent(history, told);
}

function readEpisode(history: History, episode: Episode): Incident {
  const { run } = history;
  const incident = episode.isOverlap
    ? readOverlap(history, episode)
    : readActionIncident(history, episode.members[0]);
  const exits = readApplicationExits(run.world.nodes).filter(
    ({ atUs }) => atUs >= episode.fromUs && atUs <= episode.overUs,
  );
  if (exits.length > 0) return { ...incident, exits };
  return run.world.scenario.ownSystem?.application?.addStates(run, incident) ?? incident;
}

/** Adds what is still wrong, and what has become of the values that the cards name. */
function withPresent(history: History, incident: Incident): Incident {
  const replaced = incident.timeline ? [] : findReplaced(history.run, listValuesSet(history, incident));
  const exits = readStandingExits(history.run.world.nodes);
  return {
    ...incident,
    ...(exits.length > 0 && { exits }),
    remaining: findRemaining(history),
    breaches: findBreaches(history.run),
    ...(replaced.length > 0 && { replaced }),
    ...(incident.endUs !== null && { alerts: readAlerts(history.run, incident.endUs) }),
  };
}

/** The values that an incident's last decision, check, move or rollback has left in force. */
function listValuesSet({ run, proposals }: History, incident: Incident): readonly Change[] {
  const last = incident.responses.findLast(({ kind }) =>
    /^(decision|rollback|probation|control)$/.test(kind),
  );
  if (last?.atUs == null) return [];
  if (last.kind === "rollback") return last.changes.map((one) => ({ ...one, to: one.from }));
  if (last.kind === "control") return last.hasFailed ? [] : last.changes;
  if (last.kind === "decision" && last.team) return last.team.steps > 0 ? last.changes : [];
  const number = findResponse(incident, "decision")?.proposal;
  const timed = proposals.find(({ proposal, isUsers, openedUs }) =>
    number === undefined ? isUsers && openedUs >= incident.atUs : proposal.number === number,
  );
  return timed?.activeUs === undefined ? [] : changesOf(run, timed.proposal);
}

function chooseIncident(history: History): Incident | null {
  const episodes = findEpisodes(history);
  const [episode, harms] = [episodes.at(-1), unpromptedHarms(history, episodes)];
  const { nowUs } = history.run.world;
  const told = episode && readEpisode(history, episode);
  // Without the samples, nothing shows that an action was harmless. Its events still tell what was repaired or is still broken.
  const isKnown =
    told?.timeline || episode?.members[0].action.isSampled || /^(fixed|unresolved)$/.test(told?.status ?? "");
  if (!told || !isKnown) return chooseInTurn([...harms, ...changes(history, harms)], nowUs)?.read() ?? null;
  const pressedUs = history.actions.at(-1)?.atUs ?? 0;
  const finalUs = Math.max(pressedUs, findFinalUs(history, told));
  const own = findResponse(told, "decision")?.proposal;
  const queue = [
    { dueUs: pressedUs, finalUs, isUrgent: true, read: () => told },
    // Harm does not wait until the cards of an action have been read.
    ...harms.flatMap((one) => (one.dueUs > pressedUs ? { ...one, isUrgent: true } : [])),
    ...changes(history, harms, finalUs, own),
  ];
  const incident = chooseInTurn(queue, nowUs)?.read() ?? told;
  return incident.status === "routine" ? { ...incident, previous: told } : incident;
}

/** When an incident's cards stopped changing. Infinite while it goes on or a fault needs a cure, and for a timeline. */
function findFinalUs(history: History, { endUs, phase, responses, impact, timeline }: Incident): number {
  if (timeline || endUs === null || phase !== null || findRemaining(history).length > 0) return Infinity;
  return Math.max(endUs, impact?.later?.lastUs ?? 0, ...responses.map(({ atUs }) => atUs ?? 0));
}

/**
 * The values of the trial during which clients are harmed, or that has just been found to have harmed them.
 * Such harm is often too brief for an incident.
 */
export function readHarmfulTrial(run: Run): readonly Change[] | undefined {
  const { clients, actions, proposals } = readHistory(run);
  const harm = clients && findPeriods(clients, 0, Infinity, isMissed).at(-1);
  if (!clients || !harm || run.world.nowUs - harm.toUs >= TRIAL_TOLD_US) return undefined;
  const isOfAction = actions.some(
    (one) => one.affectsClients && one.atUs < harm.fromUs + SECOND_US && one.settledUs > harm.fromUs,
  );
  if (isOfAction) return undefined;
  const cause = explainHarm(run, harm, clients.seconds, proposals);
  if (cause.kind === "trial") return cause.changes;
  if (cause.kind !== "unknown" || isOver(clients, harm)) return undefined;
  // The clients feel the harm before the trial has its verdict.
  const running = readLiveTrials(run).findLast(
    ({ verdict, isWide, startedUs }) => verdict === null && !isWide && startedUs < harm.fromUs + SECOND_US,
  );
  return running && changesOf(run, running);
}

/** Each stays for the reading time, as does the prompt before the first. The newest of those that came meanwhile follows it. */
function chooseInTurn(candidates: readonly Candidate[], nowUs: number): Candidate | undefined {
  const queue = candidates.toSorted((a, b) => a.dueUs - b.dueUs);
  let [chosen, freeUs]: [Candidate | undefined, number] = [undefined, READING_US];
  for (const [at, one] of queue.entries()) {
    const fromUs = one.isUrgent ? one.dueUs : Math.max(one.dueUs, freeUs);
    const isOvertaken = !one.isUrgent && (queue[at + 1]?.dueUs ?? Infinity) <= fromUs;
    if (fromUs <= nowUs && !isOvertaken) [chosen, freeUs] = [one, Math.max(fromUs, one.finalUs) + READING_US];
  }
  return chosen;
}

/** The notable harm between the episodes. An action that cannot affect clients leaves its seconds to these records too. */
function unpromptedHarms(history: History, episodes: readonly Episode[]): readonly Candidate[] {
  const { clients } = history;
  const spans = episodes.filter(({ isOverlap, members }) => isOverlap || members[0].action.affectsClients);
  const startsUs = [0, ...spans.map(({ overUs }) => overUs)];
  return startsUs.flatMap((startUs, at) => {
    let countedUs = startUs;
    return (clients ? findPeriods(clients, startUs, spans[at]?.fromUs) : []).flatMap((harm) => {
      const dueUs = harm.notableUs;
      if (dueUs === undefined) return [];
      const isUrgent = harm.seconds.some((second) => second.failed > 0 || isMostlyLate(second));
      const [fromUs, finalUs] = [harm.fromUs, harm.toUs + SECOND_US];
      // Its first failures may lie in the second before, unless an earlier incident has counted that.
      const costFromUs = Math.max(countedUs, fromUs - SECOND_US);
      countedUs = finalUs;
      return { fromUs, dueUs, finalUs, isUrgent, read: () => readHarm(history, harm, costFromUs) };
    });
  });
}

function readHarm(history: History, harm: Harm, costFromUs: number): Incident {
  const { run, clients, proposals } = history;
  const [atUs, harmEndUs] = [harm.fromUs, clients && isOver(clients, harm) ? harm.toUs : Infinity];
  const settledUs = harmEndUs + SECOND_US;
  const measured = explainHarm(run, harm, clients?.seconds ?? [], proposals);
  const retunes = measured.kind === "load" ? "live" : null;
  const span = { sinceUs: atUs, leadUs: SECOND_US, untilUs: settledUs, harmEndUs, retunes };
  const { responses, phase, changedUs } = followAgents(run, proposals, span);
  const decision = findResponse({ responses }, "decision");
  const undo = findResponse({ responses }, "rollback");
  const cause: Cause =
    measured.kind === "unknown" && undo?.warning
      ? { kind: "warning", warning: undo.warning, changes: undo.changes }
      : measured;
  const facts = { ...SETTLED, id: `harm ${atUs}`, atUs, cause, responses, phase };
  return {
    ...facts,
    impact: readImpact(history, { atUs, costFromUs, settledUs, changedUs }),
    ...judge(facts, { nowUs: run.world.nowUs, harmEndUs, isWaiting: false, isSettled: true }),
    why: readOwnService(run.world.nodes)
      ? HARM_TARGET + atUs
      : findEvent(run, "variables.proposal_decided", decision?.proposal),
  };
}

/** The agents' changes, the controller's moves and the rollbacks after `sinceUs`, except those that an incident tells as its response. */
function changes(
  history: History,
  harms: readonly Candidate[],
  sinceUs = 0,
  toldProposal?: number,
): readonly Candidate[] {
  const candidate = (
    atUs: number,
    read: () => Incident,
    knownUs = atUs + MEASURED_AFTER_US,
  ): Candidate | [] => {
    if (atUs <= sinceUs) return [];
    if (harms.some(({ fromUs = 0, finalUs }) => atUs >= fromUs && atUs <= finalUs - SECOND_US)) return [];
    const dueUs = Math.ceil(knownUs / SECOND_US) * SECOND_US + 1;
    return { dueUs, finalUs: dueUs, read };
  };
  const { run, proposals, moves } = history;
  const ofTuner = proposals
    .filter(({ isTeams, proposal }) => !isTeams && !isBackground(run.world.nodes, proposal))
    .flatMap((timed) => {
      const { proposal, isUsers, activeUs, rollbacks } = timed;
      // The controller's value has been told with its move.
      const isNews = !isUsers && !proposal.isInForce && proposal.number !== toldProposal;
      return [
        isNews && activeUs !== undefined
          ? candidate(activeUs, () => readChange(history, timed, activeUs))
          : [],
        ...rollbacks
          .filter(({ warning }) => !isUsers || warning)
          .map((one) => candidate(one.atUs, () => readRollback(history, timed, one))),
      ].flat();
    });
  // Harm tells the moves of the second before it too.
  const ofController = listControls(run, moves)
    .filter(({ atUs }) => !harms.some(({ fromUs = 0 }) => atUs < fromUs && atUs >= fromUs - SECOND_US))
    .flatMap((one) => candidate(one.atUs, () => readControl(history, one), one.lastUs + MOVE_PAUSE_US));
  const ofTeam = run.world.scenario.teamReader?.listSeries(history, harms, sinceUs, toldProposal) ?? [];
  return [...ofTeam, ...ofTuner, ...ofController];
}

export const SETTLED = {
  inputs: [],
  remaining: [],
  breaches: [],
  nodes: [],
  repairedUs: null,
  status: "routine",
  phase: null,
} as const;

function readChange(history: History, timed: TimedProposal, atUs: number): Incident {
  const { run, clients, proposals } = history;
  const { proposal, source } = timed;
  const served = source === "live" ? clients : undefined;
  const previous = proposals.findLast((one) => one.source === source && (one.activeUs ?? atUs) < atUs);
  const fromUs = Math.max(atUs - LOAD_LEAD_US, (previous?.activeUs ?? 0) - 3 * SECOND_US);
  const winner = proposal.stakes?.stances.find(({ decision }) => decision === "accept")?.interest;
  const interest = readInterests(run.world.nodes).find(({ id }) => id === winner)?.title ?? null;
  const motive: Cause = timed.range
    ? { kind: "range" }
    : { kind: "search", interest, isTraining: source === "training" };
  const span = { atUs, settledUs: atUs + 2 * SECOND_US, isBystander: true, changedUs: atUs };
  return {
    ...SETTLED,
    id: `change ${proposal.number}`,
    atUs,
    cause: findLoadChange(served?.seconds ?? [], fromUs, atUs) ?? motive,
    responses: [readDecision(run, timed)],
    impact: served ? readImpact(history, span) : null,
    endUs: atUs,
    why: findEvent(run, "variables.proposal_decided", proposal.number),
  };
}

function readControl(history: History, control: Control): Incident {
  const { run, clients, moves } = history;
  const { atUs, lastUs, reason } = control;
  const previousUs = moves.findLast((one) => one.atUs < atUs)?.atUs ?? 0;
  const fromUs = Math.max(atUs - LOAD_LEAD_US, previousUs - 3 * SECOND_US);
  // The controller is quicker than the clients' figures, which show the new load only afterwards.
  const load = findLoadChange(clients?.seconds ?? [], fromUs, lastUs + 2 * SECOND_US, 1);
  const isItsReason = load && load.toPerSecond < load.fromPerSecond === (reason === "load_fell");
  const event = eventsOfNames(run.domain, "tuning.controller_moved").find((one) => one.atUs >= atUs);
  return {
    ...SETTLED,
    id: `move ${atUs}`,
    atUs,
    cause: isItsReason ? load : { kind: "control", reason },
    responses: [control],
    impact: readImpact(history, {
      atUs,
      settledUs: lastUs + 2 * SECOND_US,
      isBystander: true,
      changedUs: lastUs,
    }),
    endUs: lastUs,
    why: event ? eventIdText(event.node, event.seq) : null,
  };
}

function readRollback({ run }: History, { proposal, activeUs }: TimedProposal, rollback: Rollback): Incident {
  const { atUs, changes: undone, warning } = rollback;
  const common = {
    ...SETTLED,
    id: `rollback ${proposal.number}`,
    impact: null,
    endUs: atUs,
    why: findEvent(run, "variables.rolled_back", proposal.number),
  };
  if (warning)
    return { ...common, atUs, cause: { kind: "warning", warning, changes: undone }, responses: [rollback] };
  return {
    ...common,
    atUs: activeUs ?? atUs,
    cause: { kind: "change", changes: undone },
    responses: [{ ...rollback, isHarmful: true }],
    status: "fixed",
  };
}

export function findEvent(
  { domain }: Run,
  name: "variables.proposal_decided" | "variables.rolled_back",
  proposal: number | undefined,
): string | null {
  const event = eventsOfNames(domain, name).find(({ data }) => data.number === proposal);
  return event ? eventIdText(event.node, event.seq) : null;
}
