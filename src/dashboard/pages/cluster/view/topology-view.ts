/** Stage: nodes with their processes, links, islands, and the messages between them. */

import type { Run } from "#analysis/run/run.ts";
import { labelNode } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { eventsNamed } from "#beam/world/domain-log.ts";
import type { Flight } from "#beam/world/flights.ts";
import { readServer, type ServerReading } from "#foundation/consensus/index.ts";
import type { ElectionView } from "#foundation/election/index.ts";
import {
  FLIGHT_CLASS,
  FLIGHT_STRIDE,
  type StageAssigns,
  type StageLink,
  type StageNode,
  type StageProcess,
} from "#worker/assigns/views.ts";
import type { LiveView } from "#worker/live-view.ts";
import { mailboxTotalOf, processFacts, statusOf } from "#worker/views/process-facts.ts";

/** A message that has arrived stays visible as a trail for this much wall time. */
const TRAIL_WALL_US = 220_000;
const FLIGHTS_MAX = 600;
const PROCESSES_MAX = 40;
/** Lost messages are rarer and matter more, so their crosses stay this many times longer than a trail. */
const LOST_TRAILS = 4;

export function createTopologyView(): LiveView<"stage"> {
  // Stays true once set, so that a restart of the consensus process does not hide consensus.
  let hasConsensus = false;
  const oldLeaderOf = createOldLeaderReader();
  const flightsOf = createFlightsReader();
  return {
    name: "stage",
    isSmooth: true,
    render(run, driving) {
      hasConsensus ||= run.world.nodes.some((node) => readServer(node) !== undefined);
      const trailUs = Math.round(TRAIL_WALL_US * Math.min(driving.speed, 20));
      return {
        ...readNetwork(run, oldLeaderOf(run)),
        hasConsensus,
        flights: flightsOf(run, trailUs),
        trailUs,
      };
    },
  };
}

/** It reads each event once, since this view is rendered for every frame. */
function createOldLeaderReader(): (run: Run) => number | undefined {
  let read = Number.POSITIVE_INFINITY;
  let winners: readonly number[] = [];
  return ({ domain, world }) => {
    const [known, events] = read <= domain.count ? [winners, domain.since(read)] : [[], domain.withArchive()];
    winners = [...known, ...eventsNamed(events, "raft.leader_elected").map(({ node }) => node)].slice(-2);
    read = domain.count;
    const [old, latest = old] = winners;
    return old === latest || world.scenario.election !== undefined ? undefined : old;
  };
}

/** A new typed array always counts as a change, so the same moment must give the same one. */
function createFlightsReader(): (run: Run, trailUs: number) => Float64Array {
  let last: { readonly key: string; readonly flights: Float64Array } | undefined;
  return (run, trailUs) => {
    const key = [run.world.steps, run.world.nowUs, trailUs].join();
    if (last?.key !== key) last = { key, flights: packFlights(shownFlights(run, trailUs)) };
    return last.flights;
  };
}

function readNetwork(
  run: Run,
  oldLeader: number | undefined,
): Pick<StageAssigns, "order" | "nodes" | "links" | "nowUs"> {
  const { nodes, network, nowUs, scenario } = run.world;
  const islands = network.islands((index) => nodes[index]?.up === true && index !== scenario.outsideNode);
  const stageNodes: Record<string, StageNode> = {};
  const links: Record<string, StageLink> = {};
  for (const node of nodes) {
    const drawn = nodeOf(run, node, islands[node.index] ?? node.index);
    stageNodes[node.name] = node.index === oldLeader ? { ...drawn, isOldLeader: true } : drawn;
    for (const other of nodes) if (other.index > node.index) addLink(links, run, node, other);
  }
  return {
    order: nodes.map((node) => node.name),
    nodes: stageNodes,
    links,
    nowUs,
  };
}

function shownFlights({ world }: Run, trailUs: number): Flight[] {
  const sinceUs = world.nowUs - trailUs;
  return world.flights
    .since(world.nowUs - LOST_TRAILS * trailUs)
    .filter((flight) => flight.lost || flight.arriveUs >= sinceUs);
}

/** A platform node has more processes than its circle can hold, and its agents must be among those drawn. */
function drawnProcesses({ world }: Run, node: Node): ReturnType<typeof processFacts> {
  if (world.scenario.features === undefined) return processFacts(node, PROCESSES_MAX);
  return processFacts(node)
    .sort((a, b) => Number(b.kind === "agent") - Number(a.kind === "agent"))
    .slice(0, PROCESSES_MAX);
}

