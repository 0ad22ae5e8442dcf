/** Compiles the forms that choose between clauses: `case`, `cond`, `with`, `receive`, `try` and `fn`. */

import { error, type Term } from "#beam/kernel/index.ts";
import type { ClauseHead } from "../lints/clauses.ts";
import { CLOSURES } from "../runtime/closures.ts";
import { caught, errorIn, reraise } from "../runtime/errors.ts";
import { activeProgram, linkTo } from "../runtime/modules.ts";
import { requireOnPeer } from "../runtime/peer-code.ts";
import { receiveMatching } from "../runtime/support.ts";
import {
  ANY,
  type Ast,
  argument,
  arrow,
  atomIn,
  type Call,
  call,
  isCall,
  keywords,
  list,
  literal,
  NIL,
  remote,
  splitOptions,
} from "../syntax/ast.ts";
import { type Fun, isTruthy, type Tuple } from "../terms/kinds.ts";
import { EMPTY, itemsOf, listOf } from "../terms/lists.ts";
import { Builder, type Operand } from "./builder.ts";
import { expand } from "./expand.ts";
import { checkGuard, matchAll } from "./patterns.ts";
import { KERNEL, RETURNED, type Scope } from "./scope.ts";

export interface Clause {
  readonly patterns: readonly Ast[];
  readonly guard: Ast | undefined;
  readonly body: Ast;
}

/** Compiles the body of a branch, and leaves the form with its value. */
type Finish = (body: Ast, scope: Scope) => void;

function clausesIn(ast: Ast | undefined, scope: Scope): (Clause & ClauseHead)[] {
  if (ast === undefined || isCall(ast, "__block__", 0)) return [];
  return (ast.kind === "list" ? ast.items : [ast]).map((item) => {
    const heads = isCall(item, "->", 2) ? item.args[0] : undefined;
    if (heads?.kind !== "list") return scope.fail("expected -> clauses");
    const [first] = heads.items;
    const body = argument(item as Call, 1);
    const { line } = item as Call;
    if (!isCall(first, "when")) return { patterns: heads.items, guard: undefined, body, line };
    return { patterns: first.args.slice(0, -1), guard: first.args.at(-1), body, line };
  });
}

/** Clauses of which the first that matches is taken. */
export function alternativesIn(ast: Ast | undefined, scope: Scope): Clause[] {
  const clauses = clausesIn(ast, scope);
  scope.linter?.noteClauses(scope.function?.definition, clauses);
  return clauses;
}

/** `build` ends each way through the form by calling `finish` or by raising. */
function branching(scope: Scope, isTail: boolean, build: (finish: Finish) => void): Operand {
  const { builder } = scope;
  if (isTail) {
    build((body, inner) => inner.tail(body));
    return RETURNED;
  }
  const result = builder.variable();
  builder.block((label) =>
    build((body, inner) => {
      builder.assign(inner.value(body), result);
      builder.add({ kind: "break", label });
    }),
  );
  return result;
}

/** Execution goes on after it when no clause matches. */
export function tryClauses(
  clauses: readonly Clause[],
  subjects: readonly Operand[],
  scope: Scope,
  finish: Finish,
): void {
  for (const { patterns, guard, body } of clauses) {
    if (patterns.length !== subjects.length)
      scope.fail(`expected ${subjects.length} argument(s) in each clause`);
    scope.builder.block((next) => {
      const inner = scope.child();
      matchAll(patterns, subjects, inner, next);
      if (guard !== undefined) checkGuard(guard, inner, next);
      finish(body, inner);
    });
  }
}

export function raiseError(reason: Operand, scope: Scope, line: number): void {
  scope.locate(line);
  scope.builder.add({ kind: "exit", code: scope.builder.apply(error, reason) });
}

const INTERPRETED: Tuple = ["erl_eval", "-inside-an-interpreted-fun-", 0, EMPTY];

const noClause = (entry: Tuple, args: Tuple): Term => errorIn("function_clause", entry.with(2, listOf(args)));

export function raiseNoClause(entry: Tuple, args: readonly Operand[], builder: Builder): void {
  builder.add({ kind: "exit", code: builder.apply(noClause, builder.use(entry), `[${args.join(",")}]`) });
}

export function compileCase(node: Call, scope: Scope, isTail: boolean): Operand {
  const subject = scope.builder.named(scope.value(argument(node, 0)));
  const clauses = alternativesIn(splitOptions(node.args.slice(1))[1].get("do"), scope);
  return branching(scope, isTail, (finish) => {
    tryClauses(clauses, [subject], scope, finish);
    raiseError(`["case_clause",${subject}]`, scope, node.line);
  });
}

