/** What a process of an Elixir program holds and waits for. The Playground's tree and the Overview's both show it. */

import { SECOND_US } from "#beam/base/index.ts";
import {
  type Node,
  type Process,
  readElixirTable,
  type TableContents,
  type Term,
} from "#beam/kernel/index.ts";
import { callbackStateOf, isSupervisor, PARTITION_SUFFIX, serverModuleOf } from "#beam/otp/index.ts";
import type { TreeRow } from "#beam/world/read-tree.ts";

/** Fewer messages are a backlog only once the oldest has waited this long, so that ordinary traffic does not flicker. */
const BACKLOG = { messages: 10, waitUs: SECOND_US / 4 } as const;

export interface ProcessContents {
  /** Present for a Registry: the number of its names. */
  readonly names?: number;
  /** The ETS tables that it owns. */
  readonly tables: readonly TableContents[];
  /** Present for a server or a state machine. */
  readonly server?: { readonly state: Term } | undefined;
}

export function backlogOf(process: Process | undefined, nowUs: number): number {
  const mailbox = process?.mailbox;
  if (mailbox === undefined || mailbox.length === 0) return 0;
  return mailbox.length >= BACKLOG.messages || nowUs - mailbox.atUs(0) >= BACKLOG.waitUs ? mailbox.length : 0;
}

/** A Registry is a supervisor, whose one child holds the names and is linked to their holders. */
export function partitionOf(node: Node, { name }: Process): Process | undefined {
  const pid =
    name === undefined
      ? undefined
      : (node.names.get(name + PARTITION_SUFFIX) ?? node.names.get(`Elixir.${name}${PARTITION_SUFFIX}`));
  const process = pid && node.find(pid);
  return process && isPartition(process) ? process : undefined;
}

export function isPartition(process: Process): boolean {
  return callbackStateOf(process)?.module === "registry_partition";
}

/** The server's module gives the kind, since the supervisor's view names the callback module of an Elixir project. */
export function isDynamicSupervisor({ process, supervisor }: TreeRow): boolean {
  if (process === undefined || supervisor === undefined) return false;
  return supervisor.strategy === "simple_one_for_one" || serverModuleOf(process) !== "supervisor";
}

/** The reader holds for the present moment. It gives the first `rowsMax` rows of each table. */
export function createContentsReader(node: Node, rowsMax: number): (process: Process) => ProcessContents {
  const readOwners = () => Map.groupBy(node.tables.values(), ({ owner }) => owner);
  let owners: ReturnType<typeof readOwners> | undefined;
  const tablesOf = ({ pid }: Process) => {
    owners ??= readOwners();
    return owners.get(pid) ?? [];
  };
  return (process) => {
    const partition = partitionOf(node, process);
    const entries = partition && tablesOf(partition).find(({ name }) => name.endsWith(".entries"));
    if (entries !== undefined) return { names: entries.rows.size, tables: [] };
    const tables = tablesOf(process).flatMap(({ name, rows }) => {
      const [first] = rows;
      return readElixirTable(name, first?.[1], rowsMax) ?? [];
    });
    return { tables, server: isSupervisor(process) ? undefined : callbackStateOf(process) };
  };
}
