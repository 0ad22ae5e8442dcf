/** Pattern matching and the choice of a clause, on values that may be unknown. */

import { Raise, type Term } from "#beam/kernel/index.ts";
import { evaluate as compileAndRun } from "../compiler/modules.ts";
import { keyOf } from "../compiler/scope.ts";
import {
  ANY,
  type Ast,
  argument,
  arrow,
  type Call,
  caseOf,
  isCall,
  list,
  literal,
  mapChildren,
  NIL,
  type Variable,
} from "../syntax/ast.ts";
import { binary } from "../terms/binaries.ts";
import { isBinary, isCons, isMap, isTuple, type Tuple } from "../terms/kinds.ts";
import { head, itemsOf, tail } from "../terms/lists.ts";
import { mapGet } from "../terms/maps.ts";
import { same } from "../terms/order.ts";
import { type Clause, type Env, evaluate, inner, locate } from "./evaluation.ts";
import { briefly, describe, isSpread, isUnknown, type Unknown } from "./unknown.ts";

interface Match {
  readonly env: Env;
  readonly bound: Map<string, Term>;
  /** What the match also needs to be true. They are asked only if all that is known matches. */
  readonly doubts: ((preferred: boolean | undefined) => boolean)[];
  /** The doubts that compare an unknown with a constant, as the value and the constant. */
  readonly equalities: (readonly [Term, Term])[];
}

function variablesIn(ast: Ast): Variable[] {
  if (ast.kind === "variable") return ast.name === "__MODULE__" ? [] : [ast];
  if (ast.kind === "list") return ast.items.flatMap(variablesIn);
  if (ast.kind === "literal" || isCall(ast, "^") || isCall(ast, "@")) return [];
  return (isCall(ast, "::", 2) ? ast.args.slice(0, 1) : ast.args).flatMap(variablesIn);
}

function shapeOf(ast: Ast): string {
  if (ast.kind === "literal") return describe(ast.value);
  if (ast.kind === "list") return `[${ast.items.map(shapeOf).join(", ")}]`;
  if (ast.kind === "variable") return ast.name;
  const parts = ast.args.map(shapeOf);
  if (isCall(ast, "__aliases__")) return parts.join(".").replaceAll(":", "");
  if (isCall(ast, "{}") || isCall(ast, "%{}")) return `${ast.target.slice(0, -1)}${parts.join(", ")}}`;
  return typeof ast.target === "string" && parts.length === 2 ? parts.join(` ${ast.target} `) : "…";
}

