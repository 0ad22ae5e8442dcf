/** The last seconds of a cluster: whom one node has heard and suspected, who has led, and where jobs stopped and started. */

import { type OutageWindow, readOutageWindow } from "#analysis/faults/fault.ts";
import { eventsWhere } from "#analysis/run/event-index.ts";
import type { Run } from "#analysis/run/run.ts";
import { nodeName } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import { clusterNodes } from "#beam/world/scenario.ts";
import { readServices } from "#foundation/checkers/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import type { ClusterServicesParameters } from "../scenarios/cluster-services.ts";
import type { ClusterAssigns } from "./cluster-assigns.ts";
import { createClusterView } from "./cluster-view.ts";
import { type Lease, leasesOf } from "./leases.ts";

/** From the last heartbeat that the observer got of a node, over its suspicion, to the next. */
export interface Silence {
  readonly node: string;
  readonly heardUs: number;
  readonly suspectedUs: number;
  /** Null while it lasts. */
  readonly untilUs: number | null;
}

export interface Lead {
  readonly node: string;
  readonly fromUs: number;
  readonly toUs: number;
}

/** A node starts jobs, or stops all of its jobs because its lease has ended. */
export interface JobChange {
  readonly node: string;
  readonly atUs: number;
  readonly kind: "started" | "lease_ended";
  readonly count: number;
}

export interface FailoverHistory extends OutageWindow {
  /** The node whose failure detector is shown: one that no fault has hit, if there is any. */
  readonly observer: string;
  /** The running node with the highest number takes the lead, without asking a majority. */
  readonly isBully: boolean;
  /** The page's setting `picture = heartbeats` leaves out the leaders and the jobs, and `picture = leases` only the leaders. */
  readonly showsLeaders: boolean;
  readonly showsJobs: boolean;
  /** With `picture = leases`, they take the place of the heartbeats. Otherwise null. */
  readonly leases: readonly Lease[] | null;
  readonly silences: readonly Silence[];
  readonly leads: readonly Lead[];
  readonly jobChanges: readonly JobChange[];
}

export interface FailoverAssigns {
  readonly cluster: ClusterAssigns;
  /** Null without a failure detector. */
  readonly history: FailoverHistory | null;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly failover: FailoverAssigns;
  }
}

const WINDOW_US = 6_000_000;
/** Jobs that start within this time of each other are drawn as one change. */
const TOGETHER_US = 700_000;

export function createFailoverView(): LiveView<"failover"> {
  const cluster = createClusterView();
  return {
    name: "failover",
    render(run, driving, params) {
      const hasDetector = run.world.scenario.parameters.some(({ name }) => name === "election");
      const history = hasDetector ? historyOf(run, params["picture"]) : null;
      return { cluster: cluster.render(run, driving, {}), history };
    },
  };
}

function isOfFailover({ name }: DomainEvent): boolean {
  return /^(detector|election|placement)\./.test(name);
}

function historyOf(run: Run, picture: unknown): FailoverHistory {
  const window = readOutageWindow(run, WINDOW_US);
  const nodes = clusterNodes(run.world);
  const running = nodes.filter(({ up, paused }) => up && !paused);
  const spared = running.find(({ name }) => !window.outages.some((outage) => outage.nodes.includes(name)));
  const observer = (spared ?? running[0] ?? nodes[0]) as Node;
  const events = eventsWhere(run.domain, isOfFailover, isOfFailover);
  const { election, leaseMs } = run.world.parameters as ClusterServicesParameters;
  const isBully = election === "bully";
  return {
    ...window,
    observer: observer.name,
    isBully,
    showsLeaders: picture !== "heartbeats" && picture !== "leases",
    // A bully election is about the leaders alone.
    showsJobs: picture !== "heartbeats" && !isBully,
    leases: picture === "leases" ? leasesOf(nodes, events, 1_000 * Number(leaseMs), window) : null,
    silences: silencesOf(events, observer, window),
    leads: nodes.flatMap((node) => leadsOf(events, node, window)),
    jobChanges: jobChangesOf(events, window),
  };
}

function silencesOf(
  events: readonly DomainEvent[],
  observer: Node,
  { fromUs }: OutageWindow,
): readonly Silence[] {
  const ended: Silence[] = [];
  const open = new Map<number, Pick<Silence, "heardUs" | "suspectedUs">>();
  // The log may have lost the start of a long suspicion.
  const startOf = (peer: number): Pick<Silence, "heardUs" | "suspectedUs"> =>
    open.get(peer) ?? { heardUs: fromUs, suspectedUs: fromUs };
  for (const { name, data, node, atUs } of events) {
    if (node !== observer.index) continue;
    if (name === "detector.suspected")
      open.set(data.peer, { heardUs: atUs - data.silenceUs, suspectedUs: atUs });
    if (name !== "detector.trusted") continue;
    if (atUs > fromUs) ended.push({ node: nodeName(data.peer), ...startOf(data.peer), untilUs: atUs });
    open.delete(data.peer);
  }
  const suspects = readServices(observer).detector?.peers.filter(({ isSuspected }) => isSuspected) ?? [];
  return [
    ...ended,
    ...suspects.map(({ node }) => ({ node: nodeName(node), ...startOf(node), untilUs: null })),
  ];
}

/** A lead ends with the node's next election event, or with its crash. */
function leadsOf(events: readonly DomainEvent[], node: Node, window: OutageWindow): readonly Lead[] {
  const own = events.filter((event) => event.node === node.index && event.name.startsWith("election."));
  const crashes = window.outages.filter(
    ({ effect, nodes }) => effect === "crash" && nodes.includes(node.name),
  );
  const now = readServices(node).election;
  return own.flatMap(({ name, data, atUs }, i): Lead | [] => {
    if (name !== "election.leader_elected") return [];
    const isLeading = now?.leader === node.index && now.term === data.term;
    const ends = [own[i + 1]?.atUs, crashes.find(({ fromUs }) => fromUs >= atUs)?.fromUs];
    const toUs = isLeading ? window.nowUs : Math.min(...ends.filter((us) => us !== undefined));
    return Number.isFinite(toUs) && toUs > window.fromUs ? { node: node.name, fromUs: atUs, toUs } : [];
  });
}

/** Only those since the first outage: the placement at the start is no failover. */
function jobChangesOf(
  events: readonly DomainEvent[],
  { outages, fromUs }: OutageWindow,
): readonly JobChange[] {
  const sinceUs = Math.max(fromUs, outages[0]?.fromUs ?? Number.POSITIVE_INFINITY);
  const changes: JobChange[] = [];
  for (const { name, data, atUs, node: index } of events) {
    if (atUs < sinceUs) continue;
    const node = nodeName(index);
    if (name === "placement.lease_lost")
      changes.push({ node, atUs, kind: "lease_ended", count: data.copies });
    if (name !== "placement.copy_started") continue;
    const near = changes.find(
      (one) => one.node === node && one.kind === "started" && atUs - one.atUs < TOGETHER_US,
    );
    if (near === undefined) changes.push({ node, atUs, kind: "started", count: 1 });
    else changes[changes.indexOf(near)] = { ...near, count: near.count + 1 };
  }
  return changes;
}
