/** The two kinds of record that all incidents of a run are read from: its faults with their responses, and its periods of harm. */

import { SECOND_US } from "../../engine/base/index.ts";
import { breachText, readClientFigures, readCurrentGoals } from "../../platform/cluster/index.ts";
import { readTrafficSeconds } from "../cluster/traffic.ts";
import { observedSpec } from "../run/action-role.ts";
import { statusOf } from "../run/input-outcomes.ts";
import type { Run } from "../run/run.ts";
import { nounOf, standingWords } from "./action-words.ts";
import { followCluster } from "./cluster-responses.ts";
import { readTimedProposals, type TimedProposal } from "./decisions.ts";
import { type Fault, readFaults } from "./faults.ts";
import { type Clients, endUsOf } from "./harm.ts";
import { type Cause, findResponse, type StandingFault, type Suspect } from "./incident.ts";
import { explainHarm } from "./measured-causes.ts";
import { type NodeObservation, type NodeStates, readNodeHistory } from "./node-history.ts";
import { type Awaited, divideHarm, measuredUs, type Period } from "./periods.ts";
import { followRequest } from "./requests.ts";
import { DEAD_ENDS, repairedUsOf } from "./status.ts";
import type { Reaction } from "./tuning-responses.ts";
import { absenceClauses } from "./words.ts";

export interface History {
  readonly run: Run;
  /** Oldest first. */
  readonly actions: readonly FollowedAction[];
  /** Undefined in a run that serves no requests. */
  readonly clients: Clients | undefined;
  readonly periods: readonly Period<FollowedAction>[];
  /** When an action's result was final. It is infinite until then. */
  readonly settledUsOf: (action: FollowedAction) => number;
  readonly proposals: readonly TimedProposal[];
  readonly observations: readonly NodeObservation[];
}

export interface FollowedAction extends Fault, Awaited {
  /** Whether it set the traffic, which begins or ends a surge. */
  readonly setsTraffic: boolean;
  readonly cluster: Reaction;
  /** Present if the action asks the agents for something. */
  readonly request: Reaction | undefined;
  /** False once a long run has dropped the samples of its time. Its cost is then unknown. */
  readonly isSampled: boolean;
}

/** Below this share of the earlier capacity, the agents' training may have taken the processors. */
const CAPACITY_LEFT = 0.75;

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
  const { nodes, nowUs } = run.world;
  const figures = readClientFigures(nodes);
  const clients = figures && {
    seconds: readTrafficSeconds(run),
    objectiveMs: figures.objectiveMs,
    errorBudget: figures.errorBudget,
  };
  const [proposals, nodeHistory] = [readTimedProposals(run), readNodeHistory(run)];
  const faults = readFaults(run, nodeHistory);
  const actions = faults.map((fault, at) => {
    const next = faults.slice(at + 1).find(({ affectsClients }) => affectsClients);
    return follow({ run, proposals, clients }, fault, next?.note.record.atUs ?? Infinity);
  });
  const division =
    clients &&
    divideHarm(
      clients,
      actions.filter(({ isSampled }) => isSampled),
      nowUs,
    );
  const settledUsOf = (action: FollowedAction): number => {
    if (division !== undefined && action.isSampled) return division.settledUs.get(action) ?? Infinity;
    // Without clients, a finished repair does not wait for a measured second.
    const isRepaired = repairedUsOf(action.cluster.responses) !== null;
    const doneUs = Math.max(action.doneUs, isRepaired ? 0 : measuredUs(action.atUs));
    return doneUs > nowUs ? Infinity : doneUs;
  };
  const { observations } = nodeHistory;
  return { run, actions, clients, periods: division?.periods ?? [], settledUsOf, proposals, observations };
}

function follow(
  { run, proposals, clients }: Pick<History, "run" | "proposals" | "clients">,
  fault: Fault,
  nextUs: number,
): FollowedAction {
  const { action, atUs } = fault.note.record;
  const [cluster, request] = [followCluster(run, fault, nextUs), followRequest(run, proposals, fault)];
  const responses = [...cluster.responses, ...(request?.responses ?? [])];
  const isWaiting =
    (cluster.phase ?? request?.phase) != null ||
    statusOf(run, fault.note).status === "pending" ||
    responses.some(({ kind }) => DEAD_ENDS.includes(kind));
  const setsTraffic = observedSpec(run.world, action)?.retunes === "live";
  const answeredUs = run.reports.about(fault.note.number)?.atUs ?? atUs;
  // Only a measured capacity can show that a surge needs no cure.
  const isJudged = setsTraffic && clients?.seconds.some(({ capacity }) => capacity !== null) !== false;
  // Its nodes came back before their agents could move, so it was open until then, whatever else had been repaired.
  const isCutShort =
    /^(pause_node|partition|split)$/.test(action.kind) &&
    fault.endedUs !== Infinity &&
    [...fault.note.placed.values()].some((node) => fault.lostNodes.includes(node ?? -1)) &&
    !responses.some(({ kind }) => kind === "failover");
  const isUnrepaired = isCutShort || (fault.affectsClients && !isJudged && repairedUsOf(responses) === null);
  const timesUs = [
    // A delayed setting shows its effect only after it has been accepted.
    fault.delayedUntilUs === undefined ? answeredUs : measuredUs(fault.delayedUntilUs),
    isCutShort ? fault.endedUs : 0,
    ...responses.map((one) => one.atUs ?? 0),
  ];
  return {
    ...{ ...fault, atUs, cluster, request, setsTraffic },
    isSurge: setsTraffic && fault.role === "fault",
    isCure: fault.role === "cure",
    doneUs: isWaiting ? Infinity : Math.max(...timesUs),
    watchedUntilUs: isUnrepaired ? measuredUs(fault.endedUs) : undefined,
    isSampled: atUs >= (run.samples[1]?.atUs ?? 0) - SECOND_US,
  };
}

