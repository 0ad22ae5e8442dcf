/**
 * Compiles the entries of a console. An entry's code depends on the earlier ones that defined modules or changed aliases and
 * imports. Their list is plain data in the node's table, so it rewinds with the node.
 */

/**
 * Unlike in iex, an entry that fails takes a number too. An entry is compiled whole before it runs, so its modules are
 * defined even if it raises earlier.
 *
 * @difference Console
 */

import { CONSOLE_TABLE } from "#beam/world/console.ts";
import { type Compiled, compileSource } from "../compiler/compile-source.ts";
import { type Binding, KERNEL, keyOf, type Scope } from "../compiler/scope.ts";
import { statementsOf } from "../compiler/top-level.ts";
import { KEEP_ALIVE } from "../project/files.ts";
import { ROW } from "../runtime/console-state.ts";
import { context } from "../runtime/errors.ts";
import { withConsoleLimit } from "../runtime/execution.ts";
import type { Program } from "../runtime/modules.ts";
import { ANY, type Ast, call, literal, remote, tuple, type Variable } from "../syntax/ast.ts";
import { CompileError } from "../syntax/compile-error.ts";
import type { SourceFile } from "../syntax/read-source.ts";
import type { Parse } from "../syntax/syntax-node.ts";
import type { ElixirMap } from "../terms/kinds.ts";
import { entriesOf, type Entry as MapEntry } from "../terms/map-entries.ts";
import { mapGet, mapOf, mapPut } from "../terms/maps.ts";
import { type CellNames, isDependentCell, namesOfCell } from "./cell-dependencies.ts";

/** The modules that every console imports. An extension may define the second. */
const CONSOLE_IMPORTS = ["Elixir.IEx.Helpers", "Elixir.IEx.ExtraHelpers"];

/** Only a session imports it. */
const SESSION_HELPERS = "Elixir.IEx.SessionHelpers";

/** The key in the evaluator's dictionary under which an entry finds the map of the console's variables. */
const VALUES_KEY = "$iex_values";
const TAKE_VALUES = remote("erlang", "erase", [literal(VALUES_KEY)]);

/**
 * `variables` are those of the console that the entry is given. `after` is the index in the history of the entry whose aliases and
 * imports it starts with, -1 for none, or an `afterScript`.
 */
export type EntrySource = readonly [
  number: number,
  text: string,
  variables: readonly string[],
  after: number,
];

export interface NextEntry {
  readonly number: number;
  readonly text: string;
  /** All of the console's, by name. */
  readonly variables: ElixirMap;
  readonly after: number;
}

export const listVariables = (variables: ElixirMap): string[] =>
  entriesOf(variables).map(([name]) => name as string);

export type Directives = Pick<Scope, "aliases" | "imports" | "requires">;

const importing = (modules: readonly string[]): Directives => ({
  aliases: new Map(),
  imports: [KERNEL, ...modules].map((module) => ({
    module,
    accepts: ({ name }) => module === KERNEL || !name.startsWith("_"),
  })),
  requires: ["Elixir.Application", KERNEL, ...modules],
});

const FIRST_DIRECTIVES = importing(CONSOLE_IMPORTS);
const SESSION_DIRECTIVES = importing(["Elixir.IEx.Helpers", SESSION_HELPERS]);

/** A file that a session's console evaluates like an entry. It begins without variables. */
export interface Script extends Pick<Entry, keyof Compiled | "directives"> {
  readonly source: SourceFile;
  /** It is the project's `.iex.exs`, which comes first, and which every node evaluates. */
  readonly isStartup?: boolean;
}

/** By the program that a session's nodes begin with. Other programs are absent. */
export const SESSION_SCRIPTS = new WeakMap<Program, readonly Script[]>();

/** The `after` that means the script with this index, and the reverse. */
export const afterScript = (index: number): number => -2 - index;

export function directivesAfter(after: number, entries: readonly Entry[], base: Program): Directives {
  const scripts = SESSION_SCRIPTS.get(base);
  const last = entries[after] ?? scripts?.[afterScript(after)];
  return last?.directives ?? (scripts === undefined ? FIRST_DIRECTIVES : SESSION_DIRECTIVES);
}

