/** A module while its body runs: attributes, and the clauses that `def` adds. */

import type { Term } from "#beam/kernel/index.ts";
import type { Linter } from "../lints/linter.ts";
import { externalFun } from "../runtime/closures.ts";
import { raiseMessage } from "../runtime/errors.ts";
import { atCompileTime, callNow } from "../runtime/execution.ts";
import type { Code } from "../runtime/machine.ts";
import { type Definition, type DefinitionKind, type ElixirModule, findModule } from "../runtime/modules.ts";
import { raiseUnsupported } from "../runtime/unsupported.ts";
import { type Ast, argument, type Call, call, isCall, keywordsIn, list, NIL } from "../syntax/ast.ts";
import { toTerm } from "../syntax/ast-terms.ts";
import { isTuple, moduleText } from "../terms/kinds.ts";
import { itemsOf } from "../terms/lists.ts";
import { Builder } from "./builder.ts";
import { addPeerCheck, type Clause, raiseNoClause, tryClauses } from "./clauses.ts";
import { environmentOf } from "./compile-time.ts";
import type { FunctionScope, Scope } from "./scope.ts";

export interface OpenModule {
  readonly module: ElixirModule;
  /** Replaced on each change, since every clause keeps the attributes that it was defined under. */
  attributes: ReadonlyMap<string, Term>;
  readonly accumulating: Set<string>;
  /** The attributes that `__info__(:attributes)` lists. */
  readonly persisted: Set<string>;
  /** By `name/arity`. */
  readonly overridable: Set<string>;
  readonly sources: Map<Definition, Source>;
  /** Whether its functions have macros that change its attributes, and must therefore be expanded at their `def` too. */
  readonly expandsAtOnce: boolean;
  readonly linter: Linter | undefined;
}

type SourceClause = Clause & { readonly scope: Scope; readonly attributes: ReadonlyMap<string, Term> };

interface Source {
  readonly clauses: SourceClause[];
  readonly overridden: Definition | undefined;
  /** Expands and checks the clauses, once. Its result makes their JavaScript. */
  readonly expand: () => () => Code;
}

export const OPEN_MODULES = new WeakMap<ElixirModule, OpenModule>();

export function openModule(name: Term, operation: string): OpenModule {
  const module = typeof name === "string" ? findModule(name) : undefined;
  return (
    (module && OPEN_MODULES.get(module)) ??
    raiseMessage(
      "ArgumentError",
      `could not call Module.${operation} because the module ${moduleText(String(name))} is already compiled`,
    )
  );
}

export function nativeDefinition(
  module: string,
  key: string,
  run: Code,
  native?: Definition["native"],
): Definition {
  const slash = key.lastIndexOf("/");
  const [name, arity] = [key.slice(0, slash), Number(key.slice(slash + 1))];
  return { module, name, arity, kind: "def", run, compiled: () => run, ...(native && { native }) };
}

/** A macro in a function has changed an attribute, after the rest of the body has run without that change. */
export class LateAttributeChange extends Error {}

function compileClause(
  { scope: outer, attributes, ...clause }: SourceClause,
  own: Omit<FunctionScope, "attributes">,
  builder: Builder,
): Scope {
  const scope = outer.child({
    builder,
    bindings: undefined,
    anonymousEntries: undefined,
    function: { ...own, attributes },
  });
  builder.nextClause();
  tryClauses([clause], builder.parameters, scope, (body, inner) => inner.tail(body));
  return scope;
}

/** Expands a clause where it stands, only for what its macros do to the attributes. Later functions are not known yet. */
function expandForEffects(clause: SourceClause, definition: Definition, { overridden }: Source): void {
  const { unit } = clause.scope;
  const scope = clause.scope.child({ unit: { ...unit, references: [], unsupported: [], isTrial: true } });
  const builder = new Builder({ id: `${unit.prefix}effects`, count: 0 }, definition.arity);
  compileClause({ ...clause, scope }, { definition, overridden }, builder);
}

function compileDefinition(definition: Definition, source: Source, id: string, open: OpenModule): () => Code {
  const { clauses, overridden } = source;
  const builder = new Builder({ id, count: 0 }, definition.arity);
  if (clauses[0] !== undefined) addPeerCheck(builder, clauses[0].scope, definition.name, builder.parameters);
  let entry: readonly Term[] | undefined;
  for (const clause of clauses) {
    // Elixir expands a clause where it stands, so its macros must see the attributes of that place.
    open.attributes = clause.attributes;
    const scope = compileClause(clause, { definition, overridden }, builder);
    entry ??= scope.stackEntry(scope.line);
    if (open.attributes !== clause.attributes && !open.expandsAtOnce)
      throw new LateAttributeChange(`an attribute changed while ${id} was compiled`);
  }
  raiseNoClause(entry ?? [], builder.parameters, builder);
  return builder.finishLater();
}

/** A function that cannot be compiled because of something unsupported raises when it is called. */
function compileIfSupported(
  definition: Definition,
  source: Source,
  id: string,
  open: OpenModule,
): () => Code {
  const { scope } = source.clauses.at(-1) as SourceClause;
  const [latest, known] = [open.attributes, scope.unit.unsupported.length];
  try {
    return compileDefinition(definition, source, id, open);
  } catch (thrown) {
    const cause = scope.causeOf(thrown, known);
    return () => () => raiseUnsupported(cause.message, cause);
  } finally {
    open.attributes = latest;
  }
}

