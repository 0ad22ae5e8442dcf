/** Finds what a call refers to, and expands aliases and macros. */

import { type Definition, findCompiled } from "../runtime/modules.ts";
import { negate } from "../runtime/operators.ts";
import { type Ast, atomIn, type Call, isCall, literal } from "../syntax/ast.ts";
import { toTerm } from "../syntax/ast-terms.ts";
import { isNumber, isTuple } from "../terms/kinds.ts";
import { itemsOf } from "../terms/lists.ts";
import { astOf, runAtCompileTime } from "./compile-time.ts";
import { KERNEL_MACROS } from "./kernel-macros.ts";
import { KERNEL, quotedAlias, type Scope } from "./scope.ts";

/** Names that no module can define or import. */
export const SPECIAL_FORMS: ReadonlySet<string> = new Set([
  ...[
    "{}",
    "%{}",
    "%",
    "<<>>",
    "=",
    "^",
    "::",
    "|",
    "&",
    ".",
    "->",
    "<-",
    "when",
    "__block__",
    "__aliases__",
  ],
  ...["case", "cond", "fn", "for", "with", "try", "receive", "quote", "unquote", "unquote_splicing"],
  ...["alias", "import", "require", "super"],
]);

/** More expansions of one node than this are taken as a macro that expands to itself. */
const EXPANSIONS_MAX = 1000;

export function isMacro(definition: Definition | undefined): definition is Definition {
  return definition?.kind === "defmacro" || definition?.kind === "defmacrop";
}

function exported(module: string, key: string): Definition | undefined {
  const definition = findCompiled(module)?.functions.get(key);
  return definition?.kind === "def" || definition?.kind === "defmacro" ? definition : undefined;
}

/** The functions of `use MABEAM.Agent` that hide an earlier import. Never add one: a user's import wins over all others. */
const FIRST_AGENT_FUNCTIONS =
  /^(send_to\/2|propose\/2|agents\/[01]|now_ms\/0|(variable|parameter|states)\/1)$/;

export function findImported(scope: Scope, key: string): Definition | undefined {
  let ofAgent: Definition | undefined;
  for (const { module, accepts } of scope.imports) {
    const definition = exported(module, key);
    if (definition === undefined || !accepts(definition)) continue;
    if (module !== "Elixir.MABEAM.Agent" || FIRST_AGENT_FUNCTIONS.test(key)) return definition;
    ofAgent = definition;
  }
  return ofAgent;
}

/** The module and name of a call `Module.name(…)` whose module is known at compile time. */
export function remoteTarget({ target }: Call, scope: Scope): readonly [string, string] | undefined {
  if (!isCall(target, ".", 2)) return undefined;
  const [left, right] = target.args;
  const isStatic = left?.kind !== "call" || isCall(left, "__aliases__") || isCall(left, "@");
  const module = left !== undefined && isStatic ? atomIn(expand(left, scope)) : undefined;
  const name = atomIn(right);
  return module === undefined || name === undefined ? undefined : [module, name];
}

/** Only a call that the user wrote out is checked, because a macro may call the macros that its own module requires. */
function lacksRequire({ target }: Call, module: string, scope: Scope): boolean {
  const left = (target as Call).args[0];
  const isWritten =
    scope.unit.prefix !== "" && isCall(left, "__aliases__") && left.meta?.["alias"] === undefined;
  return isWritten && module !== scope.module?.name && !scope.requires.includes(module);
}

export function resolve(call: Call, scope: Scope): Definition | undefined {
  const { target, args, meta } = call;
  if (typeof target !== "string") {
    const remote = remoteTarget(call, scope);
    const definition = remote && exported(remote[0], `${remote[1]}/${args.length}`);
    return isMacro(definition) && lacksRequire(call, definition.module, scope) ? undefined : definition;
  }
  if (SPECIAL_FORMS.has(target)) return undefined;
  const key = `${target}/${args.length}`;
  // A quoted call keeps the import that it had where it was quoted.
  const quoted = itemsOf(meta?.["imports"])?.find((pair) => isTuple(pair) && pair[0] === args.length);
  const imported = isTuple(quoted) ? exported(quoted[1] as string, key) : undefined;
  const local = scope.function === undefined ? undefined : scope.module?.functions.get(key);
  return imported ?? local ?? findImported(scope, key);
}

function expandAlias({ args, meta, line }: Call, scope: Scope): Ast {
  const quoted = meta?.["alias"];
  if (typeof quoted === "string") return literal(quoted);
  const [first, ...rest] = args.map(
    (segment) =>
      atomIn(expand(segment, scope)) ??
      scope.fail("invalid alias: an alias must expand to an atom at compile time", line),
  );
  const name = first ?? "";
  const aliased = scope.aliases.get(quoted === false ? quotedAlias(name) : name);
  const isWhole = name === "Elixir" || name.startsWith("Elixir.");
  const segments = rest.map((segment) => segment.replace(/^Elixir\./, ""));
  return literal([aliased ?? (isWhole ? name : `Elixir.${name}`), ...segments].join("."));
}

/** Undefined when the node is neither an alias nor a macro call. */
export function expandOnce(ast: Ast, scope: Scope): Ast | undefined {
  if (ast.kind === "variable")
    return ast.name === "__MODULE__" ? literal(scope.module?.name ?? null) : undefined;
  if (ast.kind !== "call") return undefined;
  if (ast.target === "__aliases__") return expandAlias(ast, scope);
  const [only] = ast.args;
  if (only?.kind === "literal" && isNumber(only.value) && (isCall(ast, "-", 1) || isCall(ast, "+", 1)))
    return ast.target === "-" ? literal(negate(only.value)) : only;
  const definition = resolve(ast, scope);
  if (!isMacro(definition)) return undefined;
  const line = ast.line || scope.line;
  const builtIn = definition.module === KERNEL && KERNEL_MACROS.get(`${definition.name}/${definition.arity}`);
  if (builtIn) return builtIn({ ...ast, line }, scope, (inner) => expand(inner, scope));
  // In Elixir `:ets.fun2ms` is a function, so its argument uses variables. The library's macro may drop it.
  if (definition.module === "ets") scope.markVariablesUsed();
  const result = runAtCompileTime(scope, line, definition.compiled(), ast.args.map(toTerm));
  return astOf(result, scope, { line, module: definition.module, counter: scope.nextCounter() });
}

/** Expands the node itself until it is no macro call. Its children are expanded when they are compiled. */
export function expand(ast: Ast, scope: Scope): Ast {
  let current = ast;
  for (let count = 0; count < EXPANSIONS_MAX; count++) {
    const next = expandOnce(current, scope);
    if (next === undefined) return current;
    current = next;
  }
  return scope.fail("a macro keeps expanding to a call of itself", "line" in ast ? ast.line : 0);
}
