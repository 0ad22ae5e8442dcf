/** Compiles patterns and guards to tests that break out of a block when they fail. */

import { traced } from "../runtime/errors.ts";
import { valueAt } from "../runtime/support.ts";
import {
  ANY,
  type Ast,
  argument,
  atomIn,
  type Call,
  call,
  isCall,
  list,
  literal,
  type Variable,
} from "../syntax/ast.ts";
import { isCons, isEmptyList, isMap, isRecord, isSmall, isTuple } from "../terms/kinds.ts";
import { head, itemsOf, tail } from "../terms/lists.ts";
import { entriesOf } from "../terms/map-entries.ts";
import { isRecordKey } from "../terms/maps.ts";
import { same } from "../terms/order.ts";
import { matchBits } from "./bit-syntax.ts";
import type { Builder, Operand } from "./builder.ts";
import { expand } from "./expand.ts";
import { structFor } from "./map-syntax.ts";
import { quotedPattern } from "./quote.ts";
import { keyOf, type Scope } from "./scope.ts";

/** A test that the operands are `===`. */
function sameTest(builder: Builder, operand: Operand, expected: Operand): string {
  const [value] = builder.valuesOf([expected]) ?? [];
  if (value === null) return `${operand}==null`;
  const isPrimitive = typeof value === "string" || typeof value === "boolean" || isSmall(value);
  return isPrimitive ? `${operand}===${expected}` : builder.apply(same, operand, expected);
}

/** Matches the operands, and binds the patterns' variables in `scope`. Breaks to `onFailure` when one does not match. */
export function matchAll(
  patterns: readonly Ast[],
  operands: readonly Operand[],
  scope: Scope,
  onFailure: string,
): void {
  const matcher = new Matcher(scope, onFailure);
  for (const [index, pattern] of patterns.entries()) matcher.match(pattern, operands[index] as Operand);
  for (const [variable, operand] of matcher.bound.values()) scope.bind(variable, operand);
}

/** A guard that raises has failed. `when a when b` holds if either does. */
export function checkGuard(guard: Ast, scope: Scope, onFailure: string): void {
  const { builder } = scope;
  const alternatives: Ast[] = [];
  let rest = guard;
  for (; isCall(rest, "when", 2); rest = argument(rest, 1)) alternatives.push(argument(rest, 0));
  const holds = builder.assign("false");
  for (const alternative of [...alternatives, rest]) {
    const evaluate = (): unknown =>
      builder.assign(scope.child({ context: "guard" }).value(alternative), holds);
    builder.when(`${holds}!==true`, () =>
      builder.add({ kind: "try", body: builder.nested(evaluate), handler: builder.apply(traced, "e") }),
    );
  }
  builder.add({ kind: "break", label: onFailure, unless: `${holds}===true` });
}

class Matcher {
  readonly bound = new Map<string, readonly [Variable, Operand]>();
  /** As it was before the pattern, which is what `^` refers to. */
  readonly scope: Scope;
  private readonly onFailure: string;

  constructor(scope: Scope, onFailure: string) {
    this.scope = scope.child({ context: "match" });
    this.onFailure = onFailure;
  }

  require(test: string): void {
    this.scope.builder.add({ kind: "break", label: this.onFailure, unless: test });
  }

  /** The size of a segment, which may use the variables of earlier segments. */
  size(ast: Ast): Operand {
    const scope = this.scope.child({ context: "guard" });
    if (isCall(ast, "^", 1)) return scope.value(argument(ast, 0));
    for (const [variable, operand] of this.bound.values()) scope.bind(variable, operand);
    const unpinned = (node: Ast): Ast => {
      if (node.kind !== "call") return node;
      return isCall(node, "^", 1) ? argument(node, 0) : { ...node, args: node.args.map(unpinned) };
    };
    return scope.value(unpinned(ast));
  }

  match(source: Ast, given: Operand): void {
    const { builder } = this.scope;
    const pattern = expand(source, this.scope);
    if (pattern.kind === "variable" && pattern.name === "_") return;
    const operand = builder.named(given);
    if (pattern.kind === "variable") {
      const earlier = this.bound.get(keyOf(pattern));
      if (earlier === undefined) this.bound.set(keyOf(pattern), [pattern, operand]);
      else {
        this.scope.linter?.noteUse(earlier[0]);
        this.require(sameTest(builder, operand, earlier[1]));
      }
    } else if (pattern.kind === "list") this.matchList(pattern.items, operand);
    else if (pattern.kind === "call") this.matchCall(pattern, operand);
    else if (isMap(pattern.value))
      this.matchMap(
        entriesOf(pattern.value).map((entry) => call("{}", entry.map(literal))),
        operand,
      );
    else this.require(sameTest(builder, operand, builder.constant(pattern.value)));
  }

