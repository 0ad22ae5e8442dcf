/** What all incidents of a run are read from: its actions with their responses, and what its clients got in each second. */

import { listedUpTo, SECOND_US } from "#beam/base/index.ts";
import { readStandingExits } from "#beam/world/application-exits.ts";
import { eventsNamed } from "#beam/world/domain-log.ts";
import {
  breachText,
  listPartlyCutOff,
  readAlertHistory,
  readClientFigures,
  readCurrentGoals,
  readInterestVote,
  readMoves,
} from "#mabeam/platform/index.ts";
import type { MoveRecord } from "#mabeam/tuning/model/index.ts";
import { readTrafficSeconds } from "../cluster/traffic.ts";
import { isAccepted, isByInterest } from "../narration/vote-wording.ts";
import { observedSpec } from "../run/action-role.ts";
import { statusOf } from "../run/input-outcomes.ts";
import type { Run } from "../run/run.ts";
import { describeStanding } from "./action-words.ts";
import { followCluster } from "./cluster-responses.ts";
import { readDecision, readTimedProposals, type TimedProposal } from "./decisions.ts";
import { type Awaited, type Clients, findSettledUs, measuredUs } from "./harm.ts";
import type { Incident } from "./incident.ts";
import { type NodeStates, readNodeHistory } from "./node-history.ts";
import { DEAD_ENDS, repairedUsOf } from "./status.ts";
import { readTakenActions, type TakenAction } from "./taken-action.ts";
import { findOwnProposal, followProposal, type Reaction } from "./tuning-responses.ts";
import { absenceClauses } from "./words.ts";

export interface History {
  readonly run: Run;
  /** Oldest first. */
  readonly actions: readonly FollowedAction[];
  /** Undefined in a run that serves no requests. */
  readonly clients: Clients | undefined;
  readonly proposals: readonly TimedProposal[];
  readonly moves: readonly MoveRecord[];
  readonly nodes: NodeStates;
}

export interface FollowedAction extends TakenAction, Awaited {
  /** Whether it set the traffic, which begins or ends a surge. */
  readonly setsTraffic: boolean;
  readonly cluster: Reaction;
  /** Present if the action asks the agents for something. */
  readonly request: Reaction | undefined;
  /** False once a long run has dropped the samples of its time. Its cost is then unknown. */
  readonly isSampled: boolean;
  /** When its result was final. It is infinite until then. */
  readonly settledUs: number;
  /** Present if it stands for all the actions of one press, oldest first. */
  readonly parts?: readonly FollowedAction[];
}

/** Several views read it in each frame. */
const newest = new WeakMap<Run, { readonly state: readonly unknown[]; readonly history: History }>();

export function readHistory(run: Run): History {
  const state = [run.world.nowUs, run.world.events, run.samples, run.actionEffects];
  const known = newest.get(run);
  if (known?.state.every((part, at) => part === state[at])) return known.history;
  const history = computeHistory(run);
  newest.set(run, { state, history });
  return history;
}

function computeHistory(run: Run): History {
  const figures = readClientFigures(run.world.nodes);
  const clients = figures && {
    seconds: readTrafficSeconds(run),
    objectiveMs: figures.objectiveMs,
    errorBudget: figures.errorBudget,
  };
  const [proposals, nodeHistory] = [readTimedProposals(run), readNodeHistory(run)];
  const faults = readTakenActions(run, nodeHistory);
  const actions = faults.map((fault, at) => {
    const next = faults.slice(at + 1).find(({ affectsClients }) => affectsClients);
    return follow({ run, proposals, clients }, fault, next?.note.record.atUs ?? Infinity);
  });
  const moves = readMoves(run.world.nodes);
  return { run, actions, clients, proposals, moves, nodes: nodeHistory.observations.at(-1)?.nodes ?? [] };
}

