/**
 * Elixir's Registry: a local process registry by key. A `unique` key has one holder, a `duplicate` key many. Entries belong
 * to the registering process and are removed when it exits. All functions are synchronous and send no request.
 *
 * Quirks kept from Elixir: registering one's own unique key again is an error; listeners are notified of `unregister`, even
 * if it removed nothing, but not of exits; a listener name that is not registered makes `register` raise *after* adding the
 * entry; registered processes are linked to the registry and die with it.
 */

import { type Context, error, Pid, reportName, type Term } from "../../kernel/index.ts";
import { listItems, mapEntries } from "../boxed-terms.ts";
import { sameTerm } from "../same-term.ts";
import { type Bindings, CONNECTIVES, holds } from "./match-expression.ts";
import { findFunction, type MatchScope } from "./match-functions.ts";
import { isVariable, type MatchClause, matchPattern, selectTerms } from "./match-spec.ts";
import {
  addEntry,
  addKey,
  allEntries,
  claimKey,
  type Entry,
  entriesOf,
  entriesTable,
  isUnique,
  keysOf,
  optionsOf,
  putEntries,
  putKeys,
  type RegistryOptions,
} from "./registry-tables.ts";

type Registered = readonly ["ok", Pid] | readonly ["error", readonly ["already_registered", Pid]];

/** Registers the calling process. Returns the partition, to which it is now linked, or an error with the key's holder. */
export function registerKey(ctx: Context, registry: string, key: Term, value: Term): Registered {
  const options = optionsOf(ctx, registry);
  const entry: Entry = [ctx.self, value];
  if (options.keys === "unique") {
    const holder = claimKey(ctx, registry, key, entry);
    if (holder !== undefined) return ["error", ["already_registered", holder]];
  } else addEntry(ctx, registry, key, entry);
  ctx.link(options.partition);
  addKey(ctx, registry, ctx.self, key);
  reportName(ctx, {
    kind: options.keys,
    registry,
    key,
    pid: ctx.self,
    isHeld: true,
    tableOwner: options.partition,
  });
  if (options.listeners.length > 0) tell(ctx, options, ["register", registry, key, ctx.self, value]);
  return ["ok", options.partition];
}

/** Removes the caller's entries under this key, if it has any. */
export function unregisterKey(ctx: Context, registry: string, key: Term): "ok" {
  return unregisterWhere(ctx, registry, key, () => true);
}

/** As `unregisterKey`, but only entries whose value matches. Listeners are told when the caller has none left. */
export function unregisterMatch(ctx: Context, registry: string, key: Term, match: ValueMatch): "ok" {
  const fits = matcher(ctx, registry, match);
  return unregisterWhere(ctx, registry, key, (value) => fits([key, ctx.self, value]));
}

/** As `unregisterMatch`, with any test of the value. */
export function unregisterWhere(
  ctx: Context,
  registry: string,
  key: Term,
  isMeant: (value: Term) => boolean,
): "ok" {
  const options = optionsOf(ctx, registry);
  const entries = entriesOf(ctx, registry, key);
  const left = entries.filter(([pid, value]) => pid !== ctx.self || !isMeant(value));
  putEntries(ctx, registry, key, left);
  const kept = left.filter(([pid]) => pid === ctx.self).length;
  const others = keysOf(ctx, registry, ctx.self).filter((one) => !sameTerm(one, key));
  if (left.length < entries.length) {
    putKeys(ctx, registry, ctx.self, [...Array<Term>(kept).fill(key), ...others]);
  }
  if (others.length + kept === 0) ctx.unlink(options.partition);
  if (kept > 0) return "ok";
  reportName(ctx, { kind: options.keys, registry, key, pid: ctx.self, isHeld: false });
  tell(ctx, options, ["unregister", registry, key, ctx.self]);
  return "ok";
}

function tell(ctx: Context, options: RegistryOptions, news: Term): void {
  for (const listener of options.listeners) ctx.send(listener, news);
}

/** The entries under a key, as `[pid, value]`. */
export function lookupKey(ctx: Context, registry: string, key: Term): readonly Entry[] {
  const entries = entriesOf(ctx, registry, key);
  if (entries.length === 1 && ctx.isAlive((entries[0] as Entry)[0])) return entries;
  if (!isUnique(ctx, registry)) return entries;
  return entries.filter(([pid]) => ctx.isAlive(pid));
}

/** Keys of a process, once per entry, the newest first. */
export function registeredKeys(ctx: Context, registry: string, pid: Pid): readonly Term[] {
  if (!(pid instanceof Pid)) error("function_clause");
  optionsOf(ctx, registry);
  return keysOf(ctx, registry, pid);
}

/** Values a process has under a key. */
export function registeredValues(ctx: Context, registry: string, key: Term, pid: Pid): readonly Term[] {
  optionsOf(ctx, registry);
  return entriesOf(ctx, registry, key)
    .filter(([owner]) => owner === pid)
    .map(([, value]) => value);
}

export function countEntries(ctx: Context, registry: string): number {
  return isUnique(ctx, registry) ? ctx.tableSize(entriesTable(registry)) : allEntries(ctx, registry).length;
}