/** Its `main` returns `{result, variables}`, with a map of the variables that it has bound. */
export interface Entry extends Compiled {
  /** Whether its code depends on which variables exist, as `binding()` does. */
  readonly listsVariables: boolean;
  readonly directives: Directives;
  /** The modules that it defines. */
  readonly modules: readonly string[];
  /** Those among them that it redefines. */
  readonly replaced: readonly string[];
  /** The atoms that it is the first to name. */
  readonly atoms: readonly string[];
  /** Whether it changes aliases, imports or requires. */
  readonly isRedirected: boolean;
  /** Of a notebook's cell. */
  readonly cell: CellNames | undefined;
  /** Whether later entries depend on it. */
  readonly isKept: boolean;
}

/** A restored process compiles its entry again, and that must be quick and give the same closures. */
const compiled = new Map<string, Entry | CompileError>();

const variableNamed = (name: string): Variable => ({ ...ANY, name });

/** The bindings that are newer than `before`, oldest first, without those that macros have made. */
function bindingsSince({ bindings }: Scope, before: Binding | undefined): Binding[] {
  const added: Binding[] = [];
  for (let one = bindings; one !== undefined && one !== before; one = one.next)
    if (one.key === keyOf(variableNamed(one.variable.name))) added.push(one);
  return added.reverse();
}

/** Code for the list of `[name, value]`. */
const pairsCode = ({ builder }: Scope, bindings: readonly Binding[]): string =>
  `[${bindings.map(({ variable, operand }) => `[${builder.constant(variable.name)},${operand}]`).join()}]`;

function compileBody(scope: Scope, ast: Ast, given: readonly Variable[]): void {
  const { builder } = scope;
  const pairs = given.map((one) => tuple(literal(one.name), one));
  scope.value(call("=", [call("%{}", pairs), TAKE_VALUES]));
  const { bindings } = scope;
  const result = builder.named(scope.value(ast));
  const bound = builder.apply(mapOf, pairsCode(scope, bindingsSince(scope, bindings)));
  scope.markVariablesUsed();
  builder.add({ kind: "exit", code: `return [${result},${bound}]` });
}

/** Adds to the variables of the running script, which the console keeps if the script fails or is interrupted. Returns them all. */
function storeProgress(pairs: readonly MapEntry[], after: number): ElixirMap {
  const ctx = context();
  const [before] = (ctx.tableGet(CONSOLE_TABLE, ROW.progress) ?? [mapOf([])]) as readonly [ElixirMap];
  const variables = pairs.reduce((map, [name, value]) => mapPut(map, name, value), before);
  ctx.tablePut(CONSOLE_TABLE, ROW.progress, [variables, after]);
  return variables;
}

function compileStatements(scope: Scope, statements: readonly Ast[], after: number): void {
  const { builder } = scope;
  const store = (added: readonly Binding[]): string =>
    builder.apply(storeProgress, pairsCode(scope, added), after);
  let result = builder.constant(null);
  scope.value(TAKE_VALUES);
  builder.add({ kind: "code", code: store([]) });
  for (const statement of statements) {
    const { bindings } = scope;
    result = builder.named(scope.value(statement));
    const added = bindingsSince(scope, bindings);
    if (added.length > 0) builder.add({ kind: "code", code: store(added) });
  }
  scope.markVariablesUsed();
  builder.add({ kind: "exit", code: `return [${result},${store([])}]` });
}

/** A script is compiled with the scenario. Throws a `CompileError`. */
export function compileScript(source: SourceFile, index: number, base: Program, parse: Parse): Script {
  let directives = SESSION_DIRECTIVES;
  const text = source.text.replace(KEEP_ALIVE, "");
  const result = compileSource({ ...source, text }, parse, base, (scope, ast) => {
    Object.assign(scope, directives);
    scope.unit.modulesBefore = base.modules;
    compileStatements(scope, statementsOf(ast), afterScript(index));
    directives = { aliases: scope.aliases, imports: scope.imports, requires: scope.requires };
  });
  return { ...result, source, directives };
}

/** The first line of a notebook's cell. */
const CELL_HEADING = /^# Cell (\d+).*\n/;

