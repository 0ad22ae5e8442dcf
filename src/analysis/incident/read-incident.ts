/**
 * The incidents of a run on the platform, and the one that its pages tell now.
 *
 * Invariant: both depend only on the run's present state, so they are the same after a seek.
 */

import { SECOND_US } from "../../engine/base/index.ts";
import { readInterests, readOwnService } from "../../platform/cluster/index.ts";
import { eventIdText } from "../narration/why.ts";
import { eventsOfNames } from "../run/event-index.ts";
import type { Run } from "../run/run.ts";
import { isBackground } from "../tuning/in-play.ts";
import { missedAt } from "../tuning/returns.ts";
import { readActionIncident } from "./action-incident.ts";
import { explainHarm, findLoadChange, findStanding } from "./causes.ts";
import { changesOf, readDecision, readLiveTrials, type TimedProposal } from "./decisions.ts";
import {
  type Harm,
  harmUntil,
  isMostlyLate,
  isOverAt,
  MEASURED_AFTER_US,
  measureImpact,
  notableSinceUs,
} from "./harm.ts";
import { type History, readHistory, readNodeStates } from "./history.ts";
import {
  type Cause,
  type Change,
  findResponse,
  HARM_TARGET,
  type Incident,
  ROUTINE_WORDS_MAX,
} from "./incident.ts";
import { judge } from "./status.ts";
import { followAgents } from "./tuning-responses.ts";

const WORDS_PER_SECOND = 4;
const READING_US = (ROUTINE_WORDS_MAX / WORDS_PER_SECOND) * SECOND_US;
/** A change of the load this long before a decision can be its reason. */
const LOAD_LEAD_US = 20 * SECOND_US;
/** A harmful trial is named for this long after the harm. */
const TRIAL_TOLD_US = 6 * SECOND_US;

/** Something to tell. Only the one that is told is read in full. */
interface Candidate {
  readonly dueUs: number;
  /** When its cards stop changing. */
  readonly finalUs: number;
  /** Failing requests do not wait until the cards before them have been read. */
  readonly isUrgent?: boolean;
  readonly read: () => Incident;
}

/** Each action, and all notable harm that no action began; oldest first. */
export function readIncidents(run: Run): readonly Incident[] {
  const history = readHistory(run);
  return [
    ...history.actions.map((effects) => readActionIncident(history, effects)),
    ...unpromptedHarms(history).map(({ read }) => read()),
  ].sort((a, b) => a.atUs - b.atUs);
}

/** The incident of the input with this number, while the run keeps it. */
export function readIncidentOf(run: Run, input: number): Incident | undefined {
  const history = readHistory(run);
  const effects = history.actions.find(({ note }) => note.number === input);
  return effects && readActionIncident(history, effects);
}

/** The newest incident. Until the first action, the agents' changes are told too, and each for long enough to be read. */
export function readIncident(run: Run): Incident | null {
  const history = readHistory(run);
  const [action, harms] = [history.actions.at(-1), unpromptedHarms(history)];
  if (action === undefined) {
    const old = harms.length === 0 ? readOldFault(history) : undefined;
    return old ?? chooseInTurn([...harms, ...changes(history)], run.world.nowUs)?.read() ?? null;
  }
  const harm = harms.at(-1);
  return harm && harm.dueUs > action.note.record.atUs ? harm.read() : readActionIncident(history, action);
}

/**
 * The values of the trial during which clients are harmed, or that has just been found to have harmed them.
 * Such harm is often too brief for an incident.
 */
export function readHarmfulTrial(run: Run): readonly Change[] | undefined {
  const { clients, harms, proposals } = readHistory(run);
  const harm = harms.at(-1);
  if (clients === undefined || harm === undefined || harm.note !== undefined) return undefined;
  if (run.world.nowUs - harm.toUs >= TRIAL_TOLD_US) return undefined;
  const cause = explainHarm(run, harm, clients.seconds, proposals);
  if (cause.kind === "trial") return cause.changes;
  if (cause.kind !== "unknown" || harm.seconds.at(-1) !== clients.seconds.at(-1)) return undefined;
  // The clients feel the harm before the trial has its verdict.
  const running = readLiveTrials(run).findLast(
    ({ verdict, isWide, startedUs }) => verdict === null && !isWide && startedUs < harm.fromUs + SECOND_US,
  );
  return running && changesOf(run, running);
}

