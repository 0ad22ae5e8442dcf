/** What each command of a script does to the cluster. A command answers `ok` or why it could not be carried out. */

import {
  type Durable,
  lastIndexOf,
  leaderOf,
  type MembershipChange,
  type RaftOptions,
  refusalOfChange,
  type Transition,
  truncateFrom,
} from "#foundation/consensus/index.ts";
import type { ScriptCluster } from "./script-cluster.ts";
import type { ScriptLine } from "./script-line.ts";

export type ScriptResult =
  | "ok"
  | "unknown_command"
  | "unknown_server"
  | "bad_argument"
  | "not_leader"
  | "no_room"
  | "change_refused"
  | "unsupported";

type Command = (cluster: ScriptCluster, line: ScriptLine) => ScriptResult;

/** Carries out one command. */
export function carryOut(cluster: ScriptCluster, line: ScriptLine): ScriptResult {
  const command = Object.hasOwn(COMMANDS, line.command) ? COMMANDS[line.command] : undefined;
  return command === undefined ? "unknown_command" : command(cluster, line);
}

const flag = ({ named }: ScriptLine, name: string): boolean => named.get(name)?.[0] === "true";
const numbers = (words: readonly string[] | undefined): readonly number[] => (words ?? []).map(Number);
const idsOf = (cluster: ScriptCluster, { positional }: ScriptLine): readonly number[] =>
  positional.length === 0 ? Array.from(cluster.servers.keys()) : numbers(positional);

/** Builds a command whose first argument is a server id. */
function about(
  act: (cluster: ScriptCluster, id: number, line: ScriptLine) => ScriptResult | undefined,
): Command {
  return (cluster, line) => {
    const id = Number(line.positional[0] ?? line.named.get("from")?.[0]);
    return cluster.servers.has(id) ? (act(cluster, id, line) ?? "ok") : "unknown_server";
  };
}

const doesNothing: Command = () => "ok";

const COMMANDS: Readonly<Record<string, Command>> = {
  "add-nodes": addNodes,
  campaign: about((cluster, id) => void cluster.give(id, { kind: "campaign" })),
  tick: about((cluster, id, { positional }) => void cluster.tick(id, Number(positional[1] ?? 1))),
  "tick-heartbeat": about((cluster, id) => void cluster.tick(id, 1)),
  "tick-election": about((cluster, id) => void cluster.tick(id, 3)),
  "set-election-timeout": about(setElectionTimeout),
  propose: about((cluster, id, { positional }) => propose(cluster, id, positional.slice(1).join(" "))),
  "propose-change": about(proposeChange),
  deliver,
  "process-ready": (cluster, line) => {
    for (const id of idsOf(cluster, line)) cluster.send(id);
    return "ok";
  },
  stabilize: (cluster, line) => {
    cluster.stabilize(idsOf(cluster, line));
    return "ok";
  },
  transfer: about((cluster, id, { named, positional }) => {
    cluster.give(id, { kind: "transfer", to: Number(named.get("to")?.[0] ?? positional[1]) });
    return undefined;
  }),
  "forget-leader": about((cluster, id) => void cluster.give(id, { kind: "forget_leader" })),
  "report-unreachable": about((cluster, id, { positional }) => {
    cluster.give(id, { kind: "unreachable", peer: Number(positional[1]) });
    return undefined;
  }),
  compact: about((cluster, id, { positional }) => {
    const index = Number(positional[1]);
    if (!(index <= (cluster.servers.get(id)?.state.appliedIndex ?? 0))) return "bad_argument";
    cluster.give(id, { kind: "snapshot", index, data: "" }, { keptEntries: 0 });
    return "ok";
  }),
  "send-snapshot": about(sendSnapshot),
  "read-index": about((cluster, id, { positional }) => {
    if (cluster.servers.get(id)?.state.role.kind !== "leader") return "not_leader";
    const request = { from: id, id: Number(positional[1] ?? 1), isLeased: positional[2] === "lease" };
    cluster.give(id, { kind: "read", requests: [request] });
    return "ok";
  }),
  crash: about((cluster, id) => {
    const server = cluster.servers.get(id);
    if (server !== undefined) Object.assign(server, { isUp: false, outbox: [] });
    return "ok";
  }),
  restart: about(restart),
  // Writes are durable and commits are applied immediately, so these commands are no-ops.
  "append-thread": doesNothing,
  "apply-thread": doesNothing,
  "log-level": doesNothing,
  "raft-log": doesNothing,
  "raft-state": doesNothing,
  status: doesNothing,
};

function addNodes(cluster: ScriptCluster, line: ScriptLine): ScriptResult {
  const { positional, named } = line;
  const count = Number(positional[0] ?? 1);
  if (!Number.isSafeInteger(count) || count < 1) return "bad_argument";
  if (flag(line, "disable-conf-change-validation")) return "unsupported";
  const inFlight = named.get("inflight")?.[0];
  const options: Partial<RaftOptions> = {
    preVote: flag(line, "prevote"),
    checkQuorum: flag(line, "checkquorum"),
    leaseReads: named.get("read-only")?.[0] === "lease-based",
    stepDownOnRemoval: flag(line, "step-down-on-removal"),
    ...(inFlight === undefined ? {} : { inFlightAppendsMax: Number(inFlight) }),
  };
  const voters = numbers(named.get("voters"));
  const learners = numbers(named.get("learners"));
  const index = Number(named.get("index")?.[0] ?? 0);
  for (let i = 0; i < count; i++) cluster.add({ voters, learners, index, options });
  return "ok";
}

