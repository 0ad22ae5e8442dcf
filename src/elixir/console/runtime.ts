/** The console as the engine sees it: what its inputs do to the nodes, and the code that it adds to them. */

/**
 * The first entry starts `IEx.Server` on its node and `:rex` on every node. A node's Elixir output appears in its own
 * console, or else in the one that was used last. Servers that you start without a supervisor do not count as orphans, and
 * a child that you stop or restart through its supervisor breaks no invariant.
 *
 * @difference Console
 */

/**
 * An invariant that throws stops the run for as long as entries only compute, read states and children, or send exit
 * signals with an atom as the reason. Once an entry hands data to the scenario, and while a named server or a supervisor
 * of yours runs, an invariant that meets a state which it cannot read counts as unchecked instead. While that state is
 * unreadable, charts get no samples, a page that reads it keeps its last picture, and `--summary` gives a note.
 *
 * @difference Console
 */

import {
  type Mfa,
  type Module,
  markConsoleProcess,
  type Node,
  REX,
  sendFromOutside,
  spawnFromOutside,
} from "#beam/kernel/index.ts";
import { CONSOLE_SERVER, CONSOLE_TABLE, type ConsoleRuntime, consoleSessionOf } from "#beam/world/console.ts";
import { externalFun } from "../runtime/closures.ts";
import { CALLS_MAX } from "../runtime/execution.ts";
import { EMPTY_PROGRAM, type Library, type Program } from "../runtime/modules.ts";
import { createElixirCode, spawnable } from "../runtime/processes.ts";
import type { Parse } from "../syntax/syntax-node.ts";
import { stringOf } from "../terms/binaries.ts";
import { complete } from "./complete.ts";
import { EXTENSION } from "./natives.ts";

const running = (name: string, module = "elixir_console"): Mfa => spawnable(externalFun(module, name, 0), []);

function evaluate(nodes: readonly Node[], own: Node, text: string, inputSeq: number): void {
  for (const node of nodes) node.hasConsole = true;
  const server = running("serve", consoleSessionOf(own) && "elixir_session");
  if (!own.names.has(CONSOLE_SERVER))
    markConsoleProcess(
      spawnFromOutside(own, server, { label: "IEx.Server", name: CONSOLE_SERVER }, inputSeq),
    );
  for (const node of nodes)
    if (node.up && !node.paused && !(node.names.has(REX) && node.tables.has(CONSOLE_TABLE)))
      spawnFromOutside(node, running("attach"), { label: REX }, inputSeq);
  sendFromOutside(own, CONSOLE_SERVER, ["evaluate", stringOf(text)], inputSeq);
}

/** What a host adds to every console. */
export interface ConsoleExtension {
  readonly program: Program;
  /** Nodes find these beside their scenario's. */
  readonly modules: readonly Module[];
}

export function createConsole(library: Library, parse: Parse, extension: ConsoleExtension): ConsoleRuntime {
  const added = [...extension.modules, { name: EXTENSION, callbacks: extension.program }];
  // The code has all of OTP, because a scenario lists only the behaviours that it uses.
  const code = createElixirCode({ program: EMPTY_PROGRAM, callsMax: CALLS_MAX, hasExactTimers: true }, added);
  return {
    findModule: (name) => code.get(name),
    evaluate,
    interrupt: (node, inputSeq) => sendFromOutside(node, CONSOLE_SERVER, "interrupt", inputSeq),
    complete: (node, text) => complete(node, text, library, parse),
  };
}
