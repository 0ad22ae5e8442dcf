/** Where a process waits, for `Process.info/2`. */

import type { Pid, Term, WaitingPlace } from "#beam/kernel/index.ts";
import type { Tuple } from "../terms/kinds.ts";
import { EMPTY, listOf } from "../terms/lists.ts";
import { METER } from "../terms/meter.ts";
import { codeById, SITES } from "./closures.ts";
import { realKindOf } from "./elixir-modules.ts";
import { waitFor } from "./machine.ts";
import { ENTRIES_MAX, isSamePlace } from "./stack-trace.ts";

/** The id of a site in the library begins with its module and its function. */
const LIBRARY_SITE = /^([^\s:]+) (\S+)\/(\d+)#/;

const DO_CALL: Tuple = ["gen", "do_call", 4, EMPTY];

/** Where the BEAM has a process that waits in one of these functions of the library. */
const REAL_PLACES: Readonly<Record<string, Tuple>> = {
  "elixir_server.await_start": ["proc_lib", "sync_start", 2, EMPTY],
  "proc_lib.await_ack": ["proc_lib", "sync_start", 2, EMPTY],
  "Elixir.Task.await": ["Elixir.Task", "await_receive", 3, EMPTY],
  "Elixir.Task.await_all": ["Elixir.Task", "await_many", 5, EMPTY],
  "Elixir.Task.outcome": ["Elixir.Task", "yield_receive", 3, EMPTY],
};

/** Undefined for a helper of the library that Elixir does not have. */
function findEntry(site: string): Term {
  const [, module, name, arity] = LIBRARY_SITE.exec(site) ?? [];
  if (module === undefined) return codeById(SITES, site).place;
  if (`${module}.${name}` in REAL_PLACES) return REAL_PLACES[`${module}.${name}`];
  return realKindOf(module, `${name}/${arity}`) === "function"
    ? [module, name, Number(arity), EMPTY]
    : undefined;
}

/** The entries of a call in progress, innermost first. `at` is the user's line that ran last. As on the BEAM, direct recursion gives one entry. */
export function listWaitingStack(frames: readonly Tuple[], at: Term): Tuple {
  const entries: Term[] = [];
  for (let index = frames.length - 1; index >= 0 && entries.length < ENTRIES_MAX; index--) {
    const site = frames[index]?.[0] as string;
    const entry = site === frames[index + 1]?.[0] ? undefined : findEntry(site);
    if (entry !== undefined && !isSamePlace(entries.at(-1), entry)) entries.push(entry);
  }
  return entries.length === 0 && at !== null ? [at] : entries;
}

/** Returns the stack trace of a process, which is empty if it runs no Elixir code and makes no call, as an idle server. */
export function findCurrentStack(pid: Term): Term {
  // The kernel replays the other process, which overwrites `MACHINE`. The caller's code is therefore suspended meanwhile.
  // biome-ignore lint/correctness/useYield: it only needs the suspension
  return waitFor(function* (ctx) {
    const metered = METER.work;
    const waiting = ctx.processInfo(pid as Pid, "waiting_at") as WaitingPlace | undefined;
    METER.work = metered;
    const entries = (waiting?.place ?? []) as Tuple;
    return listOf(waiting?.isCalling === true ? [DO_CALL, ...entries] : entries);
  });
}
