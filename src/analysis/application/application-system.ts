/** An Elixir application on the platform, as its pages and its summary see it. */

import { SECOND_US } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { readStandingExits } from "#beam/world/application-exits.ts";
import type { StateField, StateReader } from "#beam/world/state-field.ts";
import type { World } from "#beam/world/world.ts";
import { isAboutOwnSystem, memberNodes } from "#mabeam/platform/index.ts";
import type { PictureNode } from "../cluster/picture-data.ts";
import { readOutageWindow } from "../faults/fault.ts";
import type { Incident } from "../incident/incident.ts";
import { readIncident } from "../incident/read-incident.ts";
import type { Run } from "../run/run.ts";
import { describeChanges, shortenName } from "./change-text.ts";
import { aimOffers, type KillTarget } from "./own-offers.ts";
import type { OwnSystem, PlainApplication } from "./own-system.ts";
import { listApplicationProcesses } from "./ownership.ts";
import { readStates } from "./read-states.ts";
import { findChanges, findOverUs, findToldChanges } from "./state-changes.ts";
import {
  type ApplicationStates,
  FIELD,
  isTroubled,
  type PictureCell,
  type PictureRow,
  type ProcessState,
  type StateChange,
  type TreeLine,
} from "./states.ts";

/** The picture marks the states that have not returned for this long after the incident. */
const MARKED_AFTER_US = 5 * SECOND_US;
const FAULTS_SPAN_US = 10 * SECOND_US;

/** The processes of each node's last sample, by their JSON. */
const sampled = new WeakMap<Node, ReadonlyMap<string, ProcessState>>();

/** A run keeps many samples, so a process that has not changed shares its record with the sample before. */
function shareUnchanged({ nodes }: World, states: ApplicationStates): ApplicationStates {
  return states.map((one, index) => {
    const node = nodes[index];
    if (one === null || node === undefined) return one;
    const entries = one.processes.map((process) => {
      const key = JSON.stringify(process);
      return [key, sampled.get(node)?.get(key) ?? process] as const;
    });
    sampled.set(node, new Map(entries));
    return { ...one, processes: entries.map(([, process]) => process) };
  });
}

/** A pool's worker comes first, then the last children, which usually do the work. */
function listKillTargets(run: Run, now: ApplicationStates): readonly KillTarget[] {
  const findProcess = (id: string, node: number): ProcessState | undefined =>
    now[node]?.processes.find((one) => one.id === id);
  const isRegistry = (id: string): boolean =>
    now.some((_, node) => findProcess(id, node)?.fields.some((one) => one.id === FIELD.names));
  const lines = listLines(run, now).filter(({ member }) => member === undefined);
  const workers = lines.filter(({ kind }) => kind === "worker");
  const pools = lines.filter(
    ({ id, kind }) => kind === "pool" && now.some((_, node) => findProcess(id, node)?.target),
  );
  const ordered = [
    ...pools,
    ...workers.filter(({ id }) => !isRegistry(id)).toReversed(),
    ...workers.filter(({ id }) => isRegistry(id)),
  ];
  return ordered.map(({ id, label, kind, note }) => {
    const name = shortenName(kind === "pool" ? note || label : label);
    const article = /^[aeiou]/i.test(name) ? "an " : "a ";
    return { name: (kind === "pool" ? article : "") + name, findOn: (node) => findProcess(id, node)?.target };
  });
}

/** The responses to a kill or a hang already tell what became of that process, and may tell what was restarted with it. */
function isToldAsResponse({ responses }: Incident, { kind, line }: StateChange): boolean {
  return responses.some((one) =>
    one.kind === "restart" || one.kind === "crash_loop"
      ? (kind === "restart" && line.kind === "pool") ||
        (/^(restart|status)$/.test(kind) && line.label === one.process)
      : one.kind === "dependants" && kind === "restart",
  );
}

