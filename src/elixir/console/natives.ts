/** The native half of `:elixir_console` (library/console/server.ex). */

import {
  type Code,
  type Context,
  emit,
  markConsoleProcess,
  type Pid,
  type Term,
} from "#beam/kernel/index.ts";
import {
  CELL_LOG,
  CONSOLE_EVENT,
  CONSOLE_SERVER,
  CONSOLE_TABLE,
  type ConsoleFact,
  ENTRY_COUNT_ROW,
  type EntryLints,
  EVALUATOR_LABEL,
  LINT_LOG,
  type SourceWarning,
} from "#beam/world/console.ts";
import type { NativeModule } from "../natives/native-module.ts";
import { CHANGE_KINDS, changeCode, withChanges } from "../runtime/code-changes.ts";
import { CONSOLE_PROGRAMS, countUp, ROW, transcribe } from "../runtime/console-state.ts";
import { NODE_STORE, putStored } from "../runtime/dictionary.ts";
import { context } from "../runtime/errors.ts";
import { ELIXIR, type Settings } from "../runtime/execution.ts";
import { activate, EMPTY_PROGRAM, type Program } from "../runtime/modules.ts";
import { spawnable } from "../runtime/processes.ts";
import { CompileError } from "../syntax/compile-error.ts";
import type { Parse } from "../syntax/syntax-node.ts";
import { stringOf, textOf } from "../terms/binaries.ts";
import { type Binary, type ElixirMap, moduleText } from "../terms/kinds.ts";
import { EMPTY, listOf } from "../terms/lists.ts";
import { dependenciesOf } from "./cell-dependencies.ts";
import {
  afterScript,
  compileNext,
  type Entry,
  type EntrySource,
  type NextEntry,
  type Script,
  SESSION_SCRIPTS,
} from "./entries.ts";

/** What the next entry starts with: the variables by name, and the `after` of an `EntrySource`. */
export type EntryContext = readonly [variables: ElixirMap, after: number];

/** The kernel module whose callbacks are the program of the console's extension. */
export const EXTENSION = "console_extension";

/** What the first entry builds on: the scenario's own modules, and those of the extension that it does not define. */
export function scenarioProgram(code: Code): Program {
  const own = (code.get(ELIXIR)?.callbacks as Settings | undefined)?.program ?? EMPTY_PROGRAM;
  // A session's console starts before any extension is loaded, so it has none.
  if (SESSION_SCRIPTS.has(own)) {
    CONSOLE_PROGRAMS.set(own.id, own);
    return own;
  }
  const added = (code.get(EXTENSION)?.callbacks as Program | undefined) ?? EMPTY_PROGRAM;
  const id = `${added.id}+${own.id}`;
  const program = CONSOLE_PROGRAMS.get(id) ?? {
    id,
    modules: new Map([...added.modules, ...own.modules]),
    atoms: new Set([...added.atoms, ...own.atoms]),
    offered: own.offered,
    // Any entry may compile code.
    mayChange: true,
  };
  CONSOLE_PROGRAMS.set(id, program);
  return program;
}

function createTable(ctx: Context): Term {
  if (!ctx.tableNew(CONSOLE_TABLE, { access: "public", outlivesOwner: true })) return false;
  ctx.tablePut(CONSOLE_TABLE, ROW.program, scenarioProgram(ctx.code).id);
  return true;
}

/** A call at the prompt raises at once, so only a module gets a warning about a missing function, unless that says more. */
function warningsOf({ replaced, modules, warnings }: Entry): Term {
  const texts = [
    ...replaced.map((name) => `redefining module ${moduleText(name)} (current version defined in memory)`),
    ...warnings
      .filter(({ isLikelyTypo, isUnsupported }) => modules.length > 0 || isLikelyTypo || isUnsupported)
      .map(({ file, line, message }) => `${message}\n  ${file}:${line}`),
  ];
  return listOf(texts.map(stringOf));
}

CHANGE_KINDS.set("console", ({ modules, unchanged }, ...names) => {
  for (const [name, module] of unchanged?.modules ?? []) if (names.includes(name)) modules.set(name, module);
  return null;
});

/** The node's code changes are applied again on top of the entry's program, and must not replace its newer modules. */
function keepCodeChanges(ctx: Context, { program, modules }: Entry): void {
  const changed = withChanges(ctx, program);
  activate(changed);
  const hidden = modules.filter((name) => changed.modules.get(name) !== program.modules.get(name));
  if (hidden.length > 0) changeCode(ctx, "console", hidden);
}

/** As `compile`, for a script of the session. */
function findScript({ code }: Context, index: number): Term {
  const scripts = SESSION_SCRIPTS.get(scenarioProgram(code)) ?? [];
  return ["ok", (scripts[index] as Script).main, afterScript(index), EMPTY];
}