export function compileCond(node: Call, scope: Scope, isTail: boolean): Operand {
  const { builder } = scope;
  return branching(scope, isTail, (finish) => {
    for (const { patterns, body } of clausesIn(splitOptions(node.args)[1].get("do"), scope)) {
      const inner = scope.child();
      builder.when(builder.apply(isTruthy, inner.value(patterns[0] ?? NIL)), () => finish(body, inner));
    }
    raiseError('"cond_clause"', scope, node.line);
  });
}

export function compileWith(node: Call, scope: Scope, isTail: boolean): Operand {
  const { builder } = scope;
  const [steps, options] = splitOptions(node.args);
  const body = options.get("do") ?? scope.fail('missing :do option in "with"', node.line);
  const unmatched = builder.variable();
  return branching(scope, isTail, (finish) => {
    builder.block((failed) => {
      const inner = scope.child();
      for (const step of steps) {
        if (!isCall(step, "<-", 2)) {
          inner.value(step);
          continue;
        }
        const value = builder.named(inner.child().value(argument(step, 1)));
        builder.assign(value, unmatched);
        const [{ patterns, guard }] = clausesIn(arrow([argument(step, 0)], NIL), scope) as [
          Clause & ClauseHead,
        ];
        matchAll(patterns, [value], inner, failed);
        if (guard !== undefined) checkGuard(guard, inner, failed);
      }
      finish(body, inner);
    });
    const itself = scope.fresh();
    const otherwise = options.get("else") ?? arrow([itself], itself);
    tryClauses(alternativesIn(otherwise, scope), [unmatched], scope, finish);
    raiseError(`["else_clause",${unmatched}]`, scope, node.line);
  });
}

/** Makes code of a test's module raise `undef` on a peer. */
export function addPeerCheck(
  builder: Builder,
  { module, unit }: Scope,
  name: string,
  args: readonly Operand[],
): void {
  if (module === undefined || activeProgram().testModules === undefined || !unit.file.endsWith(".exs"))
    return;
  builder.add({
    kind: "code",
    code: builder.apply(requireOnPeer, builder.use(module.name), builder.use(name), ...args),
  });
}

/** As on the BEAM, the arity of an anonymous function counts the variables that it captures. */
function nameAnonymous(entries: readonly Term[][], { owner, parameters, captured }: Builder): void {
  const index = owner.anonymous ?? 0;
  owner.anonymous = index + 1;
  for (const entry of entries)
    entry.splice(
      1,
      2,
      `-${String(entry[1])}/${String(entry[2])}-fun-${index}-`,
      parameters.length - 1 + captured.length,
    );
}

/** A closure that the source does not write as a function is not `isAnonymous`, and has the name of the function around it. */
export function compileFn(
  clauses: readonly Clause[],
  scope: Scope,
  line: number,
  { isAnonymous = true } = {},
): Operand {
  const arity = clauses[0]?.patterns.length ?? 0;
  const builder = new Builder(scope.builder.owner, arity, scope.builder);
  const args = builder.parameters.slice(1);
  // Elixir interprets the closures of a module's body and of iex, so those have no names and run anywhere.
  const isInterpreted =
    scope.function === undefined && (scope.module !== undefined || scope.unit.isConsoleEntry === true);
  const entries: Term[][] | undefined = isAnonymous && !isInterpreted ? [] : undefined;
  const inner = scope.child({ builder, anonymousEntries: entries ?? scope.anonymousEntries });
  if (scope.function !== undefined) addPeerCheck(builder, scope, "-fun-", args);
  tryClauses(clauses, args, inner, (body, clause) => clause.tail(body));
  raiseNoClause(isInterpreted ? INTERPRETED : inner.stackEntry(line || scope.line), args, builder);
  if (entries !== undefined) nameAnonymous(entries, builder);
  const { id, captured } = builder;
  const finish = builder.finishLater();
  CLOSURES.set(id, (...values) => {
    CLOSURES.set(id, finish());
    return finish()(...values);
  });
  const fun: Fun = { $: "fun", id, arity, env: [] };
  if (captured.length === 0) return scope.builder.constant(fun);
  return scope.builder.assign(
    `{$:"fun",id:${JSON.stringify(id)},arity:${arity},env:[${captured.join(",")}]}`,
  );
}

/** In the library, `receive awaits: pid do` tells the deadlock detector whose message it waits for. */
export function compileReceive(node: Call, scope: Scope, isTail: boolean): Operand {
  const { builder } = scope;
  const options = splitOptions(node.args)[1];
  const clauses = alternativesIn(options.get("do"), scope);
  const [timeout] = clausesIn(options.get("after"), scope);
  const accepting = clauses.map((clause) => ({ ...clause, body: literal(true) }));
  const matcher = compileFn(
    [...accepting, { patterns: [ANY], guard: undefined, body: NIL }],
    scope,
    node.line,
    { isAnonymous: false },
  );
  const timeoutMs = scope.child().value(timeout?.patterns[0] ?? literal("infinity"));
  const isLibrary = scope.unit.prefix === "";
  const awaited = scope.child().value((isLibrary ? options.get("awaits") : undefined) ?? NIL);
  scope.locate(node.line);
  const caller = isLibrary ? undefined : scope.stackEntry(node.line || scope.line);
  const received = builder.call(builder.apply(receiveMatching, matcher, timeoutMs, awaited), { caller });
  return branching(scope, isTail, (finish) => {
    builder.when(`${received}!==null`, () =>
      tryClauses(clauses, [builder.assign(`${received}[0]`)], scope, finish),
    );
    finish(timeout?.body ?? NIL, scope.child());
  });
}

