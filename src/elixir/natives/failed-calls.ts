/** The stack trace entry of a native function that has failed. Elixir compiles many of its functions to Erlang's, which a trace then names. */

import type { Term } from "#beam/kernel/index.ts";
import { isSmall, type Tuple } from "../terms/kinds.ts";
import { EMPTY, listOf } from "../terms/lists.ts";

type Arrange = (...args: Term[]) => Tuple;
type Target = readonly [module: string, name: string, arrange?: Arrange];

const swapped: Arrange = (first, second) => [second, first];
const byPosition: Arrange = (tuple, index, ...rest) => [isSmall(index) ? index + 1 : index, tuple, ...rest];

/** Those whose Erlang function has another name or other arguments. */
const TARGETS: Readonly<Record<string, Target>> = {
  "Elixir.Kernel.elem": ["erlang", "element", byPosition],
  "Elixir.Kernel.put_elem": ["erlang", "setelement", byPosition],
  "Elixir.Kernel.is_map_key": ["erlang", "is_map_key", swapped],
  "Elixir.Kernel.function_exported?": ["erlang", "function_exported"],
  "Elixir.Bitwise.&&&": ["erlang", "band"],
  "Elixir.Bitwise.|||": ["erlang", "bor"],
  "Elixir.Bitwise.^^^": ["erlang", "bxor"],
  "Elixir.Bitwise.~~~": ["erlang", "bnot"],
  "Elixir.Bitwise.<<<": ["erlang", "bsl"],
  "Elixir.Bitwise.>>>": ["erlang", "bsr"],
  "Elixir.Map.get": ["Elixir.Map", "get", (map, key, otherwise = null) => [map, key, otherwise]],
  "Elixir.Map.put": ["maps", "put", (map, key, value) => [key, value, map]],
  "Elixir.Map.fetch": ["maps", "find", swapped],
  "Elixir.Map.fetch!": ["erlang", "map_get", swapped],
  "Elixir.Map.delete": ["maps", "remove", swapped],
  "Elixir.Map.has_key?": ["erlang", "is_map_key", swapped],
  "Elixir.Map.keys": ["maps", "keys"],
  "Elixir.Map.values": ["maps", "values"],
  "Elixir.Map.merge": ["maps", "merge"],
  "Elixir.Map.to_list": ["maps", "to_list"],
  "Elixir.Process.alive?": ["erlang", "is_process_alive"],
  "Elixir.Process.flag": ["erlang", "process_flag"],
  "Elixir.Process.monitor": ["erlang", "monitor", (...args) => ["process", ...args]],
  "Elixir.Process.spawn": ["erlang", "spawn_opt"],
};

/** The other native functions of these modules are Erlang's of the same name. */
const INLINED = /^Elixir\.(Kernel|Bitwise|Process)$/;
/** What these raise belongs to their caller, or to the function that they call. */
const TRANSPARENT = /^(Elixir\.Kernel|erlang)\.(error|exit|throw|raise|apply)$/;
const NEVER_FAILING =
  /^(Elixir\.Kernel|erlang)\.(is_(?!map_key)\w+|[<>=!/]*[<>=]|max|min)$|^elixir\.truthy\?$/;

export const canFail = (module: string, name: string): boolean => !NEVER_FAILING.test(`${module}.${name}`);

/** Makes the entry from the arguments. Undefined for a function that no trace shows. */
export function describeFailedCall(module: string, key: string): ((args: Tuple) => Tuple) | undefined {
  const name = key.slice(0, key.lastIndexOf("/"));
  const isTransparent = TRANSPARENT.test(`${module}.${name}`) && key !== "exit/2";
  if (isTransparent || /^elixir(_|$)/.test(module) || name.startsWith("__")) return undefined;
  const [shownModule, shownName, arrange] = TARGETS[`${module}.${name}`] ?? [
    INLINED.test(module) ? "erlang" : module,
    name,
  ];
  return (args) => [shownModule, shownName, listOf(arrange?.(...args) ?? args), EMPTY];
}
