/** Completes the end of an entry from what a node's console knows. */

import type { Node } from "#beam/kernel/index.ts";
import { CONSOLE_SERVER, CONSOLE_TABLE, type Completions } from "#beam/world/console.ts";
import { SPECIAL_FORMS } from "../compiler/expand.ts";
import { ROW } from "../runtime/console-state.ts";
import type { Definition, Library, Program } from "../runtime/modules.ts";
import type { Parse } from "../syntax/syntax-node.ts";
import {
  compileHistory,
  type Directives,
  directivesAfter,
  type EntrySource,
  listVariables,
} from "./entries.ts";
import { type EntryContext, scenarioProgram } from "./natives.ts";

interface Known extends Directives {
  readonly program: Program;
  readonly library: Library;
  readonly variables: readonly string[];
  readonly registered: readonly string[];
}

/** No name is longer, and the search stays quick in a long entry. */
const TAIL_LENGTH_MAX = 300;
/** An atom or alias with the dot that follows it, and what has been typed of the next name. */
const TAIL = /(?<![\w.:@?!])(?:(:\w+|[A-Z][\w.]*)\.)?(:?[\w?!]*)$/;
const PLAIN_NAME = /^[a-z]\w*[?!]?$/;

function knownOn(node: Node, library: Library, parse: Parse): Known {
  const row = (name: string): unknown => node.tables.get(CONSOLE_TABLE)?.rows.get(name);
  const base = scenarioProgram(node.code);
  const entries = compileHistory((row(ROW.history) ?? []) as readonly EntrySource[], base, parse);
  const next = node.names.has(CONSOLE_SERVER) ? (row(ROW.context) as EntryContext | undefined) : undefined;
  return {
    ...directivesAfter(next?.[1] ?? -1, entries, base),
    program: entries.at(-1)?.program ?? base,
    library,
    variables: next === undefined ? [] : listVariables(next[0]),
    registered: [...node.names.keys()],
  };
}

function exportsOf({ program, library }: Known, module: string): Definition[] {
  const functions = (program.modules.get(module) ?? library.find(module))?.functions.values() ?? [];
  return [...functions].filter(({ kind, name }) => !kind.endsWith("p") && PLAIN_NAME.test(name));
}

function globalNames({ program, library, registered }: Known): string[] {
  const modules = [...program.modules.keys(), ...library.names].filter((name) => !/^elixir(_|$)/.test(name));
  return [...modules, ...registered];
}

/** The next segment of each alias that begins with `module`. */
function segmentsBelow(known: Known, module: string): string[] {
  return globalNames(known).flatMap((name) =>
    name.startsWith(`${module}.`) ? name.slice(module.length + 1).split(".", 1) : [],
  );
}

function moduleNamed({ aliases }: Known, written: string): string {
  if (written.startsWith(":")) return written.slice(1);
  const [first = "", ...rest] = written.split(".");
  return [aliases.get(first) ?? (first === "Elixir" ? first : `Elixir.${first}`), ...rest].join(".");
}

function candidates(known: Known, owner: string | undefined, prefix: string): readonly string[] {
  if (owner !== undefined) {
    const module = moduleNamed(known, owner);
    return [...exportsOf(known, module).map(({ name }) => name), ...segmentsBelow(known, module)];
  }
  if (prefix.startsWith(":"))
    return globalNames(known).flatMap((name) => (PLAIN_NAME.test(name) ? `:${name}` : []));
  if (/^[A-Z]/.test(prefix)) return [...known.aliases.keys(), ...segmentsBelow(known, "Elixir")];
  if (prefix === "") return known.variables;
  const imported = known.imports.flatMap(({ module, accepts }) => exportsOf(known, module).filter(accepts));
  const forms = [...SPECIAL_FORMS].filter((name) => PLAIN_NAME.test(name));
  return [...known.variables, ...imported.map(({ name }) => name), ...forms];
}

export function complete(node: Node, text: string, library: Library, parse: Parse): Completions {
  const match = TAIL.exec(text.slice(-TAIL_LENGTH_MAX));
  if (match === null) return { prefix: "", choices: [] };
  const [, owner, prefix = ""] = match;
  const all = candidates(knownOn(node, library, parse), owner, prefix);
  return { prefix, choices: [...new Set(all.filter((name) => name.startsWith(prefix)))].sort() };
}
