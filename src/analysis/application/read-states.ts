/** Reads the processes of a user's application on every node, without the platform's. */

import { formatTerm, type Node, type Process, type TableContents } from "#beam/kernel/index.ts";
import { callbackStateOf } from "#beam/otp/index.ts";
import { hasRegistryKey, processName } from "#beam/world/process-name.ts";
import { readTree, type Tree, type TreeRow } from "#beam/world/read-tree.ts";
import type { StateField, StateReader } from "#beam/world/state-field.ts";
import type { World } from "#beam/world/world.ts";
import { Family } from "./family.ts";
import { isOfApplication, runsApplication } from "./ownership.ts";
import {
  backlogOf,
  createContentsReader,
  isDynamicSupervisor,
  type ProcessContents,
} from "./process-contents.ts";
import { type ApplicationStates, FIELD, type ProcessState, type TreeLine } from "./states.ts";

/** This many like children of a supervisor are a pool. */
const POOL_MIN = 5;
/** The members of a pool whose states are read. The others are only counted. */
const MEMBERS_MAX = 50;
/** A table with no more rows is read as settings, by its atom keys. */
const TABLE_ROWS_MAX = 8;

interface Source {
  readonly node: Node;
  readonly nowUs: number;
  readonly reader: StateReader;
  readonly family: Family;
  readonly readContents: (process: Process) => ProcessContents;
}

const NO_PROCESS = { pid: null, target: null, status: "running", startedUs: 0, isSuccessor: false } as const;

export function readStates({ nodes, nowUs }: World, reader: StateReader): ApplicationStates {
  return nodes.map((node) => {
    if (!node.up || !runsApplication(node)) return null;
    const tree = readTree(node);
    const readContents = createContentsReader(node, TABLE_ROWS_MAX);
    const source = { node, nowUs, reader, family: new Family(tree), readContents };
    const roots = tree.rows.filter(
      ({ depth, process }) => depth === 1 && process && isOfApplication(node, process),
    );
    const processes = [...readSiblings(source, roots, null), ...readOutsideTree(source, tree)];
    const stores = [...reader.readStores(node)].map(([label, fields]) => describeStore(label, fields));
    return {
      incarnation: node.incarnation,
      processes: processes.length > 0 ? [...processes, ...stores] : [],
    };
  });
}

const labelRow = ({ process, child, label }: TreeRow): string =>
  process === undefined ? label : processName(process, child?.id);

/** `Chat.Room "lobby"` and `worker_3` without what tells them from their siblings. */
function nameKind(row: TreeRow): string {
  const [word = ""] = labelRow(row)
    .replace(/^[{:]+/, "")
    .split(/[ ,]/);
  return word.startsWith("#") ? "process" : word.replace(/[_.]?\d+$/, "") || "process";
}

function countField(id: string, value: number, unit: string): StateField {
  return { id, name: "", kind: "size", value, unit };
}

function describeStore(label: string, fields: readonly StateField[]): ProcessState {
  return { ...NO_PROCESS, id: label, parent: null, label, kind: "store", note: "", fields };
}

function readSiblings(source: Source, rows: readonly TreeRow[], parent: string | null): ProcessState[] {
  const kinds = Map.groupBy(rows, nameKind);
  const seen = new Map<string, number>();
  return rows.flatMap((row) => {
    const kind = nameKind(row);
    const like = kinds.get(kind) ?? [];
    if (like.length >= POOL_MIN) {
      const line = { id: `${parent}/${kind}`, parent, label: kind, kind: "pool", note: "" } as const;
      return row === like[0] ? readPool(source, { ...NO_PROCESS, ...line, fields: [] }, like) : [];
    }
    const name = parent === null ? labelRow(row) : `${parent}/${row.label}`;
    const count = seen.get(name) ?? 0;
    seen.set(name, count + 1);
    return readBranch(source, row, { id: count === 0 ? name : `${name} ${count}`, parent });
  });
}

function readBranch(
  source: Source,
  row: TreeRow,
  place: Pick<TreeLine, "id" | "parent" | "member">,
): ProcessState[] {
  const own = { ...place, ...readProcess(source, row), label: labelRow(row), note: "" };
  const isRegistry = own.fields.some(({ id }) => id === FIELD.names);
  if (row.kind === "worker" || isRegistry) return [{ ...own, kind: "worker" }];
  const children = source.family.childrenOf(row);
  if (isDynamicSupervisor(row)) {
    const note = children[0] ? nameKind(children[0]) : "";
    return readPool(source, { ...own, kind: "pool", note }, children);
  }
  const note = row.supervisor?.strategy ?? "";
  return [{ ...own, kind: "supervisor", note }, ...readSiblings(source, children, place.id)];
}

function readPool(source: Source, pool: ProcessState, members: readonly TreeRow[]): ProcessState[] {
  const living = members.filter(({ process }) => process !== undefined);
  const read = living.slice(0, MEMBERS_MAX);
  const [first = [], ...others] = read.map((row) => readProcess(source, row).fields);
  const agreed = first.filter(({ id, value }) =>
    others.every((fields) => fields.some((one) => one.id === id && one.value === value)),
  );
  // A task may have ended by the time that a button is pressed.
  const server = read.find(({ process }) => process && callbackStateOf(process));
  const restartedUs = living.reduce(
    (latest, { child, process }) => Math.max(latest, child?.restarts ? (process?.spawnedAtUs ?? 0) : 0),
    0,
  );
  const byLabel = Map.groupBy(read.filter(hasOwnName), labelRow);
  return [
    {
      ...pool,
      target: server ? readProcess(source, server).target : null,
      startedUs: Math.max(pool.startedUs, restartedUs),
      isSuccessor: pool.isSuccessor || restartedUs > 0,
      fields: [countField(FIELD.members, living.length, "process"), ...agreed],
    },
    ...[...byLabel].flatMap(([label, [row, twin]]) => {
      const member = /\d\}?$/.test(label) ? "numbered" : "named";
      return row && !twin
        ? readBranch(source, row, { id: `${pool.id}/${label}`, parent: pool.id, member })
        : [];
    }),
  ];
}