function nodeOf(run: Run, node: Node, island: number): StageNode {
  const server = readServer(node);
  const { election } = run.world.scenario;
  const elected = election?.(node);
  const facts = node.up ? drawnProcesses(run, node) : [];
  return {
    id: node.name,
    label: labelNode(node.index, run.world.scenario.outsideNode),
    status: !node.up ? "down" : node.paused ? "paused" : "up",
    role: (election === undefined ? server?.role : elected && roleIn(elected)) ?? "unknown",
    term: (elected ?? server)?.term ?? 0,
    leadsLog: server?.role === "leader",
    commitIndex: server?.commitIndex ?? 0,
    logLength: server?.lastIndex ?? 0,
    electionShare: election === undefined ? electionShare(node, server) : null,
    processes: facts.map(stageProcess),
    processCount: node.processCount,
    mailboxTotal: mailboxTotalOf(node),
    island,
    ...(node.index === run.world.scenario.outsideNode && { isOutside: true }),
  };
}

function roleIn({ isLeader, phase }: ElectionView): StageNode["role"] {
  if (isLeader) return "leader";
  return STANDS.includes(phase) ? "candidate" : "follower";
}

/** The phases in which a node is campaigning, in both election protocols. */
const STANDS = ["asking", "pre_candidate", "candidate"];

function stageProcess({
  process,
  label,
  kind,
  restarts,
  supervisor,
}: ReturnType<typeof processFacts>[number]): StageProcess {
  return {
    pid: process.pid.toString(),
    label,
    kind,
    status: statusOf(process),
    mailbox: process.mailboxLength,
    restarts,
    supervisor: supervisor?.pid.toString() ?? null,
  };
}

/** The elapsed share of the election timeout, in steps of 1/24, so that only visible changes cause an update. */
function electionShare(node: Node, server: ServerReading | undefined): number | null {
  if (server?.electionDeadlineUs === undefined) return null;
  const leftUs = server.electionDeadlineUs - node.nowUs;
  const share = 1 - Math.min(Math.max(leftUs / ELECTION_SPAN_US, 0), 1);
  return Math.round(share * 24) / 24;
}

/** The longest election timeout of the default configuration. */
const ELECTION_SPAN_US = 800_000;

function addLink(links: Record<string, StageLink>, run: Run, node: Node, other: Node): void {
  const { network } = run.world;
  const id = `${node.name}-${other.name}`;
  links[id] = {
    id,
    from: node.name,
    to: other.name,
    cut: network.isCut(node.index, other.index),
    latencyMs: Math.round(network.meanLatencyUs(node.index, other.index) / 100) / 10,
    lossPercent: network.link(node.index, other.index).model.lossPpm / 10_000,
  };
}

function packFlights(flights: readonly Flight[]): Float64Array {
  const shown = flights.slice(-FLIGHTS_MAX);
  const packed = new Float64Array(shown.length * FLIGHT_STRIDE);
  for (const [i, flight] of shown.entries()) {
    packed.set(
      [
        flight.id,
        flight.from,
        flight.to,
        flight.sentUs,
        flight.arriveUs,
        classOf(flight),
        flight.lost ? 1 : 0,
      ],
      i * FLIGHT_STRIDE,
    );
  }
  return packed;
}

/** The class of a message by its tag: what the consensus servers and agents call it. */
function classOf(flight: Flight): number {
  if (flight.signal.kind !== 0) return FLIGHT_CLASS.control;
  const body = flight.signal.body;
  if (!Array.isArray(body)) return FLIGHT_CLASS.work;
  const inner = body[0] === "$gen_cast" && Array.isArray(body[1]) ? body[1] : body;
  if (inner[0] !== "raft") return inner[0] === "$gen_reply" ? FLIGHT_CLASS.reply : FLIGHT_CLASS.work;
  const message = inner[1] as { readonly kind?: unknown } | readonly unknown[] | undefined;
  const kind = Array.isArray(message)
    ? message[0]
    : (message as { readonly kind?: unknown } | undefined)?.kind;
  return RAFT_CLASSES[String(kind)] ?? FLIGHT_CLASS.control;
}

const RAFT_CLASSES: Readonly<Record<string, number>> = {
  heartbeat: FLIGHT_CLASS.heartbeat,
  append: FLIGHT_CLASS.append,
  append_reply: FLIGHT_CLASS.reply,
  pre_vote: FLIGHT_CLASS.vote,
  request_vote: FLIGHT_CLASS.vote,
  vote_reply: FLIGHT_CLASS.vote,
};
