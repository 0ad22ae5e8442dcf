/** The public names of functions that came with edition 4. They stay unsupported in earlier editions, as stored runs found them. */

import { Pid, type Term } from "../../engine/kernel/index.ts";
import { hasRule } from "../editions.ts";
import { NODE_STORE, putStored, storedAt } from "../runtime/dictionary.ts";
import { context } from "../runtime/errors.ts";
import { MACHINE } from "../runtime/machine.ts";
import { listArgument } from "./arguments.ts";
import { delegatesIf, type NativeModule } from "./native-module.ts";

const isAvailable = (): boolean =>
  MACHINE.context === undefined || hasRule(MACHINE.context, "extendedLibrary");

function added(name: string, helper: string, targets: Readonly<Record<string, string>>): NativeModule {
  return { name, blocking: delegatesIf(isAvailable, [name, helper], targets) };
}

/** The kernel compares pids by identity, so the node keeps each one that it has handed out. */
function localPid(serial: Term, live: Term): Term {
  const [ctx, key] = [context(), ["pid", serial]];
  const pid =
    listArgument(live).find((one) => (one as Pid).serial === serial) ??
    storedAt(ctx, NODE_STORE, key) ??
    new Pid(ctx.node, serial as number, 0);
  putStored(ctx, NODE_STORE, key, pid);
  // A process that is replayed must get the stored object again.
  return storedAt(ctx, NODE_STORE, key);
}

export const EDITION_4_MODULES: readonly NativeModule[] = [
  { name: "elixir_pid", functions: { "local/2": localPid } },
  added("c", "elixir_pid", { "pid/3": "from_numbers" }),
  added("erlang", "elixir_pid", { "list_to_pid/1": "from_list" }),
  added("sys", "elixir_sys_debug", {
    "trace/2": "trace",
    "trace/3": "trace",
    "statistics/2": "statistics",
    "statistics/3": "statistics",
    "no_debug/1": "no_debug",
    "no_debug/2": "no_debug",
  }),
  added("json", "elixir_json", { "decode/3": "erlang_decode" }),
  added("Elixir.JSON", "elixir_json", { "decode/3": "elixir_decode" }),
  added("global_group", "elixir_global_group", {
    "monitor_nodes/1": "monitor_nodes",
    "own_nodes/0": "own_nodes",
    "global_groups/0": "global_groups",
  }),
  added("Elixir.Mix", "elixir_mix_install", { "install/1": "install", "install/2": "install" }),
  added("Elixir.Kino.DataTable", "elixir_kino", { "new/1": "data_table", "new/2": "data_table" }),
  added("Elixir.Kino.Process", "elixir_kino", {
    "sup_tree/1": "sup_tree",
    "sup_tree/2": "sup_tree",
    "render_sup_tree/1": "render_sup_tree",
    "render_sup_tree/2": "render_sup_tree",
    "render_seq_trace/1": "render_seq_trace",
    "render_seq_trace/2": "render_seq_trace",
    "render_seq_trace/3": "render_seq_trace",
  }),
];

/** `key` is `name/arity`. */
export function isAddedInEdition4({
  module,
  key,
}: {
  readonly module: string;
  readonly key: string;
}): boolean {
  return EDITION_4_MODULES.some(({ name, blocking }) => name === module && blocking?.[key] !== undefined);
}