/** `hasTunedQueues`: whether the application has live variables, and reports the requests that wait. */
export function createApplicationSystem(reader: StateReader, hasTunedQueues: boolean): OwnSystem {
  const readNow = ({ world }: Run) => ({ atUs: world.nowUs, states: readStates(world, reader) });
  return {
    aimOffers: (run, picture, offers) =>
      aimOffers(run, picture, offers, listKillTargets(run, readNow(run).states)),
    isSubject: isAboutOwnSystem,
    listProcesses: listApplicationProcesses,
    application: {
      sample: (world) => shareUnchanged(world, readStates(world, reader)),
      addStates(run, incident) {
        const changes = findToldChanges(run, incident, () => readNow(run));
        const told = changes.filter((one) => !isToldAsResponse(incident, one));
        const sentences = describeChanges(told, memberNodes(run.world.nodes).length);
        return changes.length === 0 ? incident : { ...incident, states: { changes, sentences } };
      },
      readPicture(run) {
        const [now, incident] = [readNow(run), readIncident(run)];
        const isOpen = incident && now.atUs < findOverUs(incident) + MARKED_AFTER_US;
        const rows = mergeTrees(run, now.states, isOpen ? findChanges(run, incident, now) : []);
        const exits = readStandingExits(run.world.nodes);
        if (rows.length === 0 && exits.length === 0) return undefined;
        const prefersQueues = hasTunedQueues && !hasTree(rows) && exits.length === 0;
        return { name: run.world.scenario.title, rows, prefersQueues, exits };
      },
    },
  };
}

const NO_PLATFORM = {
  metric: "accuracy",
  agents: [],
  cuts: [],
  leader: null,
  hasQuorum: true,
  votes: [],
} as const;

function readNode({ nodes, network }: World, { name, index, up, paused }: Node): PictureNode {
  const others = nodes.filter((other) => other.up && other.index !== index);
  return {
    name,
    title: null,
    isExtra: false,
    hung: [],
    unhealthy: [],
    orphans: 0,
    role: null,
    term: 0,
    timer: null,
    ballot: null,
    electedWith: null,
    status: !up ? "down" : paused ? "paused" : "up",
    isCutOff: others.length > 0 && others.every((other) => network.isBlocked(index, other.index)),
  };
}

export function readPlainApplication(run: Run, reader: StateReader): PlainApplication {
  const { world } = run;
  return {
    application: {
      name: world.scenario.title,
      rows: mergeTrees(run, readStates(world, reader), []),
      prefersQueues: false,
      exits: readStandingExits(world.nodes),
    },
    cluster: { ...NO_PLATFORM, nowUs: world.nowUs, nodes: world.nodes.map((node) => readNode(world, node)) },
    faults: readOutageWindow(run, FAULTS_SPAN_US, true),
  };
}

// Merges the application's trees on all nodes into one, with a cell for each process and node.

const CELL_FIELDS_MAX = 4;
/** A restart that no fault explains is marked for this long. */
const RESTART_SHOWN_US = 5 * SECOND_US;
/** A pool with no more names, on all nodes together, has a row for each. Of a larger one, this many in trouble have. */
const MEMBER_ROWS_MAX = 4;
/** The samples in which the members of a pool that is empty now are looked for. */
const RECENT_SAMPLES = 10;
const KIND_ORDER: readonly StateField["kind"][] = ["atom", "size", "number", "text"];

const listAll = (states: ApplicationStates | undefined): readonly ProcessState[] =>
  states?.flatMap((one) => one?.processes ?? []) ?? [];

/** The application's lines on any node. While it runs nowhere, they are those that it had last. */
function listLines({ samples }: Run, now: ApplicationStates): readonly TreeLine[] {
  const present = listAll(now);
  const all =
    present.length > 0
      ? present
      : listAll(samples.findLast(({ states }) => listAll(states).length > 0)?.states);
  const findNote = (id: string): string | undefined =>
    [now, ...samples.slice(-RECENT_SAMPLES).map(({ states }) => states)]
      .flatMap(listAll)
      .find((one) => one.id === id && one.note !== "")?.note;
  return [...Map.groupBy(all, ({ id }) => id).values()].flatMap((twins) => {
    // A stopped child has only its id, so a running one describes the line.
    const line = twins.find(({ pid }) => pid !== null) ?? twins[0];
    if (line === undefined) return [];
    const { id, parent, label, kind, note, member } = line;
    const known = kind === "pool" && note === "" && line.pid !== null ? findNote(id) : note;
    return { id, parent, label, kind, note: known ?? "", ...(member && { member }) };
  });
}

