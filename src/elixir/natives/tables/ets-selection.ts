/** The functions of `:ets` that take a pattern or a match specification. */

import type { Context, Term } from "#beam/kernel/index.ts";
import { argumentError, badArgument } from "../../runtime/errors.ts";
import { COST_NS, countWork } from "../../runtime/work.ts";
import { isTuple, type Tuple } from "../../terms/kinds.ts";
import { EMPTY, listOf } from "../../terms/lists.ts";
import { compare, same } from "../../terms/order.ts";
import { integerArgument, listArgument } from "../arguments.ts";
import {
  END_OF_TABLE,
  type EtsTable,
  type Operations,
  readable,
  refuseType,
  traverse,
  writable,
} from "./ets-store.ts";
import { compileMatchSpec, isLiteral, type MatchSpec } from "./match-spec.ts";

const refuseSpec = (position = 2): never => badArgument(position, "not a valid match specification");
const specArgument = (spec: Term, position = 2): MatchSpec => compileMatchSpec(spec) ?? refuseSpec(position);

function specOfPattern(pattern: Term, result: Term): Term {
  const spec = listOf([[pattern, EMPTY, listOf([result])]]);
  return compileMatchSpec(spec) === undefined ? argumentError("argument error") : spec;
}

/** Compares all keys that match `pattern` with `key`. NaN when that cannot be told, which holds for one range of keys. */
function compareToKey(pattern: Term, key: Term, isStrict: boolean): number {
  if (!isTuple(pattern)) return isLiteral(pattern) ? compare(pattern, key, isStrict) : Number.NaN;
  if (!isTuple(key) || key.length !== pattern.length) return compare(pattern, key, isStrict);
  let order = 0;
  for (let index = 0; order === 0 && index < key.length; index++)
    order = compareToKey(pattern[index], key[index], isStrict);
  return order;
}

type Scan = {
  readonly isReversed?: boolean;
  /** Only keys beyond this one are visited. */
  readonly after?: Term;
  /** Returns true to stop. */
  readonly visit: (key: Term, objects: Tuple[]) => boolean;
};

/** Visits the keys that can match. A pattern that binds the key, or its beginning, is not tried on the whole table. */
function scan(table: EtsTable, spec: MatchSpec, { isReversed = false, after, visit }: Scan): void {
  const isStrict = !table.isOrdered;
  const patterns = spec.clauses.map(({ pattern }) => (isTuple(pattern) ? table.keyOf(pattern) : "_"));
  const isAhead = (key: Term): boolean =>
    after === undefined || compare(key, after, isStrict) * (isReversed ? -1 : 1) > 0;
  const mayLie = (key: Term, side: number): boolean =>
    patterns.some((pattern) => !(side * compareToKey(pattern, key, isStrict) <= 0));
  traverse(table.root, {
    isReversed,
    wantsBelow: (key) => (isReversed || isAhead(key)) && mayLie(key, -1),
    wantsAbove: (key) => (!isReversed || isAhead(key)) && mayLie(key, 1),
    visit(key, objects) {
      countWork(COST_NS.entry);
      return (
        isAhead(key) && patterns.some((one) => !compareToKey(one, key, isStrict)) && visit(key, objects())
      );
    },
  });
}

/** `found` holds the results of a bag's last key that did not fit. */
type Continuation = readonly [
  table: Term,
  spec: Term,
  limit: number,
  isReversed: boolean,
  after: readonly [Term] | readonly [],
  found: Tuple,
];

function selectFrom(ctx: Context, [handle, given, limit, isReversed, [after], found]: Continuation): Tuple {
  const table = readable(ctx, handle);
  const spec = specArgument(given);
  const results = [...found];
  let last = after;
  const visit = (key: Term, objects: readonly Tuple[]): boolean => {
    last = key;
    for (const result of objects.map(spec.run)) if (result !== undefined) results.push(result);
    return results.length >= limit;
  };
  if (results.length < limit) scan(table, spec, { isReversed: isReversed && table.isOrdered, after, visit });
  const rest = [table.options.id, given, limit, isReversed, [last], results.slice(limit)];
  return [listOf(results.slice(0, limit)), results.length < limit ? END_OF_TABLE : rest];
}

