/** Prints advice in the Playground's console. A remark is an observation, so no process can see it. */

import { listed } from "#beam/base/index.ts";
import { CONSOLE_SESSION, REMARK_LOG } from "#beam/world/console.ts";
import { MACHINE } from "./machine.ts";

export function remark(text: string): void {
  const { context } = MACHINE;
  if (context?.code.get(CONSOLE_SESSION) !== undefined) context.observe(REMARK_LOG, "now", text);
}

/** What to use instead of an unsupported function or module, by a pattern for its name. */
const ALTERNATIVES: readonly (readonly [RegExp, string])[] = [
  [
    /^(:(debugger|int|dbg)\b|IEx\.(pry|break!))/,
    "There is no debugger. Use dbg/1 or :sys.trace/2, or click an arrow of the diagram to rewind to it.",
  ],
  [
    /^(:io\.(f?read|get_password)|Mix\.Shell\.IO\.(prompt|yes\?))/,
    "There is no keyboard input. Pass the text as an argument.",
  ],
  [
    /^(Node|:net_kernel)\.(start|stop)\//,
    "Each node has its name from the start. For several nodes, choose More → Use 3 nodes.",
  ],
  [
    /^Kino\b(?!\.(Input|DataTable|Process)\b)/,
    "Of Kino, the simulator has only Kino.Input, Kino.DataTable and Kino.Process. In place of Kino.start_child!, call the module's start_link.",
  ],
];

export function remarkOnUnsupported(what: string): void {
  const text = ALTERNATIVES.find(([pattern]) => pattern.test(what))?.[1];
  if (text !== undefined) remark(text);
}

/** Says that a node does not exist, and which ones do. `names` lists all nodes of the run. */
export function remarkOnUnknownNode(name: string, names: readonly string[]): void {
  const atomText = (atom: string): string => (/^[a-z_][\w@]*$/i.test(atom) ? `:${atom}` : `:"${atom}"`);
  const known = names.map(atomText);
  const advice =
    known.length === 1
      ? `This run has only ${known[0]}. For more, choose More → Use 3 nodes, or give mabeam iex --set nodes=3.`
      : `The nodes are ${listed(known)}.`;
  remark(`There is no node ${atomText(name)}. ${advice}`);
}