/** Whether it is a fault, or a value of the user's that the cluster has measured as harmful. */
function isHarmful({ role, request }: FollowedAction): boolean {
  return role === "fault" || (request !== undefined && findResponse(request, "rollback")?.isHarmful === true);
}

/**
 * The actions that may have had a part in a period: each harmful one that stood during it or was still being repaired, and any
 * other whose result was open when it began.
 */
export function suspectedActions(
  { actions }: History,
  period: Period<FollowedAction>,
): readonly FollowedAction[] {
  const suspected = actions.filter(
    (one) =>
      period.open.includes(one) ||
      (one.affectsClients &&
        isHarmful(one) &&
        one.atUs < period.toUs &&
        Math.max(one.endedUs, one.doneUs) > period.fromUs),
  );
  // A cure does not cause the backlog that its fault has left.
  const endsSuspect = (cure: FollowedAction): boolean =>
    suspected.some(
      (one) => one.role === "fault" && (one.endedUs === cure.atUs || (one.isSurge && cure.setsTraffic)),
    );
  return suspected.filter((one) => !one.isCure || !endsSuspect(one));
}

/** Everything that stood during a period and can affect clients, and the measured cause of its beginning. */
export function explainPeriod(
  history: History,
  period: Period<FollowedAction>,
): { readonly cause: Cause; readonly suspects: readonly Suspect[] } {
  const { run, clients, proposals } = history;
  const actions = suspectedActions(history, period);
  const isValueSet = period.open.some(({ request }) => request?.changedUs !== undefined);
  const isTrafficSet = period.open.some(({ setsTraffic }) => setsTraffic);
  const known = {
    proposals,
    isJustSet: isTrafficSet || isValueSet,
    isSteady: isTrafficSet || actions.some(({ isSurge }) => isSurge),
  };
  const { cause, suspects } = explainHarm(run, period, clients?.seconds ?? [], known);
  const ofActions = actions.map((one) => ({ noun: nounOf(run, one), input: one.note.number }));
  const isRetraining = history.actions.some(({ atUs, dip }) => {
    if (!dip?.fell || atUs >= period.toUs || (dip.recovered?.atUs ?? Infinity) <= period.fromUs) return false;
    const before = clients?.seconds.findLast((one) => endUsOf(one) <= atUs)?.agreedCapacity ?? 0;
    return period.seconds.some(({ agreedCapacity }) => (agreedCapacity ?? before) < CAPACITY_LEFT * before);
  });
  return {
    cause,
    suspects: [...ofActions, ...(isRetraining ? [{ noun: "the retraining" }] : []), ...suspects],
  };
}

/** The faults that these actions have left standing at a time. `nodes` are the states at that time. */
export function findStanding(
  { run }: History,
  actions: readonly FollowedAction[],
  nodes: NodeStates,
  atUs: number,
): readonly StandingFault[] {
  const present = absenceClauses(nodes, ["is still", "are still"]);
  const others = actions.flatMap((one) =>
    one.endedUs > atUs ? (standingWords(run, one, nodes, atUs) ?? []) : [],
  );
  return [
    ...absenceClauses(nodes, ["was", "were"]).map((was, at) => ({ was, is: present[at] ?? null })),
    ...others.filter((one, at) => others.findIndex(({ was }) => was === one.was) === at),
  ];
}

/** The constraints that are broken now, as clauses. */
function findBreaches({ world }: Run): readonly string[] {
  return readCurrentGoals(world.nodes).flatMap((goal) =>
    goal.breaches.length === 0 ? [] : `the ${goal.name} is ${breachText(goal, goal.level)}`,
  );
}

/** The clauses of the faults that stand now, and of the broken constraints. With `only`, there is just that action's fault. */
export function findRemaining(history: History, only?: FollowedAction): readonly string[] {
  const now = history.observations.at(-1)?.nodes ?? [];
  const isOwn = (node: number): boolean => only?.endedUs === Infinity && only.lostNodes.includes(node);
  const nodes = now.map((state, node) => (only === undefined || isOwn(node) ? state : "up"));
  const standing = findStanding(history, only ? [only] : history.actions, nodes, history.run.world.nowUs);
  return [...standing.flatMap(({ is }) => is ?? []), ...(only ? [] : findBreaches(history.run))];
}