/** As in iex, lines count from the entry's number, and a leading pipe goes on from the last result. A cell counts its own lines. */
function sourceOf(number: number, text: string, isSession: boolean): SourceFile {
  const cell = isSession ? CELL_HEADING.exec(text)?.[1] : undefined;
  if (cell !== undefined)
    return { file: `cell ${cell}`, text: `${text.replace(CELL_HEADING, "")} # ${number}` };
  return { file: "iex", text: "\n".repeat(number - 1) + text.replace(/^\s*(?=\|>)/, "v() ") };
}

function compileEntry(
  [number, text, given]: EntrySource,
  base: Program,
  { before, isSession }: { readonly before: Directives; readonly isSession: boolean },
  parse: Parse,
): Entry {
  const source = sourceOf(number, text, isSession);
  let [listsVariables, directives] = [false, before];
  let cell: Entry["cell"];
  const result = compileSource(source, parse, base, (scope, ast) => {
    Object.assign(scope, before);
    scope.unit.isConsoleEntry = true;
    scope.unit.modulesBefore = base.modules;
    const names = { scope, given: given.map(variableNamed), read: new Set<Variable>() };
    const isCell = isSession && isDependentCell(text);
    if (isCell) scope.unit.variablesRead = names.read;
    compileBody(scope, ast, names.given);
    listsVariables = scope.unit.listsVariables === true;
    if (isCell) cell = namesOfCell(ast, { ...names, before, initial: SESSION_DIRECTIVES });
    directives = { aliases: scope.aliases, imports: scope.imports, requires: scope.requires };
  });
  const modules = [...result.program.modules].flatMap(([name, one]) =>
    base.modules.get(name) === one ? [] : name,
  );
  const isRedirected = (["aliases", "imports", "requires"] as const).some(
    (key) => directives[key] !== before[key],
  );
  return {
    ...result,
    listsVariables,
    directives,
    modules,
    // As in Livebook, a cell that runs again replaces its own modules without a warning.
    replaced: modules.filter(
      (name) => base.modules.has(name) && !(cell && base.modules.get(name)?.file === source.file),
    ),
    isRedirected,
    cell,
    atoms: [...result.program.atoms].slice(base.atoms.size),
    isKept: modules.length > 0 || isRedirected,
  };
}

/** Compiles each source on top of those before it. Throws the `CompileError` of the last one; the others have none. */
export function compileHistory(
  history: readonly EntrySource[],
  base: Program,
  parse: Parse,
): readonly Entry[] {
  const entries: Entry[] = [];
  for (const source of history) {
    const [number, text, variables, after] = source;
    const previous = entries.at(-1)?.program ?? base;
    const id = `${previous.id} ${after} ${variables.join()}`;
    const key = `${id} ${number} ${text}`;
    let entry = compiled.get(key);
    try {
      const before = directivesAfter(after, entries, base);
      entry ??= withConsoleLimit(() =>
        compileEntry(source, { ...previous, id }, { before, isSession: SESSION_SCRIPTS.has(base) }, parse),
      );
    } catch (thrown) {
      if (!(thrown instanceof CompileError)) throw thrown;
      entry = thrown;
    }
    compiled.set(key, entry);
    if (entry instanceof CompileError) throw entry;
    entries.push(entry);
  }
  return entries;
}

const WORD = /[\p{L}_][\p{L}\p{M}\p{N}_]*/gu;

/**
 * Compiles an entry after `kept`, and returns it with its history. It is given only the variables that its text names, so its
 * cost does not grow with the console. It gets all if it lists them, or does not compile, because a macro may have named one.
 */
export function compileNext(
  kept: readonly EntrySource[],
  { number, text, variables, after }: NextEntry,
  base: Program,
  parse: Parse,
): { readonly entry: Entry; readonly history: readonly EntrySource[] } {
  const compileWith = (given: readonly string[]): ReturnType<typeof compileNext> => {
    const history = [...kept, [number, text, given, after] as const];
    return { entry: compileHistory(history, base, parse).at(-1) as Entry, history };
  };
  const words = [...new Set(text.match(WORD))].flatMap((word) => [word, `${word}?`, `${word}!`]);
  try {
    const first = compileWith(words.filter((word) => mapGet(variables, word) !== undefined));
    if (!first.entry.listsVariables) return first;
  } catch (thrown) {
    if (!(thrown instanceof CompileError)) throw thrown;
  }
  return compileWith(listVariables(variables));
}