function follow(
  { run, proposals, clients }: Pick<History, "run" | "proposals" | "clients">,
  fault: TakenAction,
  nextUs: number,
): FollowedAction {
  const { action, atUs } = fault.note.record;
  const [cluster, request] = [followCluster(run, fault, nextUs), followRequest(run, proposals, fault)];
  const responses = [...cluster.responses, ...(request?.responses ?? [])];
  const isWaiting =
    (cluster.phase ?? request?.phase) != null ||
    statusOf(run, fault.note).status === "pending" ||
    fault.outcome?.pending === true ||
    responses.some(({ kind, atUs }) => DEAD_ENDS.includes(kind) || (kind === "crash_loop" && atUs === null));
  const setsTraffic = observedSpec(run.world, action)?.retunes === "live";
  const answeredUs = run.reports.about(fault.note.number)?.atUs ?? atUs;
  // Only a measured capacity can show that a surge needs no cure.
  const isJudged = setsTraffic && clients?.seconds.some(({ capacity }) => capacity !== null) !== false;
  // Its nodes came back before their agents could move, so it was open until then, whatever else had been repaired.
  const isCutShort =
    (fault.effect === "pause" || fault.effect === "partition") &&
    fault.endedUs !== Infinity &&
    [...fault.note.placed.values()].some((node) => fault.lostNodes.includes(node ?? -1)) &&
    !responses.some(({ kind }) => kind === "failover");
  const isUnrepaired = isCutShort || (fault.affectsClients && !isJudged && repairedUsOf(responses) === null);
  const timesUs = [
    // A delayed setting shows its effect only after it has been accepted.
    fault.delayedUntilUs === undefined ? answeredUs : measuredUs(fault.delayedUntilUs),
    isCutShort ? fault.endedUs : 0,
    fault.outcome?.atUs ?? 0,
    ...responses.map((one) => one.atUs ?? 0),
  ];
  const awaited = {
    ...fault,
    atUs,
    cluster,
    request,
    setsTraffic,
    doneUs: isWaiting ? Infinity : Math.max(...timesUs),
    watchedUntilUs: isUnrepaired ? measuredUs(fault.endedUs) : undefined,
    isSampled: atUs >= (run.samples[1]?.atUs ?? 0) - SECOND_US,
  };
  const { nowUs } = run.world;
  if (clients && awaited.isSampled) return { ...awaited, settledUs: findSettledUs(clients, awaited, nowUs) };
  // Without clients, a finished repair does not wait for a measured second.
  const doneUs = Math.max(awaited.doneUs, repairedUsOf(cluster.responses) === null ? measuredUs(atUs) : 0);
  return { ...awaited, settledUs: doneUs > nowUs ? Infinity : doneUs };
}

/** The constraints that are broken now, as clauses. */
export function findBreaches({ world }: Run): readonly string[] {
  return readCurrentGoals(world.nodes).flatMap((goal) =>
    goal.breaches.length === 0 ? [] : `the ${goal.name} is ${breachText(goal, goal.level)}`,
  );
}

/** The titles of the alerts that fire now, and when the last of those that fired by `endUs` was resolved. */
export function readAlerts({ world }: Run, endUs: number): NonNullable<Incident["alerts"]> {
  const history = readAlertHistory(world.nodes);
  const firing = history.flatMap(({ title, resolvedAtUs }) => (resolvedAtUs === null ? title : []));
  const resolvedUs = history.reduce(
    (untilUs, { firedAtUs, resolvedAtUs }) =>
      firedAtUs <= untilUs ? Math.max(untilUs, resolvedAtUs ?? 0) : untilUs,
    endUs,
  );
  // A node whose clock is ahead dates its alerts in the future.
  return { firing, resolvedUs: Math.min(resolvedUs, world.nowUs) };
}

/** The faults that stand now, as clauses. */
export function findRemaining({ run, actions, nodes }: History): readonly string[] {
  const others = actions.flatMap((one) => (one.endedUs === Infinity && describeStanding(one)) || []);
  const exited = readStandingExits(run.world.nodes).map(({ node }) => node);
  const verb = exited.length === 1 ? "restarts" : "restart";
  return [
    ...(exited.length > 0 ? [`the application stays down until ${listedUpTo(3, exited)} ${verb}`] : []),
    ...absenceClauses(nodes, ["is still", "are still"], listPartlyCutOff(run.world, nodes)),
    ...new Set(others),
  ];
}