function nextChunk(ctx: Context, continuation: Term): Term {
  if (continuation === END_OF_TABLE) return END_OF_TABLE;
  const isValid =
    isTuple(continuation) &&
    continuation.length === 6 &&
    continuation.slice(4).every((part) => isTuple(part));
  if (!isValid) badArgument(1, "invalid continuation");
  const chunk = selectFrom(ctx, continuation as Continuation);
  return same(chunk[0], EMPTY) ? END_OF_TABLE : chunk;
}

function selecting(name: string, specOf: (given: Term) => Term, isReversed = false): Operations {
  return {
    [`${name}/1`]: nextChunk,
    [`${name}/2`]: (ctx, handle, given) =>
      selectFrom(ctx, [handle, specOf(given), Infinity, isReversed, [], []])[0],
    [`${name}/3`]: (ctx, handle, given, limit) =>
      nextChunk(ctx, [handle, specOf(given), integerArgument(limit, 3, 1), isReversed, [], []]),
  };
}

/** Counts the objects with a result that is `wanted`, and puts `replacement` of that result in the place of each. */
function rewrite(
  table: EtsTable,
  spec: MatchSpec,
  isWanted: (result: Term) => boolean,
  replacement: (result: Term) => Tuple[],
): number {
  let count = 0;
  const visit = (key: Term, objects: readonly Tuple[]): boolean => {
    const before = count;
    const rewritten = objects.flatMap((object) => {
      const result = spec.run(object);
      if (!isWanted(result)) return [object];
      count++;
      return replacement(result);
    });
    if (count > before) table.setObjects(key, rewritten);
    return false;
  };
  scan(table, spec, { visit });
  return count;
}

function selectDelete(ctx: Context, handle: Term, spec: Term): number {
  const table = writable(ctx, handle);
  const count = rewrite(
    table,
    specArgument(spec),
    (result) => result === true,
    () => [],
  );
  table.save(ctx);
  return count;
}

/** Whether an expression is sure to rebuild what the pattern matched. */
function rebuilds(expression: Term, pattern: Term): boolean {
  if (!isTuple(expression)) return pattern !== "_" && same(expression, pattern);
  const [first, constant] = expression;
  if (first === "const") return isLiteral(pattern) && same(constant, pattern);
  return (
    isTuple(first) &&
    isTuple(pattern) &&
    first.length === pattern.length &&
    first.every((part, index) => rebuilds(part, pattern[index]))
  );
}

function keepsKey(table: EtsTable, pattern: Term, result: Term): boolean {
  if (result === "$_") return true;
  if (!isTuple(result)) return false;
  const [first, constant] = result;
  const key = isTuple(pattern) ? table.keyOf(pattern) : "_";
  if (first === "const") return isTuple(constant) && rebuilds(["const", table.keyOf(constant)], key);
  if (!isTuple(first)) return false;
  return (
    same(table.keyOf(first), ["element", table.options.keypos, "$_"]) || rebuilds(table.keyOf(first), key)
  );
}

function selectReplace(ctx: Context, handle: Term, given: Term): number {
  const table = writable(ctx, handle);
  if (table.options.type === "bag") refuseType();
  const spec = specArgument(given);
  if (!spec.clauses.every(({ pattern, result }) => keepsKey(table, pattern, result))) refuseSpec();
  const count = rewrite(table, spec, isTuple, (result) => [result as Tuple]);
  table.save(ctx);
  return count;
}

export const ETS_SELECTION: Operations = {
  ...selecting("select", (spec) => spec),
  ...selecting("select_reverse", (spec) => spec, true),
  ...selecting("match", (pattern) => specOfPattern(pattern, "$$")),
  ...selecting("match_object", (pattern) => specOfPattern(pattern, "$_")),
  "select_count/2": (ctx, handle, spec) => {
    const [results] = selectFrom(ctx, [handle, spec, Infinity, false, [], []]);
    return listArgument(results).filter((result) => result === true).length;
  },
  "select_delete/2": selectDelete,
  "select_replace/2": selectReplace,
  "match_delete/2": (ctx, handle, pattern) => {
    selectDelete(ctx, handle, specOfPattern(pattern, true));
    return true;
  },
  // A compiled specification is opaque, so it can be the specification itself.
  "match_spec_compile/1": (_ctx, spec) => specArgument(spec, 1) && spec,
  "match_spec_run/2": (_ctx, objects, spec) => {
    const results = listArgument(objects).map(specArgument(spec).run);
    return listOf(results.filter((result) => result !== undefined));
  },
};
