/** The state at the moment an input took effect, recorded to describe its outcome later. */

import { formatTerm, type Process } from "#beam/kernel/index.ts";
import { consoleSessionOf } from "#beam/world/console.ts";
import { findProcess } from "#beam/world/find-process.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { findPressStart } from "#beam/world/press.ts";
import { processName } from "#beam/world/process-name.ts";
import { readTree, type TreeRow } from "#beam/world/read-tree.ts";
import type { World } from "#beam/world/world.ts";
import {
  committedOn,
  type OpenEntry,
  quorumIndex,
  readConfiguration,
  readLeader,
  readOpenEntries,
  readServer,
} from "#foundation/consensus/index.ts";
import { readPlacedNodes } from "#foundation/distributed-supervision/index.ts";
import { contextOf, type InputContext } from "../console/input-context.ts";

export interface KillNote {
  readonly node: number;
  /** Its registered name, and its path in the supervision tree. */
  readonly name: string | null;
  readonly path: string | null;
  /** Its child id and the pid of its supervisor. Absent if it has no id. */
  readonly child?: { readonly id: string; readonly supervisor: string };
  /** The first of the processes that are linked to it or monitor it. */
  readonly noticed: readonly { readonly pid: string; readonly label: string }[];
}

const NOTICED_MAX = 20;

export interface InputNote {
  /** Place in the journal, from 1. */
  readonly number: number;
  /** The number of the first input of the press that sent it. */
  readonly press: number;
  readonly record: InputRecord;
  readonly leaderNode: number | undefined;
  readonly term: number;
  /** The committed index known to a quorum, and the nodes that were behind it or down. */
  readonly committed: number;
  readonly behind: readonly number[];
  /** Entries that were not committed, and the last index of the longest log. */
  readonly open: readonly OpenEntry[];
  readonly lastIndex: number;
  /** For each child of the distributed supervisor, such as an agent, the node that it was placed on. */
  readonly placed: ReadonlyMap<string, number | null>;
  /** Label of the killed, suspended or resumed process, taken while it was still alive. */
  readonly processLabel: string | undefined;
  /** Its pid, which the target may name by a registered name instead. */
  readonly pid: string | undefined;
  readonly isLeaderProcess: boolean;
  /** Of a process that is killed. */
  readonly killed?: KillNote;
  /** In a session. */
  readonly context?: InputContext;
  /** Number of the first domain event after it. */
  readonly domainFrom: number;
}

/** An input that had no effect, because what it names was absent or already in that state. */
export interface SkippedInput extends InputRecord {
  /** Place among all inputs, from 1. */
  readonly number: number;
  readonly reason: string;
}

export function noteInput(world: World, record: InputRecord, number: number, domainFrom: number): InputNote {
  const leader = readLeader(world.nodes);
  const process = findProcess(world, record.action.target);
  const servers = world.nodes.map(readServer);
  const configuration = readConfiguration(world.nodes);
  const known = world.nodes.map(committedOn);
  const committed = configuration === undefined ? 0 : quorumIndex(configuration, (id) => known[id] ?? 0);
  return {
    number,
    press: findPressStart(world.inputs, number - 1) + 1,
    record,
    leaderNode: leader?.node,
    term: leader?.term ?? 0,
    committed,
    behind: world.nodes
      .map(({ index }) => index)
      .filter((index) => (servers[index]?.commitIndex ?? -1) < committed),
    open: readOpenEntries(world.nodes),
    lastIndex: Math.max(0, ...servers.map((server) => server?.lastIndex ?? 0)),
    placed: readPlacedNodes(world.nodes),
    processLabel: process === undefined ? undefined : labelOf(world, process),
    pid: process?.pid.toString(),
    isLeaderProcess: process !== undefined && process === leader?.process,
    ...(process !== undefined &&
      record.action.kind === "kill_process" && { killed: noteKill(world, process) }),
    ...(world.nodes.some(consoleSessionOf) && { context: contextOf(world.nodes, record.action) }),
    domainFrom,
  };
}

/** Whether the input is of the scenario's script, or was planned by the app. It is then never told as the user's. */
export function isScripted({ scenario, inputs }: World, { number }: Pick<InputNote, "number">): boolean {
  return number <= (scenario.script?.length ?? 0) || inputs[number - 1]?.action.scripted === true;
}

function noteKill(world: World, process: Process): KillNote {
  const pids = new Set(process.linkedPids());
  for (let watch = process.firstWatcher; watch !== undefined; watch = watch.nextWatcher)
    pids.add(watch.owner);
  const noticed = [...pids].slice(0, NOTICED_MAX).flatMap((pid) => {
    const other = world.nodes[pid.node]?.find(pid);
    return other === undefined ? [] : { pid: pid.toString(), label: other.name ?? other.label };
  });
  const row = rowOf(world, process);
  const id = row?.child?.id ?? "undefined";
  const child = id !== "undefined" && { child: { id: formatTerm(id), supervisor: String(process.parent) } };
  return { node: process.pid.node, name: process.name ?? null, path: row?.path ?? null, noticed, ...child };
}

function rowOf(world: World, process: Process): TreeRow | undefined {
  const node = world.nodes[process.pid.node];
  return node && readTree(node).rows.find((candidate) => candidate.process === process);
}

function labelOf(world: World, process: Process): string {
  return processName(process, rowOf(world, process)?.child?.id);
}
