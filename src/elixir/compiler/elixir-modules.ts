/** Tells the modules that come with Elixir and Erlang/OTP from those that a program has failed to define. */

/** The first parts of the names of the modules in Elixir's own applications. */
const NAMESPACES = new Set(
  `Access Agent Application Atom Base Behaviour Bitwise Calendar Code Collectable Config Date DateTime Dict Duration
  DynamicSupervisor EEx Enum Enumerable ExUnit Exception File Float Function GenEvent GenServer HashDict HashSet IEx IO Inspect
  Integer JSON Kernel Keyword List Logger Macro Map MapSet Mix Module NaiveDateTime Node OptionParser PartitionSupervisor Path
  Port Process Protocol Range Record Regex Registry Set Stream String StringIO Supervisor System Task Time Tuple URI Version`.split(
    /\s+/,
  ),
);

/** Every Erlang module counts, since a program in Elixir rarely defines one. */
export function isPartOfElixir(module: string): boolean {
  const [prefix, namespace = ""] = module.split(".");
  return prefix !== "Elixir" || NAMESPACES.has(namespace);
}