/** Entries under a key whose value matches. */
export function matchEntries(ctx: Context, registry: string, key: Term, match: ValueMatch): readonly Entry[] {
  const fits = matcher(ctx, registry, match);
  return entriesOf(ctx, registry, key).filter(([pid, value]) => fits([key, pid, value]));
}

/** Runs a match specification over all entries, each given as `[key, pid, value]`. */
export function selectEntries(
  ctx: Context,
  registry: string,
  clauses: readonly MatchClause[],
  options: MatchOptions = {},
): readonly Term[] {
  if (!Array.isArray(clauses)) error("function_clause");
  if (!clauses.every((clause) => isTriple(clause) && isTriple(clause[0])))
    error([
      "argument_error",
      "a clause of a registry's match specification is [[key, pid, value], guards, body]",
    ]);
  optionsOf(ctx, registry);
  const scope = scopeOf(ctx, options);
  checkClauses(clauses, scope);
  return selectTerms(allEntries(ctx, registry), clauses, scope, asStored);
}

function isTriple(term: Term): boolean {
  return Array.isArray(term) && term.length === 3;
}

/** Changes the caller's value under a unique key: `[new, old]`, or `"error"` when it has none. */
export function updateValue(
  ctx: Context,
  registry: string,
  key: Term,
  change: (value: Term) => Term,
): readonly [Term, Term] | "error" {
  if (typeof change !== "function") error("function_clause");
  if (optionsOf(ctx, registry).keys !== "unique") error(["argument_error", "update_value needs unique keys"]);
  const entry = entriesOf(ctx, registry, key).find(([pid]) => pid === ctx.self);
  if (entry === undefined) return "error";
  const next = change(entry[1]);
  putEntries(ctx, registry, key, [[ctx.self, next]]);
  return [next, entry[1]];
}

/** Calls `act` with the entries under a key, unless there are none. */
export function dispatch(
  ctx: Context,
  registry: string,
  key: Term,
  act: (entries: readonly Entry[]) => void,
): "ok" {
  if (typeof act !== "function") error("function_clause");
  const entries = lookupKey(ctx, registry, key);
  if (entries.length > 0) act(entries);
  return "ok";
}

type MatchOptions = Partial<Pick<MatchScope, "hasBoxedTerms">>;

/** A pattern for values and guards about its variables. */
type ValueMatch = MatchOptions & { readonly pattern: Term; readonly guards?: readonly Term[] };

function scopeOf(ctx: Context, { hasBoxedTerms = false }: MatchOptions): MatchScope {
  return { self: ctx.self, nodeName: ctx.nodeName, clusterNames: ctx.clusterNames, hasBoxedTerms };
}

/** An entry in its stored form, to which `$_` is bound. */
function asStored(entry: Term): Term {
  const [key, pid, value] = entry as readonly Term[];
  return [key, [pid, value]];
}

/** Validates the arguments of a match and returns a predicate on entries. */
function matcher(
  ctx: Context,
  registry: string,
  match: ValueMatch,
): (entry: readonly [Term, Pid, Term]) => boolean {
  const { pattern, guards = [] } = match;
  if (!Array.isArray(guards)) error("function_clause");
  optionsOf(ctx, registry);
  const scope = scopeOf(ctx, match);
  checkClauses([[pattern, guards, [true]]], scope);
  return (entry) => {
    const bindings: Bindings = { $_: asStored(entry) };
    return matchPattern(pattern, entry[2], bindings) && holds(guards, bindings, scope);
  };
}

// Validates match specifications before use (ets:match_spec_compile): every function must exist with that arity, and every
// variable must be bound by the pattern. One error rejects the whole specification.

/** Raises `badarg` when a clause is invalid. */
export function checkClauses(clauses: readonly MatchClause[], scope: MatchScope): void {
  for (const [pattern, guards, body] of clauses) {
    const bound = new Set<string>();
    collect(pattern, bound);
    if (!Array.isArray(guards) || !Array.isArray(body) || body.length === 0) error("badarg");
    for (const expression of [...guards, ...body]) checkExpression(expression, bound, scope);
  }
}

/** Adds the variables of a pattern to `bound`. The keys of a map pattern must be literal. */
function collect(pattern: Term, bound: Set<string>): void {
  if (isVariable(pattern)) bound.add(pattern);
  for (const part of Array.isArray(pattern) ? pattern : (listItems(pattern) ?? [])) collect(part, bound);
  for (const [key, value] of mapEntries(pattern) ?? []) {
    if (key === "_" || isVariable(key)) error("badarg");
    collect(value, bound);
  }
}

function checkExpression(expression: Term, bound: ReadonlySet<string>, scope: MatchScope): void {
  if (isVariable(expression) && !bound.has(expression)) error("badarg");
  for (const part of subexpressions(expression, scope)) checkExpression(part, bound, scope);
}

function subexpressions(expression: Term, scope: MatchScope): readonly Term[] {
  if (!Array.isArray(expression)) return listItems(expression) ?? mapEntries(expression)?.flat() ?? [];
  const [head, ...operands] = expression as readonly Term[];
  if (Array.isArray(head) && operands.length === 0) return head;
  if (head === "const" && operands.length === 1) return [];
  const isKnown = CONNECTIVES.includes(head)
    ? operands.length > 0
    : typeof head === "string" && findFunction(head, operands.length, scope) !== undefined;
  return isKnown ? operands : error("badarg");
}
