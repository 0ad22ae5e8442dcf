/** Reads the cluster picture from a platform run. It walks over every process, so views call it at most ten times a second. */

import type { Node } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { Flight } from "#beam/world/flights.ts";
import type { World } from "#beam/world/world.ts";
import {
  type RaftMessage,
  readQuorumStatus,
  readRaft,
  readServer,
  type ServerReading,
} from "#foundation/consensus/index.ts";
import {
  type AgentReading,
  extraNodeIndex,
  isAboutOwnSystem,
  readAgents,
  readCensus,
  readMetric,
  readStatus,
} from "#mabeam/platform/index.ts";
import { readBehaviour } from "#mabeam/protocols/index.ts";
import { listMarksOn } from "../faults/fault.ts";
import { eventsOfNames } from "../run/event-index.ts";
import type { Run } from "../run/run.ts";
import type { ClusterPictureData, PictureAgent, PictureNode, PictureVote } from "./picture-data.ts";

/** How long an election, a move or a restart stays marked. */
const RECENT_US = 15_000_000;
/** How long a lost message stays marked. A checkpoint keeps its flights for at least as long. */
const LOSS_SHOWN_US = 500_000;

type Start = DomainEvent<"placement.copy_started">;

/** A caller that has read the status and the agents of this moment passes them on. */
export function readClusterPicture(
  { world, domain, faults }: Pick<Run, "world" | "domain" | "faults">,
  status = readStatus(world),
  agents = readAgents(world.nodes),
): ClusterPictureData {
  const { leader = null, state = "lost" } = readQuorumStatus(world) ?? {};
  const elections = eventsOfNames(domain, "raft.leader_elected");
  const election = elections.length > 1 ? elections.at(-1) : undefined;
  const isNew = election?.node === leader && world.nowUs - (election?.atUs ?? 0) < RECENT_US;
  const hung = world.nodes.map(hungOn);
  const all = world.nodes.map((node): PictureNode => {
    const isReporting = status.word !== "Starting" && status.nodes[node.index] === "up";
    const services = status.services.filter((row) => isReporting && row.node === node.name);
    const residents = agents.flatMap(({ agent, node: home }) => (home === node.index ? agent : []));
    const marks = listMarksOn(faults, node.name, residents);
    return {
      name: node.name,
      ...(marks.length > 0 && { marks }),
      ...titleOf(world, node),
      status: !node.up ? "down" : node.paused ? "paused" : "up",
      ...electionOn(world, node),
      isCutOff: status.nodes[node.index] === "cut_off",
      electedWith: isNew && election?.node === node.index ? election.data.votes : null,
      hung: (hung[node.index] ?? []).filter((name) => !agents.some(({ agent }) => agent === name)),
      unhealthy: services.filter(({ status }) => status === "unhealthy").map(({ name }) => name),
      orphans: readCensus([node]).orphans.length,
    };
  });
  const nodes = all.slice(0, world.scenario.outsideNode);
  const outside = all[nodes.length];
  const cutFrom = nodes.flatMap((_, node) =>
    outside && world.network.isCut(node, nodes.length) ? node : [],
  );
  const starts = eventsOfNames(domain, "placement.copy_started");
  const flights = world.flights.since(world.nowUs - LOSS_SHOWN_US);
  const losses = lossesAmong(flights, world);
  return {
    nowUs: world.nowUs,
    metric: readMetric(world.nodes),
    nodes,
    ...(outside && { outside: { ...outside, cutFrom } }),
    agents: agents.map((agent) => agentOf(world, agent, nodes, { starts, hung })),
    cuts: nodes.flatMap((_, a) =>
      nodes.flatMap((__, b) => (a < b && world.network.isCut(a, b) ? [[a, b] as const] : [])),
    ),
    leader,
    hasQuorum: state !== "lost",
    votes: votesAmong(flights.filter(({ arriveUs }) => arriveUs >= world.nowUs)),
    ...(losses.length > 0 && { losses }),
  };
}

function titleOf({ scenario, parameters }: World, node: Node): Pick<PictureNode, "title" | "isExtra"> {
  const features = scenario.features ?? [];
  const owner = features.find(({ id }) => extraNodeIndex(node, id) === node.index);
  if (owner !== undefined) return { title: owner.extraNodeTitle ?? owner.title, isExtra: true };
  const [title = null] = features.flatMap(({ nodeTitle }) => nodeTitle?.(parameters, node.index) ?? []);
  return { title, isExtra: false };
}

