/** Match specifications: lists of `{pattern, guards, body}` with the variables `:"$0"`, `:"$1"` … and `:_`. */

import { error, Raise, type Term } from "#beam/kernel/index.ts";
import type { Code } from "../../runtime/machine.ts";
import { findExported } from "../../runtime/modules.ts";
import { isCons, isMap, isTuple, type Tuple } from "../../terms/kinds.ts";
import { collectItems, cons, head, itemsOf, listOf, tail } from "../../terms/lists.ts";
import { entriesOf } from "../../terms/map-entries.ts";
import { mapGet, mapOf } from "../../terms/maps.ts";
import { same } from "../../terms/order.ts";

/** By variable; `$_` is the whole object. */
type Bindings = Map<Term, Term>;
type Expression = (bindings: Bindings) => Term;

export interface MatchSpec {
  /** Each clause's pattern, and the last expression of its body. */
  readonly clauses: readonly { readonly pattern: Term; readonly result: Term }[];
  /** The result of the first clause that matches, or undefined. */
  readonly run: (object: Term) => Term;
}

class InvalidSpec extends Error {}

function invalid(): never {
  throw new InvalidSpec();
}

const isVariable = (term: Term): term is `$${number}` =>
  typeof term === "string" && term.startsWith("$") && /^\$(0|[1-9]\d*)$/.test(term);

function partsOf(term: Term): readonly Term[] {
  if (isTuple(term)) return term;
  if (isMap(term)) return entriesOf(term).flat();
  const items: Term[] = [];
  if (isCons(term)) items.push(collectItems(term, items));
  return items;
}

/** Whether a pattern matches only the term that it is. A map also matches larger maps. */
export function isLiteral(pattern: Term): boolean {
  return pattern !== "_" && !isVariable(pattern) && !isMap(pattern) && partsOf(pattern).every(isLiteral);
}

function collectVariables(pattern: Term, variables: Set<string>): Set<string> {
  if (isVariable(pattern)) variables.add(pattern);
  if (isMap(pattern) && entriesOf(pattern).some(([key]) => key === "_" || isVariable(key))) invalid();
  for (const part of partsOf(pattern)) collectVariables(part, variables);
  return variables;
}

function matches(pattern: Term, term: Term, bindings: Bindings): boolean {
  if (pattern === "_") return true;
  if (isVariable(pattern)) {
    if (!bindings.has(pattern)) bindings.set(pattern, term);
    return same(bindings.get(pattern), term);
  }
  if (isTuple(pattern))
    return (
      isTuple(term) &&
      term.length === pattern.length &&
      pattern.every((part, index) => matches(part, term[index], bindings))
    );
  if (isMap(pattern))
    return (
      isMap(term) &&
      entriesOf(pattern).every(
        ([key, part]) => mapGet(term, key) !== undefined && matches(part, mapGet(term, key), bindings),
      )
    );
  return isCons(pattern) ? matchesList(pattern, term, bindings) : same(pattern, term);
}

function matchesList(pattern: Term, term: Term, bindings: Bindings): boolean {
  let [wanted, rest] = [pattern, term];
  for (; isCons(wanted); wanted = tail(wanted), rest = tail(rest))
    if (!isCons(rest) || !matches(head(wanted), head(rest), bindings)) return false;
  return matches(wanted, rest, bindings);
}

const boolean = (term: Term): boolean => (typeof term === "boolean" ? term : error("badarg"));

/** Unlike their namesakes in `:erlang`, they take any number of arguments. */
const CONNECTIVES: ReadonlyMap<Term, Code> = new Map<Term, Code>([
  ["and", (...args) => args.map(boolean).every((one) => one)],
  ["or", (...args) => args.map(boolean).some((one) => one)],
  ["xor", (...args) => args.map(boolean).reduce((a, b) => a !== b)],
]);

const isRecordOf: Code = (term, tag, size) => isTuple(term) && term[0] === tag && term.length === size;

function functionNamed(name: Term, arity: number): Code {
  if (name === "is_record" && arity === 3) return isRecordOf;
  const connective = arity > 0 ? CONNECTIVES.get(name) : undefined;
  if (connective !== undefined) return connective;
  const builtIn = typeof name === "string" ? findExported("erlang", name, arity) : undefined;
  return builtIn !== undefined && (builtIn.native === "guard" || name === "float") ? builtIn.run : invalid();
}