function hasOwnName(row: TreeRow): boolean {
  const { process } = row;
  const label = labelRow(row);
  if (process === undefined || label.startsWith("#")) return false;
  return process.name !== undefined || hasRegistryKey(process) || label !== nameKind(row);
}

function readProcess(
  source: Source,
  { process, child }: Pick<TreeRow, "process" | "child">,
): Omit<ProcessState, keyof TreeLine> {
  if (process === undefined)
    return { ...NO_PROCESS, status: child?.pid === "restarting" ? "restarting" : "stopped", fields: [] };
  const { names, tables, server } = source.readContents(process);
  const backlog = backlogOf(process, source.nowUs);
  const state = server ? source.reader.readFields(server.state) : [];
  // The state of a table's owner is often nothing, or the table's name.
  const isIdle = ({ kind, name }: StateField): boolean => tables.length > 0 && kind === "atom" && name === "";
  const pid = process.pid.toString();
  return {
    pid,
    target: process.name === undefined ? pid : `${source.node.name}:${formatTerm(process.name, Infinity)}`,
    status: process.suspensions > 0 ? "suspended" : "running",
    startedUs: process.spawnedAtUs,
    isSuccessor: Boolean(child?.restarts),
    fields: [
      ...(backlog > 0 ? [{ ...countField(FIELD.mailbox, backlog, "message"), name: "mailbox" }] : []),
      ...(names === undefined ? [] : [countField(FIELD.names, names, "name")]),
      ...tables.flatMap((table) => readTable(source, table, tables.length > 1)),
      ...state.filter((field) => !isIdle(field) || (state.length === 1 && !isTableName(field, tables))),
    ],
  };
}

const isTableName = ({ value }: StateField, tables: readonly TableContents[]): boolean =>
  /^(nil|:ok)$/.test(String(value)) ||
  tables.some(({ name }) => String(value).replace(/^:/, "") === formatTerm(name));

function readTable({ reader }: Source, { name, size, rows }: TableContents, isNamed: boolean): StateField[] {
  const id = `table ${formatTerm(name)}`;
  const settings = (size > TABLE_ROWS_MAX ? [] : rows).flatMap((row) =>
    Array.isArray(row) && row.length === 2 && typeof row[0] === "string"
      ? [reader.readFields(row[1], row[0])]
      : [],
  );
  const count = { ...countField(id, size, "row"), name: isNamed ? formatTerm(name) : "" };
  const fields = settings.flat().map((field) => ({ ...field, id: `${id}/${field.id}` }));
  return size > 0 && settings.length === size ? [...fields, count] : [count, ...fields];
}

/** Named processes without a supervisor, and the tables that an application's `start/2` has made. */
function readOutsideTree(source: Source, tree: Tree): ProcessState[] {
  const { node, readContents } = source;
  return node.slots.flatMap((process): ProcessState[] => {
    if (process === undefined || tree.slots[process.pid.slot] === true) return [];
    if (process.name !== undefined && isOfApplication(node, process)) {
      const label = processName(process);
      const line = { id: label, parent: null, label, kind: "worker", note: "no supervisor" } as const;
      return [{ ...line, ...readProcess(source, { process, child: undefined }) }];
    }
    if (process.entry.module !== "elixir" || process.name !== undefined) return [];
    return readContents(process).tables.map((table) => ({
      ...describeStore(`ETS ${formatTerm(table.name)}`, readTable(source, table, false)),
      pid: process.pid.toString(),
    }));
  });
}