function hungOn(node: Node): readonly string[] {
  if (!node.up) return [];
  return node.slots.flatMap((one) =>
    one !== undefined && one.suspensions > 0 ? (one.name ?? one.label) : [],
  );
}

function electionOn(world: World, node: Node): Pick<PictureNode, "role" | "term" | "timer" | "ballot"> {
  const server = readServer(node);
  if (server === undefined) return { role: null, term: 0, timer: null, ballot: null };
  const { role, term, electionDeadlineUs, electionTimeoutUs: timeoutUs, configuration } = server;
  const leftUs = (electionDeadlineUs ?? Number.POSITIVE_INFINITY) - node.localUs(world.nowUs - node.nowUs);
  const canStand =
    !node.paused && server.process.suspensions === 0 && configuration.voters.includes(node.index);
  const isRunningDown = canStand && Number.isFinite(leftUs) && !hearsLeader(world, server);
  const raft = role === "candidate" ? readRaft(server.process) : undefined;
  return {
    role,
    term,
    timer: isRunningDown ? { leftUs: Math.max(0, leftUs), timeoutUs } : null,
    ballot:
      raft === undefined
        ? null
        : {
            granted: raft.ballots.filter(({ granted }) => granted).length,
            needed: Math.floor(configuration.voters.length / 2) + 1,
            isPreVote: raft.role === "pre_candidate",
          },
  };
}

function hearsLeader({ nodes, network }: World, { node, leader = -1 }: ServerReading): boolean {
  const from = nodes[leader];
  const server = from && !from.paused ? readServer(from) : undefined;
  return server?.role === "leader" && server.process.suspensions === 0 && !network.isCutOneWay(leader, node);
}

function agentOf(
  world: World,
  { agent, status, node, home, pid, accuracy, staleCopies }: AgentReading,
  nodes: readonly PictureNode[],
  { starts, hung }: { readonly starts: readonly Start[]; readonly hung: readonly (readonly string[])[] },
): PictureAgent {
  // A node that replays the log may briefly start a copy of an old epoch.
  const own = starts.filter(({ data }) => data.id === agent).sort((a, b) => a.data.epoch - b.data.epoch);
  const [before, last] = [own.at(-2), own.at(-1)];
  const isRecent = last?.node === node && world.nowUs - last.atUs < RECENT_US;
  const previous = isRecent ? before?.node : undefined;
  const isAway = node !== home && (nodes[home]?.status !== "up" || nodes[home].isCutOff);
  const from = previous !== undefined && previous !== node ? previous : isAway ? home : null;
  const behaviour = readBehaviour(world.nodes, agent);
  return {
    name: agent,
    status,
    node,
    home,
    score: accuracy === null || isAboutOwnSystem(world.nodes) ? null : Math.round(100 * accuracy) / 100,
    movedFrom: from,
    staleCopies,
    isHung: hung[node]?.includes(agent) === true,
    isRestarted: pid !== null && previous === node,
    byzantine: behaviour === "correct" ? null : behaviour,
  };
}

/** A cut link and a crashed node lose every message, and the picture already shows both. */
function lossesAmong(
  flights: readonly Flight[],
  { nodes, network }: World,
): readonly (readonly [number, number])[] {
  const links = flights
    .filter(({ lost, from, to }) => lost && nodes[from]?.up && nodes[to]?.up && !network.isCut(from, to))
    .map(({ from, to }) => [Math.min(from, to), Math.max(from, to)] as const);
  return [...new Map(links.map((link) => [link.join(), link])).values()];
}

function votesAmong(flights: readonly Flight[]): readonly PictureVote[] {
  return flights.flatMap(({ id, from, to, sentUs, arriveUs, lost, signal }) => {
    const body = signal.kind === 0 && !lost && Array.isArray(signal.body) ? signal.body : [];
    const [tag, content] = body[0] === "$gen_cast" && Array.isArray(body[1]) ? body[1] : body;
    if (tag !== "raft") return [];
    const message = content as RaftMessage;
    const isRequest = message.kind === "pre_vote" || message.kind === "request_vote";
    if (!isRequest && !(message.kind === "vote_reply" && message.granted)) return [];
    return { id, kind: isRequest ? "request" : "granted", from, to, sentUs, arrivesUs: arriveUs } as const;
  });
}