function setElectionTimeout(
  cluster: ScriptCluster,
  id: number,
  { positional, named }: ScriptLine,
): ScriptResult {
  const ticks = Number(named.get("timeout")?.[0] ?? positional[1]);
  if (!Number.isSafeInteger(ticks) || ticks < 1) return "bad_argument";
  cluster.give(id, { kind: "set_timer", electionTimeoutUs: ticks * 100_000 });
  return "ok";
}

/** The server that has to be asked: the one named, or the leader it knows. */
function leaderFor(cluster: ScriptCluster, id: number): number | undefined {
  const state = cluster.servers.get(id)?.state;
  const leader = state === undefined ? null : leaderOf(state);
  return leader !== null && cluster.servers.get(leader)?.state.role.kind === "leader" ? leader : undefined;
}

function propose(cluster: ScriptCluster, id: number, command: string): ScriptResult {
  const leader = leaderFor(cluster, id);
  const state = leader === undefined ? undefined : cluster.servers.get(leader)?.state;
  if (leader === undefined || state === undefined) return "not_leader";
  const lastIndex = lastIndexOf(state.durable.log);
  const proposals = [{ session: "script", sequence: lastIndex + 1, command, issuedUs: 0 }];
  cluster.give(leader, { kind: "propose", proposals });
  const after = cluster.servers.get(leader)?.state.durable.log;
  return after !== undefined && lastIndexOf(after) > lastIndex ? "ok" : "no_room";
}

const BECOMES: Readonly<Record<string, MembershipChange["become"]>> = {
  v: "voter",
  l: "learner",
  r: "removed",
};
const TRANSITIONS: Readonly<Record<string, Transition>> = {
  auto: "auto",
  implicit: "joint",
  explicit: "held",
};

/**
 * Proposes a configuration change such as `v4 l5 r1`; empty input leaves a joint configuration. A change that cannot start
 * becomes an empty entry, as in the libraries that the scripts were recorded with, so that log indexes match.
 */
function proposeChange(cluster: ScriptCluster, id: number, { input, named }: ScriptLine): ScriptResult {
  const leader = leaderFor(cluster, id);
  const state = leader === undefined ? undefined : cluster.servers.get(leader)?.state;
  if (leader === undefined || state === undefined) return "not_leader";
  const words = input
    .join(" ")
    .split(/\s+/)
    .filter((word) => word !== "");
  const changes = words.flatMap((word): MembershipChange[] => {
    const become = BECOMES[word.charAt(0)];
    return become === undefined ? [] : [{ server: Number(word.slice(1)), become }];
  });
  if (changes.length !== words.length) return "bad_argument";
  if (refusalOfChange(state, changes) !== undefined) {
    propose(cluster, leader, "");
    return "change_refused";
  }
  const transition = TRANSITIONS[named.get("transition")?.[0] ?? "auto"];
  if (transition === undefined) return "bad_argument";
  cluster.give(leader, { kind: "reconfigure", changes, transition });
  return "ok";
}

function deliver(cluster: ScriptCluster, { positional, named }: ScriptLine): ScriptResult {
  const type = named.get("type")?.[0];
  const kinds = type === undefined ? undefined : (MESSAGE_TYPES[type] ?? [type]);
  const isMeant = ({ message }: { readonly message: { readonly kind: string } }): boolean =>
    kinds === undefined || kinds.includes(message.kind);
  for (const id of numbers(positional)) cluster.deliver(id, false, isMeant);
  for (const id of numbers(named.get("drop"))) cluster.deliver(id, true, isMeant);
  return "ok";
}

const MESSAGE_TYPES: Readonly<Record<string, readonly string[]>> = {
  MsgApp: ["append"],
  MsgAppResp: ["append_reply"],
  MsgHeartbeat: ["heartbeat"],
  MsgVote: ["request_vote"],
  MsgPreVote: ["pre_vote"],
  MsgSnap: ["snapshot"],
};

/** A snapshot of all that the sender has applied. */
function sendSnapshot(cluster: ScriptCluster, id: number, { positional }: ScriptLine): ScriptResult {
  const to = Number(positional[1]);
  const server = cluster.servers.get(id);
  if (server?.state.role.kind !== "leader") return "not_leader";
  cluster.give(id, { kind: "snapshot", index: server.state.appliedIndex, data: "" });
  const { durable } = server.state;
  if (durable.snapshot === null) return "bad_argument";
  const message = { from: id, term: durable.term, snapshot: durable.snapshot, sentUs: server.clockUs };
  cluster.network.push({ to, message: { kind: "snapshot", ...message } });
  return "ok";
}

/** `lose=2`: the disk has lost the last two entries. */
function restart(cluster: ScriptCluster, id: number, { named }: ScriptLine): ScriptResult {
  const server = cluster.servers.get(id);
  if (server === undefined) return "unknown_server";
  const { durable, commitIndex } = server.state;
  const lastIndex = lastIndexOf(durable.log);
  const kept = Math.max(durable.log.baseIndex, lastIndex - Number(named.get("lose")?.[0] ?? 0));
  const left: Durable = { ...durable, log: truncateFrom(durable.log, kept + 1) };
  cluster.restart(id, left, commitIndex, lastIndex);
  return "ok";
}
