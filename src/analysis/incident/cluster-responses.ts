/**
 * What Raft, the supervisors and the health monitors did about one action. A repair belongs to the fault that made it necessary,
 * whatever was done in between.
 *
 * Invariant: a response that has not happened in this run has no time and no place.
 */

import { nodeName } from "#beam/base/index.ts";
import { formatTerm } from "#beam/kernel/index.ts";
import { type DomainEvent, eventsNamed } from "#beam/world/domain-log.ts";
import { findProcess } from "#beam/world/find-process.ts";
import { readQuorumStatus } from "#foundation/consensus/index.ts";
import { readPlacedNodes } from "#foundation/distributed-supervision/index.ts";
import { readPlacement, readStage } from "#mabeam/platform/index.ts";
import { readClusterPicture } from "../cluster/read-picture.ts";
import { findBackUs, listLostNames } from "../crash/recovery.ts";
import { findFailover, findRestart } from "../faults/repairs.ts";
import { observedSpec } from "../run/action-role.ts";
import type { Run } from "../run/run.ts";
import { findCrashLoop } from "./crash-loop.ts";
import type { Phase, Response } from "./incident.ts";
import { hasMajority } from "./node-history.ts";
import { isCut, type TakenAction } from "./taken-action.ts";
import type { Reaction } from "./tuning-responses.ts";

interface Aftermath extends TakenAction {
  readonly run: Run;
  /** Until then, an event that the action has not made necessary may still be its effect. */
  readonly nearUs: number;
}

type Step = readonly [Response, (Phase | undefined)?] | undefined;

/** What comes later than this after a cure, or after a fault that does not last, has another cause. */
const AFTERMATH_US = 5_000_000;
/** A few message delays. */
const VOTING_US = 70_000;
/** Time for the page to slow down before the first timer runs out. */
const LEAD_US = 40_000;
/** The agents of a returned node start within this time. Later starts have another cause. */
const RESTARTS_US = 2_000_000;
/** After this time the card says that no restart has come. An agent first fetches its checkpoint, and a hang takes several health checks. */
const RESTART_WITHIN_US = { exited: 3_000_000, hung: 30_000_000 } as const;

/** `nextUs` is the time of the next action that can affect the cluster. */
export function followCluster(run: Run, fault: TakenAction, nextUs: number): Reaction {
  const { note, nodes, endedUs, lostNodes, effect } = fault;
  const { atUs } = note.record;
  // What was put into a mailbox may take long to show.
  const lingers = (effect === "impair" && note.pid !== undefined) || nodes.some((state) => state !== "up");
  const nearUs = Math.min(nextUs, lingers ? Infinity : Math.max(endedUs, atUs + AFTERMATH_US));
  const aftermath = { ...fault, run, nearUs };
  const [elected, moved, restarted] = [election(aftermath), failover(aftermath), restart(aftermath)];
  const isAwaited = [elected, moved].some((step) => step?.[0].atUs === null);
  // With all nodes down, none knows the voters.
  const isAllDown = fault.after.at(-1)?.nodes.every((state) => state === "down");
  const isStuck = isAwaited && (isAllDown || readQuorumStatus(run.world)?.state === "lost");
  const certain: readonly Step[] = [
    effect === "kill" && lostNodes[0] !== undefined
      ? [{ kind: "node_stop", atUs, node: lostNodes[0], failure: run.crashes.failedRestartAt(atUs) ?? null }]
      : restarted,
    dependants(aftermath, restarted?.[0].atUs),
    requestedStart(aftermath),
    // Without a majority nothing is promised, but what has happened stays.
    ...[elected, moved, rejoin(aftermath)].filter((step) => !isStuck || step?.[0].atUs !== null),
    isStuck ? [{ kind: "no_majority", atUs: null }] : undefined,
  ];
  const steps = certain.filter((step) => step !== undefined);
  const loop = fault.steps ? undefined : findCrashLoop(run, fault);
  const others = fault.steps
    ? declaredSteps(fault)
    : loop
      ? [loop]
      : steps.length === 0
        ? symptoms(aftermath)
        : [];
  return {
    responses: [...steps.map(([response]) => response), ...others],
    phase: (isStuck ? undefined : elected?.[1]) ?? steps.find(([, phase]) => phase)?.[1] ?? null,
  };
}

