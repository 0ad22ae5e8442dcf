/** Branches, comprehensions and `try`. */

import { error, Raise, type Term } from "#beam/kernel/index.ts";
import { traced } from "../runtime/errors.ts";
import { type Ast, argument, type Call, isCall, keywordsIn, NIL, splitOptions } from "../syntax/ast.ts";
import { itemsOf, listOf } from "../terms/lists.ts";
import { structName } from "../terms/maps.ts";
import { type Env, evaluate, inner, locate } from "./evaluation.ts";
import { alwaysRaises, choose, clauseOf, clausesIn, matches } from "./patterns.ts";
import { isSpread, isUnknown, itemsOrSpread } from "./unknown.ts";

export type Form = (node: Call, env: Env) => Term;

const ENUM = "Elixir.Enum";

/** The answer that avoids a branch which only raises. */
function preference(ifTruthy: Ast | undefined, ifFalsy: Ast | undefined): boolean | undefined {
  return alwaysRaises(ifTruthy) ? false : alwaysRaises(ifFalsy) ? true : undefined;
}

function holds(condition: Ast, env: Env, line: number, preferred?: boolean): boolean {
  const value = evaluate(condition, env);
  locate(env, line);
  return env.run.assumptions.isTruthy(value, preferred);
}

function branchOn(value: Term, clauses: Ast | undefined, env: Env, failure: string): Term {
  return evaluate(...(choose(clausesIn(clauses), [value], () => env) ?? error([failure, value])));
}

const conditional: Form = (node, env) => {
  const blocks = splitOptions(node.args.slice(1))[1];
  const [yes, no] = (node.target === "if" ? ["do", "else"] : ["else", "do"]).map((key) => blocks.get(key));
  const isTrue = holds(argument(node, 0), env, node.line, preference(yes, no));
  return evaluate((isTrue ? yes : no) ?? NIL, inner(env));
};

const shortCircuit: Form = (node, env) => {
  const isAnd = node.target === "&&" || node.target === "and";
  const [left, right] = [evaluate(argument(node, 0), env), argument(node, 1)];
  locate(env, node.line);
  const isTrue = env.run.assumptions.isTruthy(left, alwaysRaises(right) ? !isAnd : undefined);
  if (isTrue === isAnd) return evaluate(right, inner(env));
  return isUnknown(left) && !isTrue ? (node.target === "and" ? false : null) : left;
};

const caseForm: Form = (node, env) => {
  const value = evaluate(argument(node, 0), env);
  locate(env, node.line);
  return branchOn(value, keywordsIn(node.args[1])?.get("do"), env, "case_clause");
};

const cond: Form = (node, env) => {
  for (const { patterns, body } of clausesIn(keywordsIn(node.args[0])?.get("do"))) {
    const [condition = NIL] = patterns;
    const local = inner(env);
    const line = "line" in condition ? condition.line : node.line;
    if (holds(condition, local, line, preference(body, undefined))) return evaluate(body, local);
  }
  return error("cond_clause");
};

/** The environment after `pattern <- value`, if it matches. */
function bind(step: Call, value: Term, env: Env): Env | undefined {
  locate(env, step.line);
  return choose([clauseOf([argument(step, 0)], NIL)], [value], () => env, false)?.[1];
}

const withForm: Form = (node, outer) => {
  const [steps, blocks] = splitOptions(node.args);
  let env = inner(outer);
  for (const step of steps) {
    const isArrow = isCall(step, "<-", 2);
    const value = evaluate(isArrow ? argument(step, 1) : step, env);
    const next = isArrow ? bind(step, value, env) : env;
    if (next === undefined)
      return blocks.has("else") ? branchOn(value, blocks.get("else"), outer, "else_clause") : value;
    env = next;
  }
  return evaluate(blocks.get("do") ?? NIL, env);
};