  private matchCall(pattern: Call, operand: Operand): void {
    const { scope } = this;
    const { builder } = scope;
    const { args, target, line } = pattern;
    if (target === "{}") {
      this.require(`${builder.apply(isTuple, operand)}&&${operand}.length===${args.length}`);
      for (const [index, item] of args.entries()) this.match(item, `${operand}[${index}]`);
    } else if (target === "=" || (target === "__block__" && args.length === 1))
      for (const side of args) this.match(side, operand);
    else if (target === "^") this.require(sameTest(builder, operand, this.pinned(pattern)));
    else if (target === "%{}") this.matchMap(args, operand);
    else if (target === "%") this.matchStruct(pattern, operand);
    else if (target === "<<>>") matchBits(pattern, operand, this);
    else if (target === "++") this.matchPrefix(pattern, operand);
    else if (target === "quote") this.match(quotedPattern(pattern, scope), operand);
    else if (typeof target === "string")
      scope.fail(`cannot invoke ${target}/${args.length} inside a match`, line);
    else scope.fail("cannot invoke remote function inside a match", line);
  }

  private pinned(pin: Call): Operand {
    const variable = expand(argument(pin, 0), this.scope);
    if (variable.kind !== "variable")
      this.scope.fail("invalid argument for unary operator ^, expected an existing variable", pin.line);
    return this.scope.read(variable);
  }

  private matchList(items: readonly Ast[], operand: Operand, end?: Ast): void {
    const { builder } = this.scope;
    const last = items.at(-1);
    if (isCall(last, "|", 2)) {
      this.matchList([...items.slice(0, -1), argument(last, 0)], operand, argument(last, 1));
      return;
    }
    let rest = operand;
    for (const item of items) {
      const cell = builder.named(rest);
      this.require(builder.apply(isCons, cell));
      this.match(item, builder.apply(head, cell));
      rest = builder.apply(tail, cell);
    }
    if (end === undefined) this.require(builder.apply(isEmptyList, rest));
    else this.match(end, rest);
  }

  private matchPrefix(pattern: Call, operand: Operand): void {
    const left = expand(argument(pattern, 0), this.scope);
    const prefix = left.kind === "literal" ? list(itemsOf(left.value)?.map(literal) ?? [ANY]) : left;
    if (prefix.kind !== "list")
      this.scope.fail(
        "invalid argument for ++ operator inside a match, expected a literal proper list",
        pattern.line,
      );
    this.matchList(prefix.items, operand, argument(pattern, 1));
  }

  private matchStruct(pattern: Call, operand: Operand): void {
    const { scope } = this;
    const name = expand(argument(pattern, 0), scope);
    const fields = argument(pattern, 1);
    const pairs = isCall(fields, "%{}")
      ? fields.args
      : scope.fail("expected a map after the struct's name", pattern.line);
    const module = atomIn(name);
    // The library's own patterns are not checked, which would load the struct's module.
    if (module !== undefined && scope.unit.prefix !== "") structFor(module, pairs, scope, pattern.line);
    this.matchMap([call("{}", [literal("__struct__"), name]), ...pairs], operand);
    if (module === undefined)
      this.require(`typeof ${scope.builder.apply(valueAt, operand, '"__struct__"')}==="string"`);
  }

  private matchMap(pairs: readonly Ast[], operand: Operand): void {
    const { scope } = this;
    const { builder } = scope;
    if (pairs.length === 0) this.require(builder.apply(isMap, operand));
    for (const pair of pairs) {
      if (!isCall(pair, "{}", 2)) this.scope.fail("expected key-value pairs in a map pattern");
      const key = this.key(argument(pair, 0));
      const [known] = builder.valuesOf([key]) ?? [];
      const general = builder.apply(valueAt, operand, key);
      const value = builder.assign(
        isRecordKey(known) ? `${builder.apply(isRecord, operand)}?${operand}[${key}]:${general}` : general,
      );
      this.require(`${value}!==undefined`);
      this.match(argument(pair, 1), value);
    }
  }

  /** A key is made of literals and pinned variables. */
  private key(source: Ast): Operand {
    const unpinned = (node: Ast): Ast => {
      const key = expand(node, this.scope);
      if (key.kind === "variable")
        this.scope.fail(
          `cannot use variable ${key.name} as map key inside a pattern; use ^${key.name}`,
          key.line,
        );
      if (key.kind === "list") return list(key.items.map(unpinned));
      if (key.kind === "literal" || isCall(key, "<<>>")) return key;
      return isCall(key, "^", 1) ? argument(key, 0) : { ...key, args: key.args.map(unpinned) };
    };
    return this.scope.child({ context: "guard" }).value(unpinned(source));
  }
}
