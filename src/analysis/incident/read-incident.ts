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
import { findEnded, readActionIncident } from "./action-incident.ts";
import { changesOf, readDecision, readLiveTrials, type TimedProposal } from "./decisions.ts";
import { isMostlyLate, isOver, MEASURED_AFTER_US } from "./harm.ts";
import {
  explainPeriod,
  type FollowedAction,
  findRemaining,
  findStanding,
  type History,
  readHistory,
} from "./history.ts";
import { harmEndUsOf, readImpact, untilLastFailure } from "./impact.ts";
import {
  type Cause,
  type Change,
  findResponse,
  HARM_TARGET,
  type Incident,
  ROUTINE_WORDS_MAX,
} from "./incident.ts";
import { findLoadChange } from "./measured-causes.ts";
import type { Period } from "./periods.ts";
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

/** Each action, and all notable harm that no action counts; oldest first. */
export function readIncidents(run: Run): readonly Incident[] {
  const history = readHistory(run);
  const all = [
    ...history.actions.flatMap((one) => (one.isSampled ? readActionIncident(history, one) : [])),
    ...unpromptedHarms(history).map(({ read }) => read()),
  ].sort((a, b) => a.atUs - b.atUs);
  return all.map((one) => (one === all.at(-1) ? { ...one, remaining: findRemaining(history) } : one));
}

/** The incident of the input with this number, as pages tell it after that input. Undefined once the run has dropped it. */
export function readIncidentOf(run: Run, input: number): Incident | undefined {
  const history = readHistory(run);
  const action = history.actions.find(({ note, isSampled }) => note.number === input && isSampled);
  const only = action === history.actions.at(-1) ? undefined : action;
  return action && { ...readToldAction(history, action), remaining: findRemaining(history, only) };
}

/** The newest incident. Until the first action, the agents' changes are told too, and each for long enough to be read. */
export function readIncident(run: Run): Incident | null {
  const history = readHistory(run);
  const told = chooseIncident(history);
  return told && { ...told, remaining: findRemaining(history) };
}

function chooseIncident(history: History): Incident | null {
  const [action, harms] = [history.actions.at(-1), unpromptedHarms(history)];
  if (action === undefined || !action.isSampled) {
    const old = action && harms.length === 0 ? readActionIncident(history, action) : undefined;
    // Without the samples, nothing shows that an action was harmless. Its events still tell what was repaired or is still broken.
    if (old?.status === "fixed" || old?.status === "unresolved") return old;
    return chooseInTurn([...harms, ...changes(history)], history.run.world.nowUs)?.read() ?? null;
  }
  const harm = harms.findLast(({ fromUs, dueUs }) => dueUs > action.atUs && fromUs + SECOND_US > action.atUs);
  return harm ? withEarlier(history, harm.read(), history.actions) : readToldAction(history, action);
}

function readToldAction(history: History, action: FollowedAction): Incident {
  const incident = { ...readActionIncident(history, action), ...findEnded(history, action) };
  return withEarlier(history, incident, history.actions.slice(0, history.actions.indexOf(action)));
}

/** Adds the records whose result was open when the incident began, so that a later action hides no response and no harm. */
function withEarlier(history: History, incident: Incident, actions: readonly FollowedAction[]): Incident {
  const { atUs } = incident;
  const open = actions.filter(
    (one) =>
      one.isSampled &&
      (history.settledUsOf(one) > atUs || (one.dip?.fell && (one.dip.recovered?.atUs ?? Infinity) > atUs)),
  );
  const harms = unpromptedHarms(history).filter(({ fromUs, finalUs }) => fromUs < atUs && finalUs > atUs);
  const earlier = [
    ...open.map((one) => readActionIncident(history, one)),
    ...harms.map(({ read }) => read()),
  ].sort((a, b) => a.atUs - b.atUs);
  return {
    ...incident,
    earlier,
    phase: incident.phase ?? earlier.findLast(({ phase }) => phase)?.phase ?? null,
  };
}

/**
 * The values of the trial during which clients are harmed, or that has just been found to have harmed them.
 * Such harm is often too brief for an incident.
 */
export function readHarmfulTrial(run: Run): readonly Change[] | undefined {
  const history = readHistory(run);
  const { clients, periods } = history;
  const harm = periods.at(-1);
  if (clients === undefined || harm === undefined || harm.owner !== undefined) return undefined;
  if (run.world.nowUs - harm.toUs >= TRIAL_TOLD_US) return undefined;
  const { cause } = explainPeriod(history, harm);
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

function unpromptedHarms(history: History): readonly (Candidate & { readonly fromUs: number })[] {
  return history.periods.flatMap((harm) => {
    const dueUs = harm.owner ? undefined : harm.notableUs;
    if (dueUs === undefined) return [];
    const isUrgent = harm.seconds.some((second) => second.failed > 0 || isMostlyLate(second));
    const [fromUs, finalUs] = [harm.fromUs, harm.toUs + SECOND_US];
    return { fromUs, dueUs, finalUs, isUrgent, read: () => readHarm(history, harm) };
  });
}

function readHarm(history: History, harm: Period<FollowedAction>): Incident {
  const { run, actions, proposals, observations } = history;
  const [atUs, harmEndUs = Infinity] = [harm.fromUs, harmEndUsOf(history, [harm])];
  const settledUs = harmEndUs + SECOND_US;
  const { cause: measured, suspects } = explainPeriod(history, untilLastFailure(history, harm));
  const retunes = measured.kind === "load" ? "live" : null;
  const { responses, phase, changedUs } = followAgents(run, proposals, {
    sinceUs: atUs,
    untilUs: settledUs,
    harmEndUs,
    retunes,
  });
  const decision = findResponse({ responses }, "decision");
  const before = actions.filter((one) => one.atUs < atUs + SECOND_US);
  const hasFault = before.some(({ note }) => suspects.some(({ input }) => input === note.number));
  const cause: Cause =
    measured.kind === "load" || (measured.kind !== "unknown" && !hasFault)
      ? measured
      : decision?.isReturn && !hasFault
        ? { kind: "missed", changes: decision.changes }
        : { kind: hasFault || suspects.some(({ input }) => input === undefined) ? "suspects" : "unknown" };
  const nodes = observations.find((one) => one.atUs > atUs)?.nodes ?? [];
  const facts = {
    id: `harm ${atUs}`,
    atUs,
    cause,
    nodes,
    responses,
    repairedUs: null,
    earlier: [],
    remaining: [],
    phase,
  };
  return {
    ...facts,
    alongside: findStanding(history, before, nodes, atUs),
    impact: readImpact(history, { atUs, settledUs, counted: [harm], involved: [harm], changedUs }),
    ...judge(facts, { nowUs: run.world.nowUs, harmEndUs, isWaiting: false, isSettled: true }),
    why:
      readOwnService(run.world.nodes) || cause.kind === "suspects"
        ? HARM_TARGET + atUs
        : findEvent(run, "variables.proposal_decided", decision?.proposal),
  };
}

/** The agents' changes and rollbacks, except those that an incident tells as its response. */
function changes(history: History): readonly Candidate[] {
  const told = history.periods.filter(({ notableUs }) => notableUs !== undefined);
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

const SETTLED = {
  alongside: [],
  remaining: [],
  nodes: [],
  earlier: [],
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
  const motive: Cause =
    timed.isReturn && missedAt(run.world.nodes, timed.openedUs).length > 0
      ? { kind: "missed", changes: changesOf(run, proposal) }
      : { kind: "search", interest, isTraining: source === "training" };
  const span = { atUs, settledUs: atUs + 2 * SECOND_US, counted: [], involved: [], changedUs: atUs };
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