/** Runs what `build` compiles, and gives its value and `{class, reason, stacktrace}` or null. */
function attempt(scope: Scope, build: (inner: Scope) => Operand): readonly [Operand, Operand] {
  const { builder } = scope;
  const [result, raised] = [builder.variable(), builder.assign("null")];
  const body = builder.nested(() => builder.assign(build(scope.child()), result));
  builder.add({ kind: "try", body, handler: `${raised}=${builder.apply(caught, "e")}` });
  return [result, raised];
}

/** As clauses on the exception and the raw reason. `ErlangError` also rescues each reason that is no exception. */
function rescueClauses({ patterns, body }: Clause, scope: Scope): Clause[] {
  const source = patterns[0] ?? ANY;
  const head = isCall(source, "in", 2) ? source : expand(source, scope);
  const isNamed = isCall(head, "in", 2);
  const variable = isNamed ? argument(head, 0) : ANY;
  const kinds = isNamed ? expand(argument(head, 1), scope) : head;
  const listed = kinds.kind === "literal" ? itemsOf(kinds.value)?.map(literal) : undefined;
  const alternatives = kinds.kind === "list" ? kinds.items : (listed ?? [kinds]);
  return alternatives.flatMap((kind): Clause[] => {
    const isAny = kind.kind === "variable" && kind.name !== "__MODULE__";
    const exception = isAny ? kind : call("%{}", keywords({ __struct__: kind }).items);
    const byName: Clause = { patterns: [call("=", [variable, exception]), ANY], guard: undefined, body };
    if (atomIn(expand(kind, scope)) !== "Elixir.ErlangError") return [byName];
    const reason = scope.fresh();
    const guard = remote(KERNEL, "not", [remote(KERNEL, "is_exception", [reason])]);
    return [byName, { patterns: [variable, reason], guard, body }];
  });
}

function handle(raised: Operand, options: ReadonlyMap<string, Ast>, outer: Scope, finish: Finish): void {
  const { builder } = outer;
  const [kind, reason, stack] = [0, 1, 2].map((index) => builder.assign(`${raised}[${index}]`)) as [
    Operand,
    Operand,
    Operand,
  ];
  const scope = outer.child();
  scope.bind({ ...ANY, name: "__STACKTRACE__" }, stack);
  const rescues = clausesIn(options.get("rescue"), scope).flatMap((clause) => rescueClauses(clause, scope));
  if (rescues.length > 0)
    builder.when(`${kind}==="error"`, () => {
      const normalize = builder.use(linkTo("Elixir.Exception", "normalize", 3));
      tryClauses(
        rescues,
        [builder.call(`${normalize}.run(${kind},${reason},${stack})`), reason],
        scope,
        finish,
      );
    });
  const catches = clausesIn(options.get("catch"), scope).map((clause) =>
    clause.patterns.length === 1 ? { ...clause, patterns: [literal("throw"), ...clause.patterns] } : clause,
  );
  tryClauses(catches, [kind, reason], scope, finish);
  builder.add({ kind: "exit", code: builder.apply(reraise, raised) });
}

export function compileTry(node: Call, scope: Scope, isTail: boolean): Operand {
  const { builder } = scope;
  const options = splitOptions(node.args)[1];
  const body = options.get("do") ?? scope.fail('missing :do option in "try"', node.line);
  const handled = (outer: Scope, isLast: boolean): Operand => {
    const [result, raised] = attempt(outer, (inner) => inner.value(body));
    return branching(outer, isLast, (finish) => {
      builder.when(`${raised}!==null`, () => handle(raised, options, outer, finish));
      const itself = scope.fresh();
      tryClauses(
        clausesIn(options.get("else") ?? list([arrow([itself], itself)]), outer),
        [result],
        outer,
        finish,
      );
      raiseError(`["try_clause",${result}]`, outer, node.line);
    });
  };
  const cleanUp = options.get("after");
  if (cleanUp === undefined) return handled(scope, isTail);
  const [result, raised] = attempt(scope, (inner) => handled(inner, false));
  scope.child().value(cleanUp);
  builder.when(`${raised}!==null`, () => builder.add({ kind: "exit", code: builder.apply(reraise, raised) }));
  return result;
}
