/**
 * What Raft, the supervisors and the health monitors did after an action. Most of it is read from the events whatever the
 * action was, so overlapping faults need no rules of their own.
 *
 * Invariant: a response that has not happened in this run has no time and no place.
 */

import { nodeName } from "../../engine/base/index.ts";
import { type DomainEvent, eventsNamed } from "../../engine/world/domain-log.ts";
import { findProcess } from "../../engine/world/find-process.ts";
import { readPlacement, readStage, type TelemetrySample } from "../../platform/cluster/index.ts";
import { readQuorumStatus } from "../../platform/foundation/consensus/index.ts";
import { readClusterPicture } from "../cluster/read-picture.ts";
import type { ActionEffects } from "../run/action-effects.ts";
import type { Run } from "../run/run.ts";
import type { ActionCause, Phase, Response } from "./incident.ts";
import type { Reaction } from "./tuning-responses.ts";

export interface Aftermath extends ActionEffects {
  readonly run: Run;
  readonly role: ActionCause["role"];
  /** The time of the next action; infinite for the newest. */
  readonly untilUs: number;
  /** As the action has left them. */
  readonly nodes: TelemetrySample["nodes"];
}

type Step = readonly [Response, (Phase | undefined)?] | undefined;

/** What comes later than this after a cure, or after a fault that does not last, has another cause. */
const AFTERMATH_US = 5_000_000;
/** These stay armed or repeat themselves, although no action ends them. */
const LINGERING = ["flap_link", "fail_next", "double_messages", "flood_process", "hang_process"];
/** A few message delays. */
const VOTING_US = 70_000;
/** Time for the page to slow down before the first timer runs out. */
const LEAD_US = 40_000;
/** A node that has not been declared lost by then still reaches the cluster by some path. */
const LOSS_WITHIN_US = 15_000_000;
/** The agents of a lost node start within this time. Later starts have another cause. */
const RESTARTS_US = 2_000_000;
/** A supervisor restarts a child at once, an agent first fetches its checkpoint, and a hang takes several health checks. */
const RESTART_WITHIN_US = { exited: 3_000_000, hung: 30_000_000 } as const;

export function followCluster(whole: Aftermath): Reaction {
  const { run, note, role, nodes } = whole;
  const { action, atUs } = note.record;
  const lasts =
    role === "fault" &&
    (run.world.actions.find(action.kind)?.end !== undefined || LINGERING.includes(action.kind));
  const isWhole = nodes.every((state) => state === "up");
  const events = whole.events.filter((one) => lasts || !isWhole || one.atUs <= atUs + AFTERMATH_US);
  const aftermath = { ...whole, events };
  const elected = election(aftermath);
  const isStuck = elected?.[0].kind === "no_majority";
  const certain = [restart(whole), elected, ...(isStuck ? [] : [failover(aftermath), rejoin(aftermath)])];
  const steps = certain.filter((step) => step !== undefined);
  const others = whole.steps ? declaredSteps(whole) : steps.length === 0 ? symptoms(aftermath) : [];
  return {
    responses: [...steps.map(([response]) => response), ...others],
    phase: elected?.[1] ?? steps.find(([, phase]) => phase)?.[1] ?? null,
  };
}

function election({ run, note, role, events, untilUs, nodes }: Aftermath): Step {
  const working = nodes.filter((state) => state === "up").length;
  const isBooting = note.committed === 0 && note.leaderNode === undefined && working === nodes.length;
  // The restart of a whole cluster looks like its first start, but that election is a response.
  if (isBooting && role !== "cure") return undefined;
  const elected = eventsNamed(events, "raft.leader_elected").at(-1);
  const state = untilUs === Infinity ? readQuorumStatus(run.world)?.state : undefined;
  if (state === undefined ? !elected && working * 2 <= nodes.length : state === "lost")
    return [{ kind: "no_majority", atUs: null }];
  if (state !== "electing")
    return elected && [{ kind: "election", atUs: elected.atUs, leader: nodeName(elected.node) }];
  const isVoting = readClusterPicture(run).nodes.some(
    ({ isCutOff, timer, ballot }) =>
      !isCutOff &&
      timer !== null &&
      (timer.leftUs < LEAD_US || (ballot !== null && timer.timeoutUs - timer.leftUs < VOTING_US)),
  );
  return [{ kind: "election", atUs: null, leader: null }, isVoting ? "voting" : "timeout"];
}

/** The first start of each agent that followed one of `causes`. */
function startsAfter({ events }: Aftermath, causes: readonly DomainEvent[]): readonly DomainEvent[] {
  const starts = eventsNamed(events, "placement.copy_started").filter(({ atUs }) =>
    causes.some((cause) => atUs >= cause.atUs && atUs < cause.atUs + RESTARTS_US),
  );
  return starts.filter((one, at) => starts.findIndex(({ data }) => data.id === one.data.id) === at);
}

function moved(kind: "failover" | "rejoin", starts: readonly DomainEvent[]): Step {
  const last = starts.at(-1);
  const nodes = [...new Set(starts.map(({ node }) => node))];
  return last && [{ kind, atUs: last.atUs, agents: starts.length, nodes }];
}