/** Until when an election answers the action. */
function electionsUntilUs(aftermath: Aftermath): number {
  const { note, role, nodes, nodesBefore, lostNodes, after, nearUs, effect } = aftermath;
  const wasLed = nodesBefore[note.leaderNode ?? -1] === "up" && hasMajority(nodesBefore);
  const removesLeader =
    lostNodes.includes(note.leaderNode ?? -1) ||
    (lostNodes.length > 0 && !hasMajority(nodes)) ||
    (note.isLeaderProcess && role === "fault");
  // A change of the traffic or the data is a cure too, but brings no node back.
  const restoresNodes = role === "cure" && !wasLed && nodes.some((state, at) => state !== nodesBefore[at]);
  if (removesLeader || restoresNodes) {
    const ledUs = after.find(({ isLed }) => isLed)?.atUs ?? Infinity;
    return effect === "hang" ? Math.max(ledUs, nearUs) : ledUs;
  }
  const isHarmless = effect === "crash" || !aftermath.affectsClients;
  return wasLed && !isHarmless ? nearUs : -Infinity;
}

function election(aftermath: Aftermath): Step {
  const { run, events } = aftermath;
  const untilUs = electionsUntilUs(aftermath);
  const elected = eventsNamed(events, "raft.leader_elected").find(({ atUs }) => atUs <= untilUs);
  if (elected) return [{ kind: "election", atUs: elected.atUs, leader: nodeName(elected.node) }];
  if (run.world.nowUs > untilUs || readQuorumStatus(run.world)?.state === "committing") return undefined;
  const isVoting = readClusterPicture(run).nodes.some(
    ({ isCutOff, timer, ballot }) =>
      !isCutOff &&
      timer !== null &&
      (timer.leftUs < LEAD_US || (ballot !== null && timer.timeoutUs - timer.leftUs < VOTING_US)),
  );
  return [{ kind: "election", atUs: null, leader: null }, isVoting ? "voting" : "timeout"];
}

function moved(kind: "failover" | "rejoin", all: readonly (DomainEvent & { data: { id: unknown } })[]): Step {
  const starts = all.filter((one, at) => all.findIndex(({ data }) => data.id === one.data.id) === at);
  const last = starts.at(-1);
  const nodes = [...new Set(starts.map(({ node }) => node))];
  return last && [{ kind, atUs: last.atUs, agents: starts.length, nodes }];
}

/** The agents of the lost nodes start again. It is awaited for as long as one of them does not run. */
function failover(aftermath: Aftermath): Step {
  const {
    run: { world },
    effect,
    events,
    lostNodes,
    endedUs,
  } = aftermath;
  if (lostNodes.length === 0) return undefined;
  const isGivenUp = eventsNamed(events, "placement.node_lost").some(({ atUs }) => atUs <= endedUs);
  // The agents of a node that comes back in time have never stopped for good.
  if (endedUs !== Infinity && !isGivenUp && (effect === "pause" || isCut(aftermath))) return undefined;
  const { stranded, starts } = findFailover(aftermath, lostNodes, endedUs);
  const missing = stranded.filter((id) => !starts.some(({ data }) => data.id === id));
  if (missing.length === 0) return moved("failover", starts);
  // A node that is cut off only from the leader still reaches the cluster through the others.
  const isOutOfReach = (node: number): boolean =>
    endedUs === Infinity &&
    lostNodes.includes(node) &&
    (!isCut(aftermath) ||
      !hasMajority(
        world.nodes
          .slice(0, world.scenario.outsideNode)
          .map(({ index }) => (world.network.isBlocked(node, index) ? "cut_off" : "up")),
      ));
  const [placed, { waiting }] = [readPlacedNodes(world.nodes), readPlacement(world.nodes)];
  const isStranded = (id: string): boolean =>
    isOutOfReach(placed.get(id) ?? -1) || waiting.some(({ agent }) => agent === id);
  if (!missing.some(isStranded)) return moved("failover", starts);
  if (lacksFailover(world.nodes)) return [{ kind: "no_failover", atUs: null }];
  return [
    { kind: "failover", atUs: null, agents: stranded.length, nodes: [] },
    isGivenUp ? "recovery" : "detection",
  ];
}