function orderFields(fields: readonly StateField[]): readonly StateField[] {
  const rank = ({ id, kind, value, name }: StateField): number =>
    id.startsWith("$") ? -1 : value === "nil" ? 9 : KIND_ORDER.indexOf(kind) + (name.includes(".") ? 4 : 0);
  // A state that is only `nil` says nothing, and neither does an empty map beside a table.
  const hasTable = fields.some(({ unit }) => unit === "row");
  return fields
    .filter(
      ({ name, value, unit }) =>
        name !== "" || (value !== "nil" && !(hasTable && unit === "key" && value === 0)),
    )
    .toSorted((a, b) => rank(a) - rank(b));
}

function readCell(
  process: ProcessState | undefined,
  changes: readonly StateChange[],
  nowUs: number,
): PictureCell | null {
  const isChanged = changes.length > 0;
  if (process === undefined)
    return isChanged ? { pid: null, status: "stopped", fields: [], isChanged, isRestarted: false } : null;
  const { pid, status, kind, fields, isSuccessor, startedUs } = process;
  const changed = changes.flatMap(({ field }) => fields.find(({ id }) => id === field) ?? []);
  const usual = kind === "pool" ? fields.filter(({ id }) => id === FIELD.members) : orderFields(fields);
  return {
    pid,
    status,
    isChanged,
    fields: (changed.length > 0 ? changed : usual).slice(0, CELL_FIELDS_MAX),
    isRestarted:
      changes.some((one) => one.kind === "restart") || (isSuccessor && nowUs - startedUs < RESTART_SHOWN_US),
  };
}

/** Settings have a row only once they have changed, and the members of a large pool only while they are in trouble. */
function chooseRows(rows: readonly PictureRow[]): readonly PictureRow[] {
  const members = rows.filter(({ member }) => member !== undefined);
  const isFew = members.length <= MEMBER_ROWS_MAX && members.every(({ member }) => member === "named");
  const shown = (isFew ? members : members.filter(isTroubled))
    .toSorted((a, b) => (a.label < b.label ? -1 : 1))
    .slice(0, MEMBER_ROWS_MAX);
  const isSetting = ({ kind, cells }: PictureRow): boolean =>
    kind === "store" && cells.every((cell) => !cell?.pid);
  return [...rows.filter((row) => !row.member && (!isSetting(row) || isTroubled(row))), ...shown];
}

function mergeTrees(
  run: Run,
  now: ApplicationStates,
  changes: readonly StateChange[],
): readonly PictureRow[] {
  const present = listLines(run, now);
  if (present.length === 0) return [];
  const lines = [
    ...new Map([...present, ...changes.map(({ line }) => line)].map((one) => [one.id, one])).values(),
  ];
  const byId = now.map((states) => new Map(states?.processes.map((one) => [one.id, one])));
  const changesOf = Map.groupBy(changes, ({ line }) => line.id);
  const below = Map.groupBy(lines, ({ parent }) => parent);
  const listBelow = (parent: string | null, depth: number): readonly PictureRow[] => {
    const rows = (below.get(parent) ?? []).map((line): PictureRow => {
      const cells = byId.map((processes, node) => {
        const own = changesOf.get(line.id)?.filter(({ nodes }) => nodes.some((one) => one.node === node));
        return readCell(processes.get(line.id), own ?? [], run.world.nowUs);
      });
      return { ...line, depth, cells };
    });
    return chooseRows(rows).flatMap((row) => [row, ...listBelow(row.id, depth + 1)]);
  };
  return listBelow(null, 0);
}

/** Whether the application is more than a single server. */
function hasTree(rows: readonly PictureRow[]): boolean {
  const parts = rows.filter(
    ({ kind, cells }) => kind === "worker" || (kind === "store" && cells.some((one) => one?.pid)),
  );
  return parts.length > 1 || rows.some(({ kind }) => kind === "pool");
}
