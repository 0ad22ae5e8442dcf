/** A per-node cache of function and loop lookups by name. */

import { assert, mistake } from "../base/index.ts";
import { type Code, type Entry, findFunction, type Loop, type Module } from "./code.ts";

export class Entries {
  private readonly code: Code;
  private readonly found = new Map<string, Map<string, Entry>>();
  private last: Entry | undefined = undefined;
  private lastLabelled: Entry | undefined = undefined;
  private lastWithLoop: Module | undefined = undefined;

  constructor(code: Code) {
    this.code = code;
  }

  /** Looks up a function. An unknown name is a programmer error and stops the run. */
  get(module: string, fn: string): Entry {
    const { last } = this;
    if (last !== undefined && last.fn === fn && last.module === module) return last;
    this.last = this.found.get(module)?.get(fn) ?? this.add(module, fn);
    return this.last;
  }

  /** Looks up a module's loop. A module without one is a programmer error. */
  loop(module: string): Loop {
    if (this.lastWithLoop?.name !== module) this.lastWithLoop = this.code.get(module);
    return (
      this.lastWithLoop?.loop ?? mistake(`no loop named "${module}": list its module in the scenario's code`)
    );
  }

  /** Returns the entry with another label. Consecutive spawns with the same function and label share one object. */
  labelled(entry: Entry, label: string): Entry {
    const last = this.lastLabelled;
    if (last !== undefined && last.label === label && last.fn === entry.fn && last.module === entry.module)
      return last;
    this.lastLabelled = labelled(entry, label);
    return this.lastLabelled;
  }

  private add(module: string, fn: string): Entry {
    const run = findFunction(this.code, module, fn);
    assert(
      run !== undefined,
      `cannot spawn ${module}:${fn}: no such function; list the module in the scenario's code`,
    );
    const entry = { module, fn, run, label: `${module}:${fn}` };
    const inModule = this.found.get(module) ?? new Map<string, Entry>();
    this.found.set(module, inModule.set(fn, entry));
    return entry;
  }
}

export function labelled({ module, fn, run }: Entry, label: string): Entry {
  return { module, fn, run, label };
}
