/**
 * What a module's body and its macros have of a process: a dictionary, a clock that stands at the beginning of a run, random
 * numbers and unique integers. Anything whose effect the run would miss, such as a table or a message, stays unsupported.
 */

import { createPrng } from "../../engine/base/index.ts";
import { type Context, Pid, Ref, type TableKey, type Term } from "../../engine/kernel/index.ts";
import { termKey } from "../../engine/otp/index.ts";
import { dictionaryOf } from "../runtime/dictionary.ts";
import { raiseNoProcess } from "../runtime/errors.ts";
import type { Program } from "../runtime/modules.ts";

const SELF = new Pid(0, 0, -1);

function create({ id }: Program): Context {
  const random = createPrng("compiler", id);
  const rows = new Map<string, readonly [TableKey, Term]>();
  const rowsOf = (table: string): typeof rows => (table === dictionaryOf(SELF) ? rows : raiseNoProcess());
  // Far from the serials of a run, and from those of other compilations.
  let serial = 2 ** 32 + random.nextUint32();
  const parts: Readonly<Record<string | symbol, unknown>> = {
    self: SELF,
    code: new Map(),
    now: () => 0,
    systemTimeUs: () => 0,
    draw: () => random.nextUint32(),
    makeRef: () => new Ref(0, serial++),
    tableNew: rowsOf,
    tableExists: (table: string) => rowsOf(table).size > 0,
    tableGet: (table: string, key: TableKey) => rowsOf(table).get(termKey(key))?.[1],
    tablePut: (table: string, key: TableKey, value: Term) => rowsOf(table).set(termKey(key), [key, value]),
    tableDelete: (table: string, key: TableKey) => rowsOf(table).delete(termKey(key)),
    tableEntries: (table: string) => [...rowsOf(table).values()],
  };
  return new Proxy({} as Context, { get: (_, name) => parts[name] ?? raiseNoProcess() });
}

const contexts = new WeakMap<Program, Context>();

export function compilerContext(program: Program): Context {
  const ctx = contexts.get(program) ?? create(program);
  contexts.set(program, ctx);
  return ctx;
}