/** A node that was declared lost gets a new lease, and takes its agents back. */
function rejoin({ run, role, note, events, nodes, nodesBefore, later, nearUs }: Aftermath): Step {
  const returned = [...nodes.keys()].filter((node) => nodes[node] === "up" && nodesBefore[node] !== "up");
  if (role !== "cure" || returned.length === 0) return undefined;
  // After a later action, an agent may be waiting because of that.
  if (later.length === 0 && run.world.nowUs < note.record.atUs + AFTERMATH_US) {
    const { instances, waiting } = readPlacement(run.world.nodes);
    const isBack = (node: number): boolean => returned.includes(node) && run.world.nodes[node]?.up === true;
    const agents =
      instances.filter(({ state, node, home }) => state !== "stale" && node !== home && isBack(home)).length +
      waiting.filter(({ node }) => isBack(node)).length;
    if (agents > 0) return [{ kind: "rejoin", atUs: null, agents, nodes: [] }, "recovery"];
  }
  const untilUs = Math.max(nearUs, note.record.atUs + AFTERMATH_US);
  const leases = eventsNamed(events, "placement.lease_gained").filter(({ atUs }) => atUs <= untilUs);
  const starts = eventsNamed(events, "placement.copy_started").filter(({ atUs, node }) => {
    const lease = returned.includes(node) ? leases.find((one) => one.node === node) : undefined;
    return lease !== undefined && atUs >= lease.atUs && atUs < lease.atUs + RESTARTS_US;
  });
  return moved("rejoin", starts);
}

/** The start of an agent that the action has asked for. */
function requestedStart({ note, events, nearUs }: Aftermath): Step {
  const { kind, target } = note.record.action;
  if (!/^(add|start|migrate)_agent$/.test(kind)) return undefined;
  const start = eventsNamed(events, "placement.copy_started").find(
    ({ atUs, data }) =>
      atUs <= nearUs && (kind === "add_agent" ? !note.placed.has(String(data.id)) : data.id === target),
  );
  if (start === undefined) return undefined;
  const text = `${String(start.data.id)} started on ${nodeName(start.node)}.`;
  return [{ kind: "report", atUs: start.atUs, text, isFailure: false }];
}

/** Before phase 4 of the roadmap, each node restarts only its own agents. */
export function lacksFailover(nodes: Parameters<typeof readStage>[0]): boolean {
  return readStage(nodes)?.flags["distributed_supervision"] === false;
}

function restart(aftermath: Aftermath): Step {
  const { run, note, events, later, endedUs, effect } = aftermath;
  const { action, atUs } = note.record;
  const isHang = effect === "hang";
  if (!isHang && effect !== "kill") return undefined;
  const process = note.processLabel ?? action.target;
  const found = findRestart(aftermath);
  // A restart after the user has resumed the process answers something else.
  const event = isHang && (found?.atUs ?? 0) > endedUs ? undefined : found;
  const isAgent = event ? event.name === "placement.copy_started" : note.placed.has(process);
  const pid = event ? String(event.data.pid) : null;
  const isRegistered = eventsNamed(events, "registry.registered").some(
    ({ data }) => String(data.pid) === pid,
  );
  const isKilledByUser = later.some((one) => one.pid === note.pid && one.killed);
  const response = {
    kind: "restart",
    process,
    isAgent,
    ...(isAgent && lacksFailover(run.world.nodes) && { isNodeLocal: true }),
    wasHung: isHang && !isKilledByUser,
    pid,
    isRegistered,
  } as const;
  if (event !== undefined) return [{ ...response, atUs: event.atUs }];
  // A process that traps exits survives the signal.
  const isAlive = !isHang && !note.killed && findProcess(run.world, note.pid ?? "") !== undefined;
  const isReplaced =
    aftermath.replacedUs !== undefined ||
    (endedUs !== Infinity && (isHang || endedUs > atUs || note.killed?.name != null));
  if (isAlive || isReplaced) return undefined;
  const isNoticed = eventsNamed(events, "health.changed").some(
    ({ data }) => data.service === process && data.status === "unhealthy",
  );
  return run.world.nowUs - atUs < RESTART_WITHIN_US[isHang ? "hung" : "exited"]
    ? [{ ...response, atUs: null, isNoticed }, isHang ? "detection" : "recovery"]
    : [{ kind: "no_restart", atUs: null }];
}