/** The agents that were placed on a node which is now out of reach. */
export function countStranded({ note, nodes }: Pick<Aftermath, "note" | "nodes">): number {
  return [...note.placed.values()].filter((node) => (nodes[node ?? -1] ?? "up") !== "up").length;
}

/** The cluster gives up the absent nodes, and starts their agents on others. */
function failover(aftermath: Aftermath): Step {
  const { run, events, untilUs } = aftermath;
  const losses = eventsNamed(events, "placement.node_lost");
  const [agents, starts, lost] = [countStranded(aftermath), startsAfter(aftermath, losses), losses.at(-1)];
  const isLate = lost !== undefined && Math.min(untilUs, run.world.nowUs) >= lost.atUs + RESTARTS_US;
  if (starts.length >= agents || isLate) return moved("failover", starts);
  if (readStage(run.world.nodes)?.flags["distributed_supervision"] === false)
    return [{ kind: "no_failover", atUs: null }];
  const [elected] = eventsNamed(events, "raft.leader_elected");
  const waitedUs = Math.min(untilUs, run.world.nowUs) - (elected ?? aftermath.note.record).atUs;
  if (lost === undefined && waitedUs > LOSS_WITHIN_US) return undefined;
  return [{ kind: "failover", atUs: null, agents, nodes: [] }, lost ? "recovery" : "detection"];
}

/** A node that was declared lost gets a new lease, and takes its agents back. */
function rejoin(aftermath: Aftermath): Step {
  const { run, role, note, events, nodes, untilUs } = aftermath;
  if (role !== "cure") return undefined;
  if (untilUs === Infinity && run.world.nowUs < note.record.atUs + AFTERMATH_US) {
    const { instances, waiting } = readPlacement(run.world.nodes);
    const agents =
      instances.filter(({ state, node, home }) => state !== "stale" && node !== home && nodes[home] === "up")
        .length + waiting.filter(({ node }) => nodes[node] === "up").length;
    if (agents > 0) return [{ kind: "rejoin", atUs: null, agents, nodes: [] }, "recovery"];
  }
  const leases = eventsNamed(events, "placement.lease_gained");
  const onReturned = events.filter(({ node }) => leases.some((one) => one.node === node));
  return moved("rejoin", startsAfter({ ...aftermath, events: onReturned }, leases));
}

function restart({ run, note, events, untilUs }: Aftermath): Step {
  const { action, atUs } = note.record;
  const wasHung = action.kind === "hang_process" || action.kind === "suspend_process";
  if (!wasHung && action.kind !== "kill_process" && action.kind !== "exit_process") return undefined;
  const process = note.processLabel ?? action.target;
  const event =
    eventsNamed(events, "placement.copy_started").find(({ data }) => data.id === process) ??
    eventsNamed(events, "otp.child_restarted").find(({ data }) => String(data.previous) === note.pid);
  const isAgent = event ? event.name === "placement.copy_started" : note.placed.has(process);
  const pid = event ? String(event.data.pid) : null;
  const isRegistered = eventsNamed(events, "registry.registered").some(
    ({ data }) => String(data.pid) === pid,
  );
  const response = { kind: "restart", process, isAgent, wasHung, pid, isRegistered } as const;
  if (event !== undefined) return [{ ...response, atUs: event.atUs }];
  // A process that traps exits survives the signal.
  const isAlive = action.kind === "exit_process" && findProcess(run.world, note.pid ?? "") !== undefined;
  if (isAlive) return undefined;
  return Math.min(untilUs, run.world.nowUs) - atUs < RESTART_WITHIN_US[wasHung ? "hung" : "exited"]
    ? [{ ...response, atUs: null }, wasHung ? "detection" : "recovery"]
    : [{ kind: "no_restart", atUs: null }];
}

/** What the cluster has noticed of a fault whose effect is not certain, such as packet loss, or of its cure. */
function symptoms({ run, note, events, role }: Aftermath): readonly Response[] {
  if (run.world.actions.find(note.record.action.kind)?.retunes) return [];
  // A fault that names no node may show anywhere.
  const names: readonly string[] = (note.pid ?? note.record.action.target).match(/\bn\d+\b/g) ?? [];
  const near = events.filter(({ node }) => names.length === 0 || names.includes(nodeName(node)));
  const checks = eventsNamed(near, "health.changed").filter(
    ({ data }) => (data.status === "healthy") === (role === "cure"),
  );
  return [
    ...checks.slice(0, 1).map(
      ({ atUs, node, data }): Response => ({
        kind: "health_check",
        atUs,
        node,
        service: String(data.service),
        status: String(data.status),
      }),
    ),
    ...eventsNamed(near, "otp.child_restarted")
      .slice(0, 1)
      .map(
        ({ atUs, data }): Response => ({
          kind: "restart",
          atUs,
          process: String(data.id),
          pid: String(data.pid),
          isAgent: false,
          wasHung: false,
          isRegistered: false,
        }),
      ),
  ];
}

/** The events of a feature's steps also happen for other reasons, before the first step and after the last. */
function declaredSteps({ steps = {}, events }: Aftermath): readonly Response[] {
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