/** Calls `visit` for each combination, and `skip` where a generator has items that are not known. */
function generate(
  steps: readonly Ast[],
  env: Env,
  visit: (env: Env) => void,
  skip: (spread: Term) => void,
): void {
  const [step, ...rest] = steps;
  if (step === undefined) visit(env);
  else if (isCall(step, "<-", 2)) {
    const source = evaluate(argument(step, 1), env);
    for (const item of itemsOrSpread(source) ??
      itemsOrSpread(env.run.apply(ENUM, "to_list", [source])) ??
      []) {
      env.run.spend(1);
      const next = isSpread(item) ? undefined : bind(step, item, env);
      if (isSpread(item)) {
        locate(env, step.line);
        env.run.skipLoop(item);
        skip(item);
      }
      if (next !== undefined) generate(rest, next, visit, skip);
    }
  } else if (holds(step, env, "line" in step ? step.line : 0)) generate(rest, env, visit, skip);
}

const comprehension: Form = (node, env) => {
  const [steps, options] = splitOptions(node.args);
  const option = (key: string): Term => evaluate(options.get(key) ?? NIL, env);
  const body = options.get("do") ?? NIL;
  const items: Term[] = [];
  const keep = (item: Term): unknown => items.push(item);
  if (options.has("reduce")) {
    let result = option("reduce");
    const fold = (local: Env): void => {
      result = branchOn(result, body, local, "case_clause");
    };
    generate(steps, inner(env), fold, keep);
    const known = itemsOf(result);
    return items.length === 0
      ? result
      : known === undefined
        ? env.run.unknown("for")
        : listOf([...known, ...items]);
  }
  generate(steps, inner(env), (local) => keep(evaluate(body, local)), keep);
  const all = option("uniq") === true ? env.run.apply(ENUM, "uniq", [listOf(items)]) : listOf(items);
  return options.has("into") ? env.run.apply(ENUM, "into", [all, option("into")]) : all;
};

function recover(raised: Raise, blocks: ReadonlyMap<string, Ast>, env: Env): Term {
  const { class: kind, reason, stack } = traced(raised);
  for (const { patterns, body } of kind === "error" ? clausesIn(blocks.get("rescue")) : []) {
    const exception = env.run.apply("Elixir.Exception", "normalize", [kind, reason, stack]);
    const [head = NIL] = patterns;
    const [variable, types] = isCall(head, "in", 2)
      ? head.args
      : head.kind === "variable"
        ? [head]
        : [undefined, head];
    const wanted = types && evaluate(types, env);
    if (wanted !== undefined && !(itemsOf(wanted) ?? [wanted]).includes(structName(exception))) continue;
    const local = inner(env);
    if (variable !== undefined) matches([variable], [exception], local);
    return evaluate(body, local);
  }
  for (const clause of clausesIn(blocks.get("catch"))) {
    const args = clause.patterns.length === 2 ? [kind, reason] : kind === "throw" ? [reason] : undefined;
    const chosen = args && choose([clause], args, () => env, false);
    if (chosen !== undefined) return evaluate(...chosen);
  }
  throw raised;
}

const tryForm: Form = (node, env) => {
  const blocks = splitOptions(node.args)[1];
  let value: Term;
  try {
    value = evaluate(blocks.get("do") ?? NIL, inner(env));
  } catch (thrown) {
    if (!(thrown instanceof Raise)) throw thrown;
    return recover(thrown, blocks, env);
  } finally {
    evaluate(blocks.get("after") ?? NIL, inner(env));
  }
  return blocks.has("else") ? branchOn(value, blocks.get("else"), env, "try_clause") : value;
};

export const CONTROL_FORMS: Readonly<Record<string, Form>> = {
  if: conditional,
  unless: conditional,
  "&&": shortCircuit,
  "||": shortCircuit,
  and: shortCircuit,
  or: shortCircuit,
  case: caseForm,
  cond,
  with: withForm,
  for: comprehension,
  try: tryForm,
  receive: (_node, { run }) => run.unknown("a received message"),
};