function modulesOfFile({ code }: Context, baseName: string): Term {
  const modules = [...scenarioProgram(code).modules.values()];
  return listOf(modules.flatMap(({ name, file }) => (`/${file}`.endsWith(`/${baseName}`) ? name : [])));
}

/** Tells `:elixir_notebook` what a cell will have changed, and the page what it depends on. */
function noteCell(ctx: Context, number: number, entry: Entry): void {
  const { cell, isRedirected } = entry;
  if (cell === undefined) return;
  ctx.tablePut(CONSOLE_TABLE, ROW.cell, [listOf(cell.bound), isRedirected]);
  const writer = ctx.whereis(CONSOLE_SERVER)?.serial ?? 0;
  ctx.observe(CELL_LOG, "now", {
    writer,
    number,
    dependencies: dependenciesOf(cell, entry, `${writer} ${number}`),
  });
}

/** `{:ok, fun, after, warnings}` or `{:error, text}`. The entry's modules are the node's from here on. */
function compile(ctx: Context, next: NextEntry, parse: Parse): Term {
  const kept = (ctx.tableGet(CONSOLE_TABLE, ROW.history) ?? []) as readonly EntrySource[];
  let entry: Entry;
  let history: readonly EntrySource[];
  try {
    ({ entry, history } = compileNext(kept, next, scenarioProgram(ctx.code), parse));
  } catch (thrown) {
    if (!(thrown instanceof CompileError)) throw thrown;
    // The hint after a missing terminator is meant for an editor.
    const [firstLine = ""] = thrown.message.split("\n");
    const message = thrown.kind === "TokenMissingError" ? firstLine : thrown.message;
    return ["error", stringOf(message.replace("this program uses", "this entry uses"))];
  }
  const { program, isKept, lints } = entry;
  if (lints.length > 0)
    ctx.observe(LINT_LOG, "now", {
      number: next.number,
      lints: lints as readonly SourceWarning[],
    } satisfies EntryLints);
  for (const name of entry.atoms) putStored(ctx, NODE_STORE, ["atom", name], true);
  if (isKept) {
    CONSOLE_PROGRAMS.set(program.id, program);
    ctx.tablePut(CONSOLE_TABLE, ROW.history, history);
    ctx.tablePut(CONSOLE_TABLE, ROW.program, program.id);
    activate(program);
    keepCodeChanges(ctx, entry);
  }
  noteCell(ctx, next.number, entry);
  return ["ok", entry.main, isKept ? kept.length : next.after, warningsOf(entry)];
}

export function consoleNatives(parse: Parse): NativeModule {
  return {
    name: "elixir_console",
    functions: {
      "create_table/0": () => createTable(context()),
      "boot_count/0": () => context().nodeIncarnation,
      "next_number/0": () => countUp(context(), ENTRY_COUNT_ROW),
      "transcribe/3": (kind, number, text) => {
        const ctx = context();
        emit(
          ctx,
          CONSOLE_EVENT,
          transcribe(ctx, {
            kind: kind as ConsoleFact["kind"],
            number: Number(number),
            text: textOf(text as Binary),
          }),
        );
        return "ok";
      },
      /** For completion and suggestions. */
      "publish_context/1": (entryContext) => {
        context().tablePut(CONSOLE_TABLE, ROW.context, entryContext);
        return "ok";
      },
      /** `{variables, after}` as far as a script has come, once. Otherwise nil. */
      "take_progress/0": () => {
        const progress = context().tableGet(CONSOLE_TABLE, ROW.progress) ?? null;
        context().tableDelete(CONSOLE_TABLE, ROW.progress);
        return progress;
      },
      /** `{variables, redirected?}` of the cell that was compiled last. */
      "cell_changes/0": () => context().tableGet(CONSOLE_TABLE, ROW.cell) ?? [EMPTY, false],
      "mark_process/1": (pid) => {
        markConsoleProcess(pid as Pid);
        return "ok";
      },
      "modules_of_file/1": (name) => modulesOfFile(context(), textOf(name as Binary)),
      /** Its turns cost no time, so that its signals leave at once, as those of a script do. */
      "spawn_evaluator/1": (fun) => {
        const pid = context().spawn(spawnable(fun, []), { link: true, label: EVALUATOR_LABEL, costUs: 0 });
        markConsoleProcess(pid);
        return pid;
      },
      "compile/3": (number, text, entryContext) => {
        if (typeof text === "number") return findScript(context(), text);
        const [variables, after] = entryContext as EntryContext;
        const next = { number: Number(number), text: textOf(text as Binary), variables, after };
        return compile(context(), next, parse);
      },
    },
  };
}
