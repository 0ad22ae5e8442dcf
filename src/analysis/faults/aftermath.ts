/** What supervisors, elections and the replicated log have done since an input, and their state now. */

import { listed, nodeName, pluralize } from "#beam/base/index.ts";
import { isTagged, Pid } from "#beam/kernel/index.ts";
import { eventsNamed } from "#beam/world/domain-log.ts";
import type { OutcomeTone } from "#beam/world/messages.ts";
import { clusterNodes } from "#beam/world/scenario.ts";
import type { World } from "#beam/world/world.ts";
import {
  consensusStateOf,
  entryAt,
  readConfiguration,
  readEntryTerm,
  readLeader,
  readQuorum,
  readQuorumStatus,
  readServer,
} from "#foundation/consensus/index.ts";
import { readElectionOn } from "#foundation/election/index.ts";
import { spanText, textOf } from "../narration/facts.ts";
import type { Run } from "../run/run.ts";
import type { Fault } from "./fault.ts";
import type { OutcomeText } from "./outcome.ts";
import { type ActionEvents, findFailover, findRestart } from "./repairs.ts";

interface Since extends ActionEvents {
  readonly run: Run;
}

type Sentences = readonly (string | false | undefined)[];

/** The time after which no reaction is awaited: a supervisor acts at once, and a vote takes a few message delays. */
const WITHIN_US = { restart: 100_000, vote: 500_000 } as const;

export function final(text: string, tone: OutcomeTone = "neutral"): OutcomeText {
  return { text, pending: false, tone };
}

export function waiting(text: string): OutcomeText {
  return { text, pending: true };
}

const join = (sentences: Sentences): string => sentences.filter(Boolean).join(" ");
const listNodes = (nodes: readonly number[]): string => listed(nodes.map(nodeName));
const timeTo = ({ note }: Since, { atUs }: { readonly atUs: number }): string =>
  spanText(atUs - note.record.atUs);
const isLate = ({ run, note }: Since, withinUs: number): boolean =>
  run.world.nowUs > note.record.atUs + withinUs;

/** What became of a process that was killed. */
export function describeRestart(since: Since): OutcomeText {
  const { run, note, events } = since;
  const name = note.processLabel ?? note.record.action.target;
  const restart = findRestart(since);
  if (restart?.name === "placement.copy_started")
    return final(
      `${name} exited, and the cluster started a new copy on ${nodeName(restart.node)} ${timeTo(since, restart)} later.`,
      "good",
    );
  if (restart !== undefined) {
    const { pid, restartsInWindow, intensity, period } = restart.data;
    const when = restart.atUs === note.record.atUs ? "immediately" : `${timeTo(since, restart)} later`;
    return final(
      `${name} was restarted by its supervisor ${when} as ${pid} (restart ${restartsInWindow} of ${intensity} allowed in ${period} s).`,
      "good",
    );
  }
  const exit = eventsNamed(events, "otp.child_terminated").find(({ data }) => String(data.pid) === note.pid);
  const isOfChild = ({
    data,
  }: {
    readonly data: { readonly supervisor: unknown; readonly id: unknown };
  }): boolean => String([data.supervisor, data.id]) === String([exit?.data.supervisor, exit?.data.id]);
  if (eventsNamed(events, "otp.restart_intensity_reached").some(isOfChild))
    return final(
      `Restart intensity exceeded: the supervisor of ${name} gave up and exited with reason shutdown.`,
      "bad",
    );
  const delayed = eventsNamed(events, "otp.restart_delayed").find(isOfChild);
  if (delayed)
    return waiting(
      `${name} has exited. Its supervisor waits ${spanText(delayed.data.delayUs)} before restarting it…`,
    );
  const supervisor = exit?.data.supervisor;
  const isStopping =
    supervisor instanceof Pid && run.world.nodes[supervisor.node]?.find(supervisor)?.isHandling;
  if (isStopping || !isLate(since, WITHIN_US.restart))
    return waiting(`${name} has exited, and has not been restarted yet…`);
  return final(
    exit
      ? `${name} exited with reason ${textOf(exit, "reason")}, and its supervisor has not restarted it.`
      : `${name} has exited, and no supervisor has restarted it.`,
    "warning",
  );
}

