/**
 * Evaluates the guards and bodies of match specifications that `checkClauses` has accepted.
 *
 * A call that fails makes the whole guard false. In a body it yields the atom `EXIT` in its place and evaluation goes on.
 * `andalso` and `orelse` stop at the first operand that decides; `and` and `or` evaluate all of them.
 */

import { error, type Term } from "../../kernel/index.ts";
import { listItems, listTerm, type MapEntry, mapEntries } from "../boxed-terms.ts";
import { mapTerm } from "../map-term.ts";
import { toTerm, type Value } from "./match-arithmetic.ts";
import { FAILED, findFunction, type MatchScope } from "./match-functions.ts";

/** Values of `$1`, `$2`… and of `$_`, the whole term. */
export type Bindings = Record<string, Term>;

type Environment = { readonly bindings: Bindings; readonly scope: MatchScope; readonly isBody: boolean };
type Outcome = Value | typeof FAILED;

export const CONNECTIVES: readonly Term[] = ["and", "or", "andalso", "orelse"];

/** Whether every guard is `true`. */
export function holds(guards: readonly Term[], bindings: Bindings, scope: MatchScope): boolean {
  return guards.every((guard) => evaluate(guard, { bindings, scope, isBody: false }) === true);
}

/** The value of a body's last expression. */
export function bodyValue(body: readonly Term[], bindings: Bindings, scope: MatchScope): Term {
  return toTerm(evaluate(body.at(-1), { bindings, scope, isBody: true }) as Value);
}

function evaluate(expression: Term, env: Environment): Outcome {
  if (expression === "$$") return allVariables(env);
  if (typeof expression === "string")
    return Object.hasOwn(env.bindings, expression) ? env.bindings[expression] : expression;
  if (Array.isArray(expression)) {
    const [head, ...operands] = expression as readonly Term[];
    if (Array.isArray(head)) return build(head, env, (parts) => parts);
    const result = call(head as string, operands, env);
    return result === FAILED && env.isBody ? "EXIT" : result;
  }
  const items = listItems(expression);
  if (items !== undefined) return build(items, env, listTerm);
  const entries = mapEntries(expression);
  return entries === undefined ? expression : build(entries.flat(), env, (parts) => mapTerm(pairs(parts)));
}

function pairs(parts: readonly Term[]): MapEntry[] {
  return Array.from({ length: parts.length / 2 }, (_, index) => [parts[2 * index], parts[2 * index + 1]]);
}

/** `$$`: the values of all variables, in the order of their numbers. */
function allVariables({ bindings, scope }: Environment): Term {
  const names = Object.keys(bindings).filter((name) => name !== "$_");
  const values = names.sort((a, b) => Number(a.slice(1)) - Number(b.slice(1))).map((name) => bindings[name]);
  return scope.hasBoxedTerms ? listTerm(values) : values;
}

function evaluateAll(expressions: readonly Term[], env: Environment): Value[] | typeof FAILED {
  const values = expressions.map((expression) => evaluate(expression, env));
  return values.includes(FAILED) ? FAILED : (values as Value[]);
}

function build(parts: readonly Term[], env: Environment, make: (values: Term[]) => Term): Outcome {
  const values = evaluateAll(parts, env);
  return values === FAILED ? FAILED : make(values.map(toTerm));
}

function call(name: string, operands: readonly Term[], env: Environment): Outcome {
  if (name === "const") return operands[0];
  if (name === "andalso" || name === "orelse") return shortCircuit(operands, env, name === "orelse");
  const values = evaluateAll(operands, env);
  if (values === FAILED) return FAILED;
  if (name !== "and" && name !== "or")
    return (findFunction(name, values.length, env.scope) ?? error("badarg"))(...values);
  if (values.some((value) => typeof value !== "boolean")) return FAILED;
  return name === "and" ? !values.includes(false) : values.includes(true);
}

/** `decisive` is the value that ends the evaluation. The last operand may be any term. */
function shortCircuit(operands: readonly Term[], env: Environment, decisive: boolean): Outcome {
  for (const operand of operands.slice(0, -1)) {
    const value = evaluate(operand, env);
    if (typeof value !== "boolean") return FAILED;
    if (value === decisive) return decisive;
  }
  return evaluate(operands.at(-1), env);
}