/** A call is assumed to return the shape that the code expects of a success. */
function doubt(pattern: Ast, value: Unknown, { env, bound, doubts }: Match): true {
  const { run } = env;
  const shape = shapeOf(pattern);
  for (const variable of variablesIn(pattern))
    bound.set(keyOf(variable), run.unknown(`${variable.name} of ${briefly(value)}`));
  const isLikely =
    !run.assumptions.isUnset(value) && !value.isEmptyByDefault && !/^(\{:error\b|")/.test(shape);
  doubts.push((preferred) =>
    run.assumptions.ask(value.label, shape, preferred ?? isLikely, [
      `matches ${shape}`,
      `does not match ${shape}`,
    ]),
  );
  return true;
}

function matchValue(expected: Term, value: Term, { env, doubts, equalities }: Match): boolean {
  if (!isUnknown(value) && !isUnknown(expected)) return same(expected, value);
  doubts.push((preferred) => env.run.assumptions.equals(value, expected, preferred));
  equalities.push([value, expected]);
  return true;
}

function matchList(items: readonly Ast[], value: Term, state: Match): boolean {
  const last = items.at(-1);
  const [leading, end] = isCall(last, "|", 2)
    ? [[...items.slice(0, -1), argument(last, 0)], argument(last, 1)]
    : [items];
  let rest = value;
  for (const [index, item] of leading.entries()) {
    if (!isCons(rest)) return false;
    if (isSpread(head(rest))) return doubt(list(items.slice(index)), head(rest) as Unknown, state);
    if (!matchOne(item, head(rest), state)) return false;
    rest = tail(rest);
  }
  return end === undefined ? itemsOf(rest)?.every(isSpread) === true : matchOne(end, rest, state);
}

/** A struct whose module is missing has fields that only its definition would tell. */
export function fieldOf(map: Term, key: Term, { run }: Env): Term {
  const value = isMap(map) ? mapGet(map, key) : undefined;
  const struct = value === undefined && isMap(map) ? mapGet(map, "__struct__") : undefined;
  if (struct === undefined || run.findModule(struct)?.struct !== undefined) return value;
  return run.unknown(`%${describe(struct)}{}.${describe(key).replace(/^:/, "")}`);
}

function matchMap({ args }: Call, value: Term, state: Match): boolean {
  const matchEntry = (pair: Ast): boolean => {
    const field = fieldOf(value, evaluate(argument(pair as Call, 0), state.env), state.env);
    return field !== undefined && matchOne(argument(pair as Call, 1), field, state);
  };
  return isMap(value) && args.every(matchEntry);
}

/** The compiler knows bit syntax. */
function matchBits(pattern: Call, value: Term, { env, bound }: Match): boolean {
  const fixed = (ast: Ast): Ast =>
    isCall(ast, "^") || isCall(ast, "@") ? literal(evaluate(ast, env)) : mapChildren(ast, fixed);
  const variables = variablesIn(pattern).filter(({ name }) => name !== "_");
  const clauses = [arrow([fixed(pattern)], list(variables)), arrow([ANY], NIL)];
  const values = itemsOf(compileAndRun(caseOf(literal(value), clauses, pattern.line), env.scope, [])[0]);
  for (const [index, variable] of variables.entries()) bound.set(keyOf(variable), values?.[index]);
  return values !== undefined;
}

function matchCall(pattern: Call, value: Term, state: Match): boolean {
  const [first, second] = [argument(pattern, 0), argument(pattern, 1)];
  switch (pattern.target) {
    case "{}":
      return isTuple(value) && value.length === pattern.args.length && matchAll(pattern.args, value, state);
    case "%{}":
      return matchMap(pattern, value, state);
    case "%": {
      const name = isMap(value) ? mapGet(value, "__struct__") : undefined;
      return name !== undefined && matchOne(first, name, state) && matchOne(second, value, state);
    }
    case "<>": {
      const prefix = evaluate(first, state.env);
      const isPrefix = isBinary(value) && isBinary(prefix) && value.bytes.startsWith(prefix.bytes);
      return isPrefix && matchOne(second, binary(value.bytes.slice(prefix.bytes.length)), state);
    }
    case "<<>>":
      return matchBits(pattern, value, state);
    default:
      // A macro, such as a record's.
      return doubt(pattern, state.env.run.unknown(describe(value)), state);
  }
}

function matchOne(pattern: Ast, given: Term, state: Match): boolean {
  const { env, bound } = state;
  const value = env.run.assumptions.resolved(given);
  if (pattern.kind === "variable" && pattern.name !== "__MODULE__") {
    const key = keyOf(pattern);
    if (pattern.name !== "_" && bound.has(key)) return matchValue(bound.get(key), value, state);
    bound.set(key, value);
    return true;
  }
  if (isCall(pattern, "=", 2)) return pattern.args.every((side) => matchOne(side, value, state));
  const isContainer =
    pattern.kind === "list"
      ? pattern.items.length > 0
      : ["{}", "%{}", "%"].some((form) => isCall(pattern, form));
  if (!isContainer && variablesIn(pattern).length === 0)
    return matchValue(evaluate(pattern, env), value, state);
  if (isUnknown(value)) return doubt(pattern, value, state);
  return pattern.kind === "list"
    ? matchList(pattern.items, value, state)
    : matchCall(pattern as Call, value, state);
}

function matchAll(patterns: readonly Ast[], values: Tuple, state: Match): boolean {
  return patterns.every((pattern, index) => matchOne(pattern, values[index], state));
}

interface MatchOptions {
  readonly isRequired?: boolean;
  /** The required match is one of several clauses, so its constants are an assumption that the rest of the code must share. */
  readonly isChoice?: boolean;
  readonly preferred?: boolean | undefined;
}

/** Binds the variables in `env`. Where a mismatch could only raise, `isRequired` takes every doubt as settled. */
export function matches(
  patterns: readonly Ast[],
  values: Tuple,
  env: Env,
  { isRequired = true, isChoice = false, preferred }: MatchOptions = {},
): boolean {
  const state: Match = { env, bound: new Map(), doubts: [], equalities: [] };
  const { place, assumptions } = env.run;
  const isPossible = matchAll(patterns, values, state);
  env.run.place = place;
  if (!isPossible) return false;
  const isSettled = isRequired
    ? !isChoice || state.equalities.every((pair) => assumptions.mustEqual(...pair))
    : state.doubts.every((settle) => settle(preferred));
  if (!isSettled) return false;
  for (const [key, value] of state.bound) env.variables.set(key, value);
  return true;
}

function passes(guard: Ast | undefined, env: Env): boolean {
  if (guard === undefined) return true;
  if (isCall(guard, "when", 2)) return guard.args.some((one) => passes(one, env));
  try {
    return env.run.assumptions.isTruthy(evaluate(guard, env));
  } catch (thrown) {
    if (thrown instanceof Raise) return false;
    throw thrown;
  }
}

export function alwaysRaises(ast: Ast | undefined): boolean {
  if (isCall(ast, "__block__")) return alwaysRaises(ast.args.at(-1));
  return ["raise", "reraise", "exit"].some((name) => isCall(ast, name));
}

export function clauseOf(head: readonly Ast[], body: Ast): Clause {
  const [only] = head;
  if (!isCall(only, "when")) return { patterns: head, guard: undefined, body };
  return { patterns: only.args.slice(0, -1), guard: only.args.at(-1), body };
}

export function clausesIn(ast: Ast | undefined): Clause[] {
  return (ast?.kind === "list" ? ast.items : []).flatMap((item) => {
    const head = isCall(item, "->", 2) ? item.args[0] : undefined;
    return head?.kind === "list" ? clauseOf(head.items, argument(item as Call, 1)) : [];
  });
}

/** The first clause that matches, with its variables. `isTotal` says that it is an error if none does. */
export function choose<One extends Clause>(
  clauses: readonly One[],
  args: Tuple,
  envOf: (clause: One) => Env,
  isTotal = true,
): readonly [Ast, Env] | undefined {
  const lastUseful = clauses.findLastIndex(({ body }) => !alwaysRaises(body));
  for (const [index, clause] of clauses.entries()) {
    envOf(clause).run.spend(1);
    const env = inner(envOf(clause));
    const isLast = isTotal && index >= lastUseful;
    const preferred = alwaysRaises(clause.body) ? false : undefined;
    locate(env, clause.line ?? 0);
    const options = { isRequired: isLast, isChoice: clauses.length > 1, preferred };
    if (matches(clause.patterns, args, env, options) && passes(clause.guard, env)) return [clause.body, env];
  }
  return undefined;
}