/** Who leads and can commit after a fault, and where the agents or jobs of its nodes run. */
export function describeCluster(since: Since, fault: Fault): OutcomeText {
  const { world } = since.run;
  const views = world.nodes.flatMap((node) => (node.paused ? undefined : readElectionOn(node)) ?? []);
  const leaders = views.filter(({ isLeader }) => isLeader).map(({ node }) => node);
  if (leaders.length > 1) return final(`${listNodes(leaders)} each consider themselves the leader.`, "bad");
  const [quorum, moves] = [readQuorumStatus(world), describeMoves(since, fault)];
  const running = clusterNodes(world).flatMap(({ up, paused, index }) => (up && !paused ? index : []));
  if (running.length === 0) return final("No node is running.", "bad");
  if (quorum?.state === "lost")
    return final(
      join(["No node reaches a majority: nothing can be committed until links or nodes come back.", moves]),
      "bad",
    );
  const isOfNodes = fault.pid === null && fault.effect !== "impair" && fault.effect !== "byzantine";
  if (quorum === undefined)
    return final(join([isOfNodes && describeSides(world, running), moves]), "warning");
  // Where an election service runs, its leader is the one that users see.
  const hasService = views.length > 0;
  const leader = hasService ? leaders[0] : (quorum.leader ?? undefined);
  if (leader === undefined)
    return waiting("No leader reaches a majority, and the nodes wait for their election timeouts…");
  const elected = eventsNamed(
    since.events,
    hasService ? "election.leader_elected" : "raft.leader_elected",
  ).at(-1);
  const members = readQuorum(world)?.members ?? [];
  const voters = readConfiguration(world.nodes)?.voters.length ?? 0;
  const restart = fault.effect === "kill" && findRestart(since);
  return final(
    join([
      elected
        ? `${nodeName(elected.node)} became the leader of term ${elected.data.term} after ${timeTo(since, elected)}.`
        : members.length < voters && fault.effect !== "flap"
          ? `${listNodes(members)} are still a majority (${members.length} of ${voters}) and can commit.`
          : `${nodeName(leader)} is still the leader.`,
      restart && `A supervisor restarted the process on ${nodeName(restart.node)}.`,
      moves,
    ]),
    restart ? "good" : "warning",
  );
}

/** Where nothing is decided together, each side goes on by itself. */
function describeSides({ network }: World, running: readonly number[]): string {
  const islands = network.islands((node) => running.includes(node));
  const sides = [...new Set(running.map((node) => islands[node]))].map((island) =>
    running.filter((node) => islands[node] === island),
  );
  if (sides.length > 1) return `The partitions run independently: ${sides.map(listNodes).join(" | ")}.`;
  return running.length > 1
    ? `${running.length} nodes run, and are connected.`
    : `${listNodes(running)} kept running.`;
}

function describeMoves(since: Since, { pid }: Fault): string | undefined {
  const { nodes } = since.run.world;
  const stopped = pid === null ? nodes.flatMap(({ up, paused, index }) => (up && !paused ? [] : index)) : [];
  const lost = eventsNamed(since.events, "placement.node_lost").map(({ data }) => data.member);
  const { stranded, starts } = findFailover(since, [...stopped, ...lost], Infinity);
  const moved = new Map(starts.map(({ data, node }) => [String(data.id), node]));
  const halted = stranded.filter((id) => !moved.has(id) && stopped.includes(since.note.placed.get(id) ?? -1));
  const name = (ids: readonly string[]): string =>
    ids.length === 1 ? String(ids[0]) : pluralize(ids.length, ids[0]?.startsWith("agent") ? "agent" : "job");
  const isFenced = [...moved.keys()].some((id) => {
    const old = nodes[since.note.placed.get(id) ?? -1];
    return old?.up === true && old.names.has(id);
  });
  return join([
    moved.size > 0 &&
      `${name([...moved.keys()])} restarted on ${listNodes([...new Set(moved.values())].sort((a, b) => a - b))}.`,
    isFenced && "The old copies still run, but are fenced.",
    halted.length > 0 && `${name(halted)} stopped running.`,
  ]);
}