/** The definition that a clause belongs to. The first clause of an overridable function replaces the old ones. */
function sourceFor(
  open: OpenModule,
  head: Pick<Definition, "kind" | "name" | "arity">,
  scope: Scope,
): Source {
  const { module, overridable, sources } = open;
  const key = `${head.name}/${head.arity}`;
  const earlier = module.functions.get(key);
  const isOverride = overridable.delete(key);
  if (earlier !== undefined && !isOverride) {
    if (earlier.kind !== head.kind) scope.fail(`${head.kind} ${key} already defined as ${earlier.kind}`);
    return sources.get(earlier) ?? scope.fail(`${key} is already defined`);
  }
  const id = `${scope.unit.prefix}${module.name} ${key}${earlier === undefined ? "" : ` ${sources.size}`}`;
  let finish: (() => Code) | undefined;
  let isExpanding = false;
  const expand = (): (() => Code) => {
    if (finish !== undefined) return finish;
    if (isExpanding) scope.fail(`${key} is needed to compile itself`);
    if (source.clauses.length === 0)
      scope.fail(`implementation not provided for predefined ${head.kind} ${key}`);
    isExpanding = true;
    finish = atCompileTime(() => compileIfSupported(definition, source, id, open));
    return finish;
  };
  const source: Source = { clauses: [], overridden: earlier, expand };
  const compiled = (): Code => {
    definition.run = expand()();
    return definition.run;
  };
  const definition: Definition = {
    ...head,
    module: module.name,
    line: scope.line,
    clauses: source.clauses,
    compiled,
    run: (...args) => compiled()(...args),
  };
  module.functions.set(key, definition);
  sources.set(definition, source);
  return source;
}

/** The functions that an attribute such as `@before_compile` names, oldest first. */
export function hooksOf(open: OpenModule, attribute: string): (readonly [module: string, name: string])[] {
  return (itemsOf(open.attributes.get(attribute)) ?? [])
    .map((hook) => (isTuple(hook) ? hook : [hook, `__${attribute}__`]) as [string, string])
    .reverse();
}

/** Whether a `def` stands in the source, does so with `unquote` fragments, or comes from a macro's `quote`. */
export type Origin = "written" | "fragments" | "quoted";

const OF_NEXT_DEFINITION = ["doc", "impl", "deprecated"];

/** Adds the clause of a `def`, and one for each number of default arguments that may be left out. */
export function define(kind: DefinitionKind, node: Call, outer: Scope, origin: Origin): Term {
  const scope = outer.child({ line: node.line || outer.line });
  // A library's functions are defined on first use, when another module may have taken the name.
  const open = (scope.module && OPEN_MODULES.get(scope.module)) ?? openModule(scope.module?.name, kind);
  const first = argument(node, 0);
  const [head, guard] = isCall(first, "when", 2) ? first.args : [first];
  const name = head?.kind === "call" ? head.target : head?.kind === "variable" ? head.name : undefined;
  if (typeof name !== "string" || name === "__aliases__") return scope.fail(`invalid syntax in ${kind}`);
  const parameters = head?.kind === "call" ? head.args : [];
  const patterns = parameters.map((one) => (isCall(one, "\\\\", 2) ? argument(one, 0) : one));
  const add = (given: Clause): void => {
    const source = sourceFor(open, { kind, name, arity: given.patterns.length }, scope);
    const clause = { ...given, scope, attributes: open.attributes };
    source.clauses.push(clause);
    const definition = open.module.functions.get(`${name}/${given.patterns.length}`) as Definition;
    if (open.expandsAtOnce) expandForEffects(clause, definition, source);
  };
  const doc = open.module.docs?.at(-1);
  if (doc?.subject === null) doc.subject = [name, patterns.length];
  const blocks = keywordsIn(node.args[1]);
  for (const hook of hooksOf(open, "on_definition")) {
    const environment = environmentOf(scope, scope.line, [name, patterns.length]);
    const quoted = [list(parameters), list(guard === undefined ? [] : [guard]), argument(node, 1)].map(
      toTerm,
    );
    callNow(externalFun(...hook, 6), [environment, kind, name, ...quoted]);
  }
  if (blocks === undefined) sourceFor(open, { kind, name, arity: patterns.length }, scope);
  else {
    const body = blocks.get("do") ?? scope.fail(`missing :do option in "${kind}"`);
    add({ patterns, guard, body: blocks.size === 1 ? body : call("try", [argument(node, 1)], node.line) });
  }
  const optional = parameters.filter((one) => isCall(one, "\\\\", 2));
  const definition = open.module.functions.get(`${name}/${patterns.length}`) as Definition;
  if (origin !== "quoted")
    open.linter?.noteDefinition({
      ...{ definition, patterns, guard, line: scope.line, defaults: optional.length },
      impl: open.attributes.get("impl"),
      clausesBefore: (definition.clauses?.length ?? 0) - (blocks === undefined ? 0 : 1),
      body: blocks && node.args[1],
      hasUnquote: origin === "fragments",
    });
  for (let given = 0; given < optional.length; given++) {
    const variables: Ast[] = [];
    const args = parameters.map((one) => {
      if (optional.indexOf(one as never) >= given) return (one as Call).args[1] ?? NIL;
      variables.push(scope.fresh());
      return variables.at(-1) as Ast;
    });
    add({ patterns: variables, guard: undefined, body: call(WITH_DEFAULTS, [call(name, args, node.line)]) });
  }
  if (OF_NEXT_DEFINITION.some((key) => open.attributes.has(key)))
    open.attributes = new Map([...open.attributes].filter(([key]) => !OF_NEXT_DEFINITION.includes(key)));
  return [name, patterns.length];
}

/** Wraps the call of the full definition, which for a macro must not be expanded. No source text can have this name. */
export const WITH_DEFAULTS = " with defaults";
