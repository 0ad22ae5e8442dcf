/** Tells what comes with Elixir and Erlang/OTP from what a program has failed to define. */

/** By module, its functions and macros between spaces. It is empty for a module of which the library has nothing. */
const realExports = new Map<string, string>();

/** `text` is `library/real-exports.txt`, which `reference/exports.exs` has recorded. */
export function installRealExports(text: string): void {
  for (const [, module = "", keys = ""] of text.matchAll(/^(\S+)(.*)/gm))
    realExports.set(module, keys === "" ? "" : `${keys} `);
}

/** What `name/arity` is in the real module. Undefined if the module's exports are not recorded. */
export function realKindOf(module: string, key: string): "function" | "macro" | "absent" | undefined {
  const keys = realExports.get(module) ?? "";
  if (keys === "") return undefined;
  if (keys.includes(` ${key} `)) return "function";
  return keys.includes(` MACRO-${key} `) ? "macro" : "absent";
}

/** Every Erlang module counts, since a program in Elixir rarely defines one. */
export function isPartOfElixir(module: string): boolean {
  return !module.startsWith("Elixir.") || realExports.has(module);
}

/** The modules of Erlang/OTP that Elixir programs call. */
const OTP_MODULES = new Set(
  `alarm_handler application argparse array atomics base64 beam_lib binary c calendar code compile counters cover cprof cpu_sup
  crypto dbg dets dict digraph digraph_utils disk_log disksup epp eprof erl_anno erl_eval erl_parse erl_pp erl_scan erl_tar
  erlang erpc error_logger erts_debug ets file filelib filename fprof gb_sets gb_trees gen gen_event gen_fsm gen_sctp gen_server
  gen_statem gen_tcp gen_udp global httpc inet inets init io io_lib json lists logger maps math memsup mnesia ms_transform net
  net_adm net_kernel observer orddict ordsets os peer persistent_term pg proc_lib proplists public_key qlc queue rand random re
  rpc scheduler seq_trace sets slave socket sofs ssh ssl string supervisor supervisor_bridge sys timer trace unicode uri_string
  xmerl xmerl_scan xmerl_xpath zip zlib zstd`.split(/\s+/),
);

/** As `isPartOfElixir` for a module that is known only at run time, where any atom may be taken for one. */
export function isKnownPartOfElixir(module: string): boolean {
  return realExports.has(module) || OTP_MODULES.has(module);
}

/** Whether the text of an unsupported use names code that need not come with Elixir, and so may be a dependency's. */
export function mayBeOfDependency(what: string): boolean {
  if (/^(the imported function|code of a dependency) /.test(what)) return true;
  const named = /(?:^|\b(?:module|struct) )([A-Z]\w*(?:\.[A-Z]\w*)*|:\w+)/.exec(what)?.[1];
  if (named === undefined) return false;
  return !isKnownPartOfElixir(named.startsWith(":") ? named.slice(1) : `Elixir.${named}`);
}

/** By convention, `:plug_cowboy` has `Plug.Cowboy`, `PlugCowboy` or `:plug_cowboy_app`. */
export function belongsTo(module: string, application: string): boolean {
  const root = module.replace(/^Elixir\./, "").replace(/[._].*/, "");
  return [application.replace(/_.*/, ""), application.replaceAll("_", "")].includes(root.toLowerCase());
}