/** After a cure of nodes or links: whether every running server has caught up, or which names were registered twice. */
export function describeRecovery(since: Since, ended: Fault | undefined): OutcomeText {
  const {
    run: { world },
    note,
    events,
  } = since;
  if (ended?.pid || ended?.effect === "impair" || ended?.effect === "byzantine") return final("");
  const configuration = readConfiguration(world.nodes);
  if (configuration === undefined) {
    const names = eventsNamed(events, "registry.name_lost").length;
    return names === 0
      ? final("")
      : final(
          `${pluralize(names, "name was", "names were")} registered twice: each newer registration was dropped.`,
          "warning",
        );
  }
  if (readQuorum(world) === undefined) return final("No node reaches a majority yet.", "bad");
  if (readLeader(world.nodes) === undefined)
    return waiting("A quorum is available, but no leader has been elected yet…");
  const members = new Set([configuration.voters, configuration.outgoing, configuration.learners].flat());
  const running = world.nodes.filter(({ up, paused, index }) => up && !paused && members.has(index));
  const behind = running.filter((node) => (readServer(node)?.commitIndex ?? -1) < note.committed);
  if (behind.length > 0)
    return waiting(`Catching up with the log: ${listNodes(behind.map(({ index }) => index))}…`);
  const commits = eventsNamed(events, "raft.committed").filter(({ data }) => data.index >= note.committed);
  const timesUs = note.behind.flatMap((node) => commits.find((one) => one.node === node)?.atUs ?? []);
  const agreement =
    timesUs.length === 0
      ? ": none had missed a committed entry"
      : ` again ${timeTo(since, { atUs: Math.max(...timesUs) })} later: every log holds entry ${note.committed}`;
  return final(
    join([`All ${running.length} nodes agree${agreement}.`, describeOverwritten(since)]),
    running.length === members.size ? "good" : "neutral",
  );
}

/** The entries that some servers held when the input took effect, and that a leader has overwritten. */
function describeOverwritten({ run: { world }, note }: Since): string | undefined {
  const leader = readLeader(world.nodes);
  const replaced = note.open.filter(({ index, term, nodes }) => {
    const servers = world.nodes.filter((node) => nodes.includes(node.index) && readServer(node));
    return servers.length > 0 && servers.every((node) => (readEntryTerm(node, index) ?? term) !== term);
  });
  const [widest] = replaced.sort((a, b) => b.nodes.length - a.nodes.length);
  if (leader === undefined || widest === undefined) return undefined;
  const [opening, all] = [`${nodeName(leader.node)} has overwritten`, clusterNodes(world).length];
  return replaced.length > 1 && 2 * widest.nodes.length <= all
    ? `${opening} ${replaced.length} entries that were never committed or acknowledged.`
    : `${opening} entry ${widest.index} of term ${widest.term}: it had reached ${widest.nodes.length} of ${all} servers but was never committed or acknowledged.`;
}

/** A server was told to stand for election, or the leader to hand over to it. */
export function describeCampaign(since: Since): OutcomeText {
  const { target } = since.note.record.action;
  const [elected] = eventsNamed(since.events, "raft.leader_elected");
  if (elected !== undefined) {
    const won = `${nodeName(elected.node)} was elected and leads in term ${elected.data.term}, ${timeTo(since, elected)} later.`;
    return final(
      join([won, describeOverwritten(since)]),
      nodeName(elected.node) === target ? "good" : "neutral",
    );
  }
  const leader = readLeader(since.run.world.nodes);
  if (leader === undefined || !isLate(since, WITHIN_US.vote))
    return waiting(`${target} asks the others for their votes…`);
  return nodeName(leader.node) === target
    ? final(`${target} is still the leader.`)
    : final(`${target} was not elected: the others still follow ${nodeName(leader.node)}.`, "warning");
}

/** How far a user's write to a log of plain writes has got. Undefined for another input, and until a server's log has it. */
export function describeWrite(since: Since): OutcomeText | undefined {
  const {
    run: { world },
    note,
    events,
  } = since;
  const { action } = note.record;
  const [entry] =
    action.kind === "propose"
      ? world.nodes.flatMap((node) => findWrite(node, note.lastIndex, String(action.value)) ?? [])
      : [];
  if (entry === undefined || action.kind !== "propose") return undefined;
  const holders = world.nodes.flatMap((node) =>
    readEntryTerm(node, entry.index) === entry.term ? node.index : [],
  );
  const commit = eventsNamed(events, "raft.committed").find(
    ({ node, data }) => data.index >= entry.index && holders.includes(node),
  );
  return commit
    ? final(
        `The write of ${action.value} was committed ${timeTo(since, commit)} later, as entry ${entry.index}.`,
        "good",
      )
    : waiting(
        `The write of ${action.value} is entry ${entry.index} on ${listNodes(holders)} (${holders.length} of ${world.nodes.length}), and not committed yet…`,
      );
}

function findWrite(node: World["nodes"][number], afterIndex: number, value: string) {
  const server = readServer(node);
  const log = server && consensusStateOf(server.process)?.raft.durable.log;
  for (let index = afterIndex + 1; log !== undefined; index++) {
    const entry = entryAt(log, index);
    if (entry === undefined) return undefined;
    if (entry.kind === "command" && isTagged(entry.command, "write") && String(entry.command[1]) === value)
      return entry;
  }
  return undefined;
}