/** The newest action once its samples have been dropped. Its events still tell what was repaired, and what is still broken. */
function readOldFault(history: History): Incident | undefined {
  const actions = history.run.actionEffects;
  const newest = actions.at(-1);
  const incident =
    newest && readActionIncident({ ...history, actions, clients: undefined, harms: [] }, newest);
  // Without the samples, nothing shows that an action was harmless.
  return incident?.status === "fixed" || incident?.status === "unresolved" ? incident : undefined;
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

function unpromptedHarms(history: History): readonly Candidate[] {
  return history.harms.flatMap((whole) => {
    const untilUs =
      history.actions.find(({ note }) => note.record.atUs >= whole.fromUs)?.note.record.atUs ?? Infinity;
    const harm = whole.note === undefined ? harmUntil(whole, untilUs) : undefined;
    const dueUs = harm && notableSinceUs(harm, history.clients?.errorBudget);
    if (harm === undefined || dueUs === undefined) return [];
    const isUrgent = harm.seconds.some((second) => second.failed > 0 || isMostlyLate(second));
    return { dueUs, finalUs: harm.toUs + SECOND_US, isUrgent, read: () => readHarm(history, harm, untilUs) };
  });
}

function readHarm({ run, actions, clients, proposals }: History, harm: Harm, untilUs: number): Incident {
  const atUs = harm.fromUs;
  const harmEndUs = clients && isOverAt(clients, harm, untilUs) ? harm.toUs : Infinity;
  const window = { atUs, sinceUs: atUs, untilUs, harm, harmEndUs, retunes: null };
  const measured = explainHarm(run, harm, clients?.seconds ?? [], proposals);
  const tuning = followAgents(run, proposals, window);
  const decision = findResponse(tuning, "decision");
  const cause: Cause =
    measured.kind === "unknown" && decision?.isReturn
      ? { kind: "missed", changes: decision.changes }
      : measured;
  // The trial that did the harm is no response to it.
  const responses = tuning.responses.filter(({ kind }) => kind !== "trials" || cause.kind !== "trial");
  const nodes = readNodeStates(run, untilUs);
  const notes = actions.flatMap(({ note }) => (note.record.atUs < atUs ? note : []));
  const impact = clients ? measureImpact(clients, { ...window, changedUs: tuning.changedUs }) : null;
  return {
    ...{ id: `harm ${atUs}`, atUs, cause, nodes, responses, impact },
    alongside: findStanding(run, notes, nodes),
    ...judge({ atUs, responses, impact }, { ...window, nowUs: run.world.nowUs, isWaiting: false }),
    phase: untilUs === Infinity ? tuning.phase : null,
    why: readOwnService(run.world.nodes)
      ? HARM_TARGET + atUs
      : findEvent(run, "variables.proposal_decided", decision?.proposal),
  };
}

/** The agents' changes and rollbacks, except those that an incident tells as its response. */
function changes(history: History): readonly Candidate[] {
  const told = history.harms.filter(
    (harm) => notableSinceUs(harm, history.clients?.errorBudget) !== undefined,
  );
  const candidate = (atUs: number | undefined, read: (atUs: number) => Incident): Candidate | [] => {
    if (atUs === undefined || told.some(({ fromUs, toUs }) => atUs >= fromUs && atUs <= toUs)) return [];
    const dueUs = Math.ceil((atUs + MEASURED_AFTER_US) / SECOND_US) * SECOND_US + 1;
    return { dueUs, finalUs: dueUs, read: () => read(atUs) };
  };
  return history.proposals
    .filter(({ isUsers, proposal }) => !isUsers && !isBackground(history.run.world.nodes, proposal))
    .flatMap((timed) =>
      [
        candidate(timed.activeUs, (atUs) => readChange(history, timed, atUs)),
        candidate(timed.rolledBackUs, (atUs) => readRollback(history, timed, atUs)),
      ].flat(),
    );
}

const SETTLED = { alongside: [], nodes: [], status: "routine", phase: null } as const;

function readChange({ run, clients, proposals }: History, timed: TimedProposal, atUs: number): Incident {
  const { proposal, source } = timed;
  const served = source === "live" ? clients : undefined;
  const previous = proposals.findLast((one) => one.source === source && (one.activeUs ?? atUs) < atUs);
  const fromUs = Math.max(atUs - LOAD_LEAD_US, (previous?.activeUs ?? 0) - 3 * SECOND_US);
  const winner = proposal.stakes?.stances.find(({ decision }) => decision === "accept")?.interest;
  const interest = readInterests(run.world.nodes).find(({ id }) => id === winner)?.title ?? null;
  const motive: Cause =
    timed.isReturn && missedAt(run.world.nodes, timed.openedUs).length > 0
      ? { kind: "missed", changes: changesOf(run, proposal) }
      : { kind: "search", interest, isTraining: source === "training" };
  const window = { atUs, sinceUs: atUs, untilUs: atUs + 2 * SECOND_US, harm: undefined, changedUs: atUs };
  return {
    ...SETTLED,
    id: `change ${proposal.number}`,
    atUs,
    cause: findLoadChange(served?.seconds ?? [], fromUs, atUs) ?? motive,
    responses: [readDecision(run, timed, Infinity)],
    impact: served ? measureImpact(served, window) : null,
    endUs: atUs,
    why: findEvent(run, "variables.proposal_decided", proposal.number),
  };
}

function readRollback({ run }: History, { proposal, activeUs }: TimedProposal, atUs: number): Incident {
  const undone = changesOf(run, proposal);
  return {
    ...SETTLED,
    id: `rollback ${proposal.number}`,
    atUs: activeUs ?? atUs,
    cause: { kind: "change", changes: undone },
    responses: [{ kind: "rollback", atUs, changes: undone, isHarmful: true }],
    impact: null,
    status: "fixed",
    endUs: atUs,
    why: findEvent(run, "variables.rolled_back", proposal.number),
  };
}

function findEvent(
  { domain }: Run,
  name: "variables.proposal_decided" | "variables.rolled_back",
  proposal: number | undefined,
): string | null {
  const event = eventsOfNames(domain, name).find(({ data }) => data.number === proposal);
  return event ? eventIdText(event.node, event.seq) : null;
}
