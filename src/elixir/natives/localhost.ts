/** The public names of the functions that name, start and stop nodes. library/nodes/ implements them. */

/**
 * A test begins on `:nonode@nohost`. The nodes that it starts have [Erlang's connections](docs/reference/formats.md#elixir-cluster), and each has a seeded schedule.
 *
 * | for | you can use |
 * |---|---|
 * | naming the node | `Node.start`, `Node.stop`, `:net_kernel.start` and `stop`, or `--erl "-sname main"`. The host is `localhost`, and any other host name works too. |
 * | starting nodes | `:slave`, and `:peer` with all options but `exec` and `post_process_args` |
 * | stopping them | `:peer.stop`, `:slave.stop`, `System.halt` and `:init.stop`. A peer without the option `connection` also halts when it loses its connection to the test's node. |
 * | `epmd` | `epmd -daemon` and `epmd -names` through `System.cmd` or `:os.cmd`, and `:erl_epmd.names`. They are simulated, and any other command is unsupported. |
 * | flags of `erl` | `-name`, `-sname`, `-setcookie`, `-env`, `-connect_all` and `-APPLICATION KEY VALUE`. `-hidden`, `-config`, `-args_file`, `-eval`, `-run` and `-s` are unsupported, and the others have no effect. |
 * | parameters of `-kernel` | `prevent_overlapping_partitions`, `connect_all`, `start_pg` and `dist_auto_connect never` |
 *
 * A peer takes 100 to 200 ms to boot, a signal 20 to 100 µs to arrive, and the news of a halt 1 ms. As a real peer, it inherits the environment
 * variables, but neither the configuration nor a running application. It lacks the modules of `.exs` files and their closures, until
 * `Code.require_file` or `:code.load_binary` loads them there. Unlike a real one, it has all other modules whatever its code path, and a disk of its own. `capture_io` and `capture_log` do not see what it prints.
 *
 * The dashboard calls the test's node n1, and the others n2, n3 and so on, in the order of their first start. There and under `mabeam run`,
 * the parameter `peers` says how many the tests may start. `mabeam test` finds that number by itself.
 *
 * @format Nodes of a test
 */

import { exit, type Term } from "#beam/kernel/index.ts";
import { context } from "../runtime/errors.ts";
import { MACHINE } from "../runtime/machine.ts";
import { raiseUndefined } from "../runtime/modules.ts";
import { loadOnPeer } from "../runtime/peer-code.ts";
import { textOf } from "../terms/binaries.ts";
import type { Binary } from "../terms/kinds.ts";
import { listArgument } from "./arguments.ts";
import { delegatesIf, type NativeModule } from "./native-module.ts";

const HOST = "elixir_host";

const startsNodes = (): boolean => MACHINE.context !== undefined && MACHINE.nodeNames !== undefined;

export const isPeer = (): boolean => startsNodes() && context().node > 0;

/** The node stops after this event, and nothing that it sends meanwhile leaves it. */
export function haltPeer(status: Term): never {
  context().tellDistribution(["halt", status]);
  return exit("normal");
}

/** `functions` has the name in `:elixir_host` for each `name/arity,arity…`. */
function ofHost(
  module: string,
  functions: Readonly<Record<string, string>>,
  isAvailable = startsNodes,
): NativeModule {
  const targets = Object.entries(functions).flatMap(([key, target]) => {
    const [name, arities = ""] = key.split("/");
    return arities.split(",").map((arity) => [`${name}/${arity}`, target]);
  });
  return { name: module, blocking: delegatesIf(isAvailable, [module, HOST], Object.fromEntries(targets)) };
}

/** The compiler has no host. */
const isRunning = (): boolean => MACHINE.context !== undefined;

export const LOCALHOST_MODULES: readonly NativeModule[] = [
  {
    name: HOST,
    guards: { "peer?/0": isPeer },
    functions: {
      "available?/0": startsNodes,
      "undefined/3": (module, name, args) => raiseUndefined(String(module), String(name), listArgument(args)),
      "load_module/1": (module) => loadOnPeer(({ name }) => name === module),
      "load_file/1": (path) => loadOnPeer(({ file }) => `/${textOf(path as Binary)}`.endsWith(`/${file}`)),
      "tell/1": (request) => {
        context().tellDistribution(request);
        return "ok";
      },
    },
  },
  ofHost("Elixir.Node", { "start/1,2,3": "start_node", "stop/0": "stop_distribution" }),
  ofHost("net_kernel", {
    "start/1,2": "start_distribution",
    "stop/0": "stop_distribution",
    "longnames/0": "longnames",
    "get_state/0": "distribution_state",
  }),
  ofHost("Elixir.System", { "cmd/2,3": "system_cmd", "find_executable/1": "find_executable" }),
  ofHost("os", { "cmd/1": "os_cmd", "find_executable/1": "find_executable" }),
  ofHost("erl_epmd", { "names/0,1": "names" }),
  ofHost("net_adm", { "names/0,1": "names" }),
  ofHost("net_adm", { "localhost/0": "host_name" }, isRunning),
  ofHost("inet", { "gethostname/0": "fetch_host_name" }, isRunning),
  ofHost("erlang", { "halt/0,2": "halt" }, isRunning),
  ofHost("init", { "stop/0,1": "stop" }, isRunning),
];