/** The processes and names that a kill took along, if they come back after the killed process. Supervisors gives the same time. */
function dependants({ run, note, lostNodes }: Aftermath, restartedUs: number | null | undefined): Step {
  const exits = run.crashes.recent.find((crash) => String(crash.exits[0].pid) === note.pid)?.exits;
  if (restartedUs == null || exits === undefined || lostNodes.length > 0) return undefined;
  const names = listLostNames(run.world, exits, run.owners.capture());
  if (exits.length === 1 && names.every(({ pid }) => pid === exits[0].pid)) return undefined;
  const response = { kind: "dependants", processes: exits.slice(1).map(({ label }) => label) } as const;
  const isAwaited = names.some(({ backUs }) => backUs === null);
  if (isAwaited && run.world.nowUs - note.record.atUs < RESTART_WITHIN_US.exited)
    return [{ ...response, atUs: null }, "recovery"];
  const atUs = findBackUs(exits, names);
  const isAllBack = !isAwaited && exits.every(({ successor }) => successor !== undefined);
  return isAllBack && atUs > restartedUs ? [{ ...response, atUs }] : undefined;
}

/** What the cluster has noticed of a fault whose effect is not certain, such as packet loss, or of its cure. What another fault could explain is left out. */
function symptoms({ run, note, events, role, nearUs, affectsClients }: Aftermath): readonly Response[] {
  const spec = observedSpec(run.world, note.record.action);
  if (!affectsClients || spec?.retunes || spec?.target === "variable") return [];
  // A fault that names no node may show anywhere.
  const names: readonly string[] = (note.pid ?? note.record.action.target).match(/\bn\d+\b/g) ?? [];
  const others = run.faults.filter(({ press, endedBy }) => press !== note.press && endedBy !== note.number);
  const mayBeOfOtherFault = ({ atUs, node }: DomainEvent): boolean =>
    others.some(({ fromUs, toUs, nodes, links }) => {
      const hit = [...nodes, ...links.flat()];
      const isHere = names.length === 0 || hit.includes(nodeName(node));
      return isHere && fromUs <= atUs && atUs <= (toUs ?? atUs) + AFTERMATH_US;
    });
  const near = events.filter(
    (event) =>
      event.atUs <= nearUs &&
      (names.length === 0 || names.includes(nodeName(event.node))) &&
      !mayBeOfOtherFault(event),
  );
  const checks = eventsNamed(near, "health.changed")
    .filter(({ data }) => (data.status === "healthy") === (role === "cure"))
    .map(({ atUs, node, data: { service, status } }): Response => {
      const text = `A health check found ${String(service)} on ${nodeName(node)} ${String(status)}.`;
      return { kind: "health_check", atUs, text };
    });
  const local = { kind: "restart", isAgent: false, wasHung: false, isRegistered: false } as const;
  const restarts = eventsNamed(near, "otp.child_restarted").map(
    ({ atUs, data }): Response => ({ ...local, atUs, process: formatTerm(data.id), pid: String(data.pid) }),
  );
  // A cure causes no crash, so a restart just after it is the last of its fault.
  return [...checks.slice(0, 1), ...(role === "cure" ? [] : restarts.slice(0, 1))];
}

/** The events of a feature's steps also happen for other reasons, before the first step and after the last. */
function declaredSteps({ steps = {}, events }: TakenAction): readonly Response[] {
  const from = events.findIndex(({ name }) => name === Object.keys(steps)[0]);
  const found = new Map<string, Response>();
  for (const { name, atUs } of from < 0 ? [] : events.slice(from)) {
    const [stage, text] = steps[name] ?? [];
    if (text !== undefined && !found.has(text))
      found.set(text, { kind: "report", atUs, text: `${text}.`, isFailure: stage === "fault" });
    if (stage !== undefined && stage !== "detection") break;
  }
  return [...found.values()];
}
