/**
 * Code that a node compiles while it runs: `defmodule` in a function, `Module.create` and `Code.eval_string`.
 *
 * A program never changes. The node's table has the list of its changes as plain data, and each change makes a new program
 * of the one before it. So the changes rewind with the node, and other nodes do not see them.
 */

/**
 * Code that is compiled at run time changes only its own node. Elixir's own modules cannot be redefined, nor can a
 * script's module that has a struct or macros, except in a console.
 *
 * @difference Compilation
 */

import { createLanes, mixString } from "#beam/base/index.ts";
import type { Context, Term } from "#beam/kernel/index.ts";
import { termKey } from "#beam/otp/index.ts";
import { isCons, isFun, isMap, isPid, isRef, isTuple, type Tuple } from "../terms/kinds.ts";
import { head, tail } from "../terms/lists.ts";
import { entriesOf } from "../terms/map-entries.ts";
import { SITES } from "./closures.ts";
import { MACHINE } from "./machine.ts";
import { activate, activeProgram, copyOfUnavailable, type ElixirModule, type Program } from "./modules.ts";
import { raiseUnsupported } from "./unsupported.ts";

const TABLE = "$code_changes";
/**
 * Times that a node may compile code while it runs.
 *
 * @limit Elixir
 */
const CHANGES_MAX = 2000;

/** `kind` is a key of `CHANGE_KINDS`, and `digest` covers this change and all before it. */
type Change = readonly [digest: string, kind: string, args: Tuple];

export type OpenProgram = Program & { readonly modules: Map<string, ElixirModule> };

/** Each compiles into the program that it is given, which is active, and returns a result for the process. */
export const CHANGE_KINDS = new Map<string, (program: OpenProgram, ...args: Term[]) => Term>();

interface Made {
  readonly program: Program;
  readonly result: Term;
  /** The latest change that is known to lead here. */
  change: Change;
  /** The ids of the programs that were made of this one. */
  readonly next: Set<string>;
}

/** By the id of the first program and the digest of the changes. */
const made = new Map<string, Made>();

export function digestOf(texts: readonly string[]): string {
  const lanes = createLanes();
  for (const text of texts) mixString(lanes, text);
  return [...lanes].map((lane) => (lane >>> 0).toString(36)).join("");
}

const idOf = (first: Program, [digest]: Change): string => `${first.id}+${digest}`;

function identifiersIn(args: Tuple): Term[] {
  const found: Term[] = [];
  for (const pending: Term[] = [args]; pending.length > 0;) {
    const term = pending.pop();
    if (isPid(term) || isRef(term)) found.push(term);
    else if (isTuple(term)) for (const item of term) pending.push(item);
    else if (isCons(term)) pending.push(head(term), tail(term));
    else if (isFun(term)) pending.push(term.env);
    else if (isMap(term)) pending.push(entriesOf(term));
  }
  return found;
}

/** Code holds its pids and references as constants. Another run has the same numbers, but the kernel goes by identity. */
function hasSameIdentifiers(left: Change, right: Change): boolean {
  const others = identifiersIn(right[2]);
  return identifiersIn(left[2]).every((one, index) => one === others[index]);
}

function forget(id: string): void {
  for (const later of made.get(id)?.next ?? []) forget(later);
  made.delete(id);
  for (const site of SITES.keys()) if (site.startsWith(`${id}:`)) SITES.delete(site);
}

function applied(before: Program, change: Change): Made {
  const first = before.unchanged ?? before;
  const id = idOf(first, change);
  if (!hasSameIdentifiers(made.get(id)?.change ?? change, change)) forget(id);
  let known = made.get(id);
  if (known === undefined) {
    const program: OpenProgram = {
      ...before,
      id,
      unchanged: first,
      modules: new Map(before.modules),
      atoms: new Set(before.atoms),
      unavailable: copyOfUnavailable(before),
    };
    const outer = activate(program);
    try {
      known = {
        program,
        result: CHANGE_KINDS.get(change[1])?.(program, ...change[2]),
        change,
        next: new Set(),
      };
    } finally {
      activate(outer);
    }
    made.set(id, known);
    made.get(before.id)?.next.add(id);
  }
  known.change = change;
  return known;
}

const changesOf = (ctx: Context): readonly Change[] =>
  ctx.tableExists(TABLE) ? (ctx.tableGet(TABLE, 0) as readonly Change[]) : [];

/** A test asks its peers to compile by RPC, which the compiler does not see as a use of `Code`. */
const mayChange = (ctx: Context, program: Program): boolean =>
  program.mayChange === true || (MACHINE.nodeNames !== undefined && ctx.node > 0);

/** The program of the process's node, which began with `first`. */
export function withChanges(ctx: Context, first: Program): Program {
  const changes = mayChange(ctx, first) ? changesOf(ctx) : [];
  const last = changes.at(-1);
  if (last === undefined) return first;
  const known = made.get(idOf(first, last));
  return known?.change === last
    ? known.program
    : changes.reduce((program, change) => applied(program, change).program, first);
}

/** Changes the program of the process's node. If the compiler throws, nothing has changed. */
export function changeCode(ctx: Context, kind: string, args: Tuple): Term {
  const before = activeProgram();
  // No other node looks for the table.
  if (!mayChange(ctx, before)) raiseUnsupported("compiling code through a dynamic call");
  const changes = changesOf(ctx);
  if (changes.length === CHANGES_MAX)
    raiseUnsupported(`compiling code more than ${CHANGES_MAX} times on one node`);
  const change: Change = [digestOf([changes.at(-1)?.[0] ?? "", kind, termKey(args)]), kind, args];
  const { program, result } = applied(before, change);
  ctx.tableNew(TABLE, { access: "public", outlivesOwner: true });
  ctx.tablePut(TABLE, 0, [...changes, change]);
  activate(program);
  return result;
}