// What became of an action that asks the agents for something: a proposal, a forced value, or a change of an agent's honesty.

/** Follows such an action to its outcome. Returns undefined for any other action. */
function followRequest(
  run: Run,
  proposals: readonly TimedProposal[],
  fault: TakenAction,
): Reaction | undefined {
  const { action, atUs } = fault.note.record;
  if (action.kind === "set_agent_behaviour" && fault.role === "fault")
    return followLiar(run, proposals, fault);
  if (action.kind === "console") {
    const own = findConsoleProposal(proposals, fault);
    return own && followProposal(run, own);
  }
  if (action.kind !== "propose" && action.kind !== "force") return undefined;
  const { status } = statusOf(run, fault.note);
  const own = findOwnProposal(proposals, action, atUs);
  // A refused request opens no proposal, so the one found may belong to a later, identical request.
  const isOfLaterAction = fault.later.some(
    ({ record }) => status === "refused" && findOwnProposal(proposals, record.action, record.atUs) === own,
  );
  if (own !== undefined && !isOfLaterAction) return followProposal(run, own);
  if (status !== "pending") return undefined;
  const isQueued = proposals.some(
    ({ proposal: { state, probation = "passed", changes } }) =>
      state === "active" &&
      probation !== "passed" &&
      changes.some(({ variable }) => variable === action.target),
  );
  return { responses: isQueued ? [{ kind: "probation", atUs: null, isQueued }] : [], phase: "searching" };
}

/** The proposal that a console entry made: the user's first one between this entry and the next action that could make one. */
function findConsoleProposal(
  proposals: readonly TimedProposal[],
  { note, later }: TakenAction,
): TimedProposal | undefined {
  const next = later.find(({ record }) => /^(console|propose|force|burst|herd)$/.test(record.action.kind));
  return proposals.find(
    ({ isUsers, openedUs }) =>
      isUsers && openedUs >= note.record.atUs && openedUs < (next?.record.atUs ?? Infinity),
  );
}

/**
 * Follows a Byzantine agent to the first vote that is decided during its fault. Votes overlap, so its ballot is looked up in that
 * same vote.
 */
function followLiar(
  run: Run,
  proposals: readonly TimedProposal[],
  { note, events, endedUs }: TakenAction,
): Reaction {
  const { action, atUs } = note.record;
  const votedIn = eventsNamed(events, "variables.vote_cast").flatMap(({ data }) =>
    data.agent === action.target ? data.proposal : [],
  );
  // An agent ignores or holds back the request to vote, so it still votes as usual on a proposal that it already has.
  const spoilsOpenVote = !("behaviour" in action && /^(silent|delayed)$/.test(action.behaviour));
  const [next] = proposals
    .filter(
      ({ proposal, openedUs, decidedUs = Infinity }) =>
        proposal.electorate.some(({ agent }) => agent === action.target) &&
        (openedUs > atUs || (spoilsOpenVote && votedIn.includes(proposal.id))) &&
        decidedUs < endedUs,
    )
    .toSorted((a, b) => (a.decidedUs ?? 0) - (b.decidedUs ?? 0));
  if (next === undefined)
    return {
      responses: endedUs === Infinity ? [{ kind: "false_vote", atUs: null, ballot: "missing" }] : [],
      phase: null,
    };
  const own = next.proposal.votes.find(({ agent }) => agent === action.target)?.decision;
  const decision = readDecision(run, next);
  const losing = isAccepted(next.proposal) ? "reject" : decision.outcome === "rejected" && "accept";
  const vote = readInterestVote(run.world.nodes, next.proposal.id);
  const isReplaced =
    isByInterest(vote) && vote.sides.some((side) => side.ballot.corrected.includes(action.target));
  const cast = isReplaced ? "replaced" : own === losing ? "outvoted" : "counted";
  const ballot = own === undefined ? "missing" : cast;
  return { responses: [{ kind: "false_vote", atUs: decision.atUs, ballot }, decision], phase: null };
}
