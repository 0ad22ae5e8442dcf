/**
 * The processes of a registry: a supervisor that owns the metadata, and a partition that owns the entries. Registered
 * processes are linked to the partition, which removes their entries when they exit.
 */

import {
  type Blocking,
  type Context,
  error,
  isTagged,
  type Module,
  Pid,
  type Term,
} from "../../kernel/index.ts";
import { type AdaptableState, defineAdaptable } from "../gen-server/adaptable.ts";
import { noreply, type StartResult, started } from "../gen-server/server-results.ts";
import { startLink } from "../gen-server/server-start.ts";
import { defineSupervisor, startSupervisor } from "../supervisor/supervisor.ts";
import type { SupFlags } from "../supervisor/supervisor-flags.ts";
import { isAtom } from "./match-functions.ts";
import { putMeta } from "./registry-names.ts";
import { dropProcess, entriesTable, keysTable, OPTIONS_ROW, type RegistryKind } from "./registry-tables.ts";

const REGISTRY = "registry";
const PARTITION = "registry_partition";

/** Follows a registry's name in that of its partition, as in Elixir. */
export const PARTITION_SUFFIX = ".PIDPartition0";

export type RegistryStart = {
  readonly name: string;
  readonly keys: RegistryKind;
  /** Registered names of the processes to notify when entries are added or removed. */
  readonly listeners?: readonly string[];
  /** Checked as in Elixir; there is always one partition. */
  readonly partitions?: number;
  readonly meta?: readonly (readonly [Term, Term])[];
  /** Of its supervisor. Default: `one_for_all`, with one restart in 5 s. Elixir's Registry allows three. */
  readonly flags?: SupFlags;
};

/** Registry.start_link. As MFA in child specifications: `["registry", "start_link", [{name, keys}]]`. */
export function* startRegistry(ctx: Context, options: RegistryStart): Blocking<StartResult> {
  const { name } = options;
  const problem = invalidOption(options);
  if (problem !== undefined) error(["argument_error", problem]);
  const result = yield* startSupervisor(ctx, REGISTRY, options, { name });
  if (isTagged(result, "ok")) for (const [key, value] of options.meta ?? []) putMeta(ctx, name, key, value);
  return result;
}

function invalidOption({
  name,
  keys,
  meta = [],
  partitions = 1,
  listeners = [],
}: RegistryStart): string | undefined {
  if (keys !== "unique" && keys !== "duplicate") return "keys must be unique or duplicate";
  if (typeof name !== "string") return "name must be an atom";
  if (!Array.isArray(meta) || !meta.every((row) => Array.isArray(row) && row.length === 2 && isAtom(row[0])))
    return "meta must be a keyword list";
  if (!Number.isInteger(partitions) || partitions < 1) return "partitions must be a positive integer";
  return Array.isArray(listeners) && listeners.every(isAtom)
    ? undefined
    : "listeners must be a list of names";
}

const registrySupervisor = defineSupervisor(REGISTRY, (ctx, options: RegistryStart) => {
  ctx.tableNew(options.name, { access: "public" });
  const start = [REGISTRY, "start_partition", [options]] as const;
  return [
    "ok",
    [{ strategy: "one_for_all", ...options.flags }, [{ id: "partition", start, type: "worker" }]],
  ];
});

export const registryModule: Module = {
  ...registrySupervisor,
  functions: {
    start_link: startRegistry as never,
    start_partition: ((ctx: Context, options: RegistryStart) =>
      startLink(ctx, PARTITION, options, { name: options.name + PARTITION_SUFFIX })) as never,
  },
};

type PartitionState = AdaptableState & { readonly name: string };

export const registryPartitionModule: Module = defineAdaptable<PartitionState>(PARTITION, {
  init(ctx: Context, { name, keys, listeners = [], origin }: RegistryStart & AdaptableState) {
    ctx.trapExit(true);
    ctx.tableNew(entriesTable(name), { access: "public" });
    ctx.tableNew(keysTable(name), { access: "public" });
    ctx.tablePut(keysTable(name), OPTIONS_ROW, { keys, listeners, partition: ctx.self });
    return started({ name, origin });
  },
  handleCall: () => error("function_clause"),
  handleCast: () => error("function_clause"),
  handleInfo(ctx, message, state) {
    if (isTagged(message, "EXIT") && message[1] instanceof Pid) dropProcess(ctx, state.name, message[1]);
    return noreply(state);
  },
});
