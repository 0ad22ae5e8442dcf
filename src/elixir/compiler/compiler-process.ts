/**
 * What a module's body and its macros have of a process: a dictionary, a clock that stands at the beginning of a run, random
 * numbers and unique integers. In a project, each file also has ETS tables, which end with its compilation as they do in Mix,
 * and no name is registered.
 * Anything whose effect the run would miss, such as a message or a script's table, stays unsupported.
 */

/**
 * A module's body has a clock, random numbers and a process dictionary, but no messages or processes, and so no Agent.
 * `@on_load` runs at compile time.
 *
 * @difference Compilation
 */

/**
 * In a file of a project, a module's body also has Logger, whose output is dropped, and ETS tables that end with the file.
 * `Process.whereis` finds nothing there, and is unsupported in the tests of an application.
 *
 * @difference Compilation
 */

import { createPrng } from "#beam/base/index.ts";
import { type Context, Pid, Ref, type TableKey, type Term } from "#beam/kernel/index.ts";
import { termKey } from "#beam/otp/index.ts";
import { dictionaryOf } from "../runtime/dictionary.ts";
import { raiseNoProcess } from "../runtime/errors.ts";
import type { Program } from "../runtime/modules.ts";

const SELF = new Pid(0, 0, -1);

type Rows = Map<string, readonly [TableKey, Term]>;
type Parts = Readonly<Record<string | symbol, unknown>>;

function sharedParts({ id }: Program): Parts {
  const random = createPrng("compiler", id);
  // Far from the serials of a run, and from those of other compilations.
  let serial = 2 ** 32 + random.nextUint32();
  return {
    self: SELF,
    node: SELF.node,
    code: new Map(),
    now: () => 0,
    systemTimeUs: () => 0,
    draw: () => random.nextUint32(),
    makeRef: () => new Ref(SELF.node, serial++),
  };
}

function tableParts(dictionary: Rows, hasEts: boolean): Parts {
  const tables = new Map([[dictionaryOf(SELF), dictionary]]);
  const find = (table: string): Rows | undefined =>
    tables.get(table) ?? (hasEts && table.startsWith("$ets") ? undefined : raiseNoProcess());
  return {
    tableNew: (table: string) => tables.set(table, find(table) ?? new Map()),
    tableDrop: (table: string) => tables.delete(table),
    tableExists: (table: string) => find(table) !== undefined,
    tableOwner: (table: string) => find(table) && SELF,
    // Only a process can be an heir, and there is no other.
    tableSetHeir: () => undefined,
    tableGet: (table: string, key: TableKey) => find(table)?.get(termKey(key))?.[1],
    tablePut: (table: string, key: TableKey, value: Term) => find(table)?.set(termKey(key), [key, value]),
    tableDelete: (table: string, key: TableKey) => find(table)?.delete(termKey(key)),
    tableEntries: (table: string) => [...(find(table)?.values() ?? [])],
  };
}

/** Mix starts the application before it compiles the tests, so only then may a name be registered. */
function whereis({ modules }: Program, file: string): undefined {
  const mayRun =
    file.endsWith(".exs") &&
    [...modules.values()].some((one) => one.behaviours?.includes("Elixir.Application"));
  return mayRun ? raiseNoProcess() : undefined;
}

const programs = new WeakMap<Program, { shared: Parts; dictionary: Rows; files: Map<string, Context> }>();

export function compilerContext(program: Program, file: string): Context {
  const own = programs.get(program) ?? {
    shared: sharedParts(program),
    dictionary: new Map(),
    files: new Map(),
  };
  programs.set(program, own);
  let ctx = own.files.get(file);
  if (ctx === undefined) {
    const isProject = program.compileOnDemand !== undefined && program.unchanged === undefined;
    const parts: Parts = {
      ...own.shared,
      ...tableParts(own.dictionary, isProject),
      ...(isProject && { whereis: () => whereis(program, file) }),
    };
    ctx = new Proxy({} as Context, { get: (_, name) => parts[name] ?? raiseNoProcess() });
    own.files.set(file, ctx);
  }
  return ctx;
}