/** `andalso` stops at `false`, and `orelse` at `true`. The last value may be anything. */
function shortCircuit(stop: boolean, operands: readonly Expression[]): Expression {
  const last = operands.at(-1) ?? invalid();
  const others = operands.slice(0, -1);
  return (bindings) => (others.some((one) => boolean(one(bindings)) === stop) ? stop : last(bindings));
}

/** The expressions of one clause. In the body, a call that fails has the value `:EXIT`. */
class Expressions {
  private readonly variables: readonly string[];
  private readonly isBody: boolean;

  constructor(variables: readonly string[], isBody: boolean) {
    this.variables = variables;
    this.isBody = isBody;
  }

  all(terms: readonly Term[]): (bindings: Bindings) => Term[] {
    const expressions = terms.map((term) => this.one(term));
    return (bindings) => expressions.map((expression) => expression(bindings));
  }

  private one(term: Term): Expression {
    if (isVariable(term) && !this.variables.includes(term)) invalid();
    if (isVariable(term) || term === "$_") return (bindings) => bindings.get(term);
    if (term === "$$") return (bindings) => listOf(this.variables.map((name) => bindings.get(name)));
    if (isTuple(term)) return this.tuple(term);
    if (isMap(term)) {
      const pairs = entriesOf(term).map((entry) => this.all(entry));
      return (bindings) => mapOf(pairs.map((pair) => pair(bindings) as [Term, Term]));
    }
    if (!isCons(term)) return () => term;
    const parts = this.all(partsOf(term));
    return (bindings) => parts(bindings).reduceRight((rest, item) => cons(item, rest));
  }

  private tuple([name, ...args]: Tuple): Expression {
    if (isTuple(name) && args.length === 0) return this.all(name);
    if (name === "const" && args.length === 1) return () => args[0];
    const call = this.call(name, args);
    return this.isBody ? (bindings) => attempt(() => call(bindings), "EXIT") : call;
  }

  private call(name: Term, args: readonly Term[]): Expression {
    if (name === "andalso" || name === "orelse")
      return shortCircuit(
        name === "orelse",
        args.map((arg) => this.one(arg)),
      );
    const [run, values] = [functionNamed(name, args.length), this.all(args)];
    return (bindings) => run(...values(bindings));
  }
}

function attempt(compute: () => Term, failure: Term): Term {
  try {
    return compute();
  } catch (thrown) {
    if (thrown instanceof Raise) return failure;
    throw thrown;
  }
}

function compileClause(clause: Term): MatchSpec["clauses"][number] & Pick<MatchSpec, "run"> {
  if (!isTuple(clause) || clause.length !== 3) invalid();
  const [pattern, guards, body] = [clause[0], itemsOf(clause[1]) ?? invalid(), itemsOf(clause[2]) ?? []];
  if (body.length === 0) invalid();
  const variables = [...collectVariables(pattern, new Set())];
  variables.sort((a, b) => Number(a.slice(1)) - Number(b.slice(1)));
  const tests = new Expressions(variables, false).all(guards);
  const results = new Expressions(variables, true).all(body);
  const run = (object: Term): Term => {
    const bindings: Bindings = new Map();
    if (!matches(pattern, object, bindings)) return undefined;
    bindings.set("$_", object);
    const holds = attempt(() => tests(bindings).every((value) => value === true), false);
    return holds ? (results(bindings).at(-1) ?? null) : undefined;
  };
  return { pattern, result: body.at(-1), run };
}

/** Undefined when the specification is not valid. */
export function compileMatchSpec(spec: Term): MatchSpec | undefined {
  try {
    const clauses = (itemsOf(spec) ?? invalid()).map(compileClause);
    const run = (object: Term): Term => {
      for (const clause of clauses) {
        const result = clause.run(object);
        if (result !== undefined) return result;
      }
      return undefined;
    };
    return { clauses, run };
  } catch (thrown) {
    if (thrown instanceof InvalidSpec) return undefined;
    throw thrown;
  }
}
