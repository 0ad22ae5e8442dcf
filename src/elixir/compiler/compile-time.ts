/** Running Elixir code while compiling: macros and module bodies, and the environment that they see. */

import { Raise, type Term } from "#beam/kernel/index.ts";
import { onDisk } from "../project/files.ts";
import { CLOSURES } from "../runtime/closures.ts";
import { traced } from "../runtime/errors.ts";
import { callNow, elixirText, inspected } from "../runtime/execution.ts";
import { type Code, MACHINE } from "../runtime/machine.ts";
import { activeProgram } from "../runtime/modules.ts";
import { placeOf, refusingUnsupported, type UnsupportedUse } from "../runtime/unsupported.ts";
import type { Ast } from "../syntax/ast.ts";
import { type Expansion, fromTerm } from "../syntax/ast-terms.ts";
import { CompileError } from "../syntax/compile-error.ts";
import { stringOf } from "../terms/binaries.ts";
import { type Fun, isMap, type Tuple } from "../terms/kinds.ts";
import { EMPTY, itemsOf, listOf } from "../terms/lists.ts";
import { mapGet } from "../terms/maps.ts";
import { compilerContext } from "./compiler-process.ts";
import { quotedAlias, type Scope } from "./scope.ts";

/** The scopes of the macro calls in progress, innermost last. */
export const CALLERS: Scope[] = [];

/** The places of `__ENV__`, by the `lexical_tracker` of their `Macro.Env`, which survives copying and changes. */
export const PLACES = new Map<string, Scope>();

const scopes = new WeakMap<object, Scope>();

CLOSURES.set("compile time", (env, ...args) => ((env as Tuple)[0] as unknown as Code)(...args));

/** Runs code now. What it raises becomes a compile error at the line where it was raised, or else at `line`. */
export function runAtCompileTime(scope: Scope, line: number, code: Code, args: Tuple): Term {
  const fun: Fun = { $: "fun", id: "compile time", arity: args.length, env: [code as unknown as Term] };
  CALLERS.push(scope.child({ line: line || scope.line }));
  const refuse = ({ what, ...place }: UnsupportedUse): never => {
    const here = { file: scope.unit.file, line: line || scope.line };
    throw new CompileError("unsupported", [{ ...(place.file === "" ? here : place), message: what }]);
  };
  const { compilerContext: outer, hasNeededProcess } = MACHINE;
  const isInModule = scope.module !== undefined && scope.unit.prefix !== "";
  MACHINE.compilerContext = isInModule ? compilerContext(activeProgram(), scope.unit.file) : undefined;
  MACHINE.hasNeededProcess = false;
  const refuseProcesses = (at: number): void => {
    if (MACHINE.hasNeededProcess) scope.fail("using processes or tables at compile time", at, "unsupported");
  };
  try {
    const result = refusingUnsupported(() => callNow(fun, args), refuse);
    refuseProcesses(line);
    return result;
  } catch (thrown) {
    if (!(thrown instanceof Raise)) throw thrown;
    const { class: kind, reason, stack } = traced(thrown);
    const banner = elixirText("Elixir.Exception", "format_banner", [kind, reason, stack]);
    const [, name = "CompileError", message = banner] = /^\*\* \((.*?)\) (.*)$/s.exec(banner) ?? [];
    const raisedAt = (itemsOf(stack) ?? []).map(placeOf).find(({ file }) => file === scope.unit.file);
    const at = line || (raisedAt?.line ?? 0);
    refuseProcesses(at);
    const error = new CompileError(name, [{ file: scope.unit.file, line: at || scope.line, message }]);
    throw Object.assign(error, { cause: traced(thrown) });
  } finally {
    Object.assign(MACHINE, { compilerContext: outer, hasNeededProcess });
    CALLERS.pop();
  }
}

export function astOf(term: Term, scope: Scope, origin: Omit<Expansion, "refuse">): Ast {
  const refuse = (invalid: Term): never =>
    scope.fail(`invalid quoted expression: ${inspected(invalid)}`, origin.line);
  return fromTerm(term, { ...origin, refuse });
}

/** The `Macro.Env` of a scope. */
export function environmentOf(
  scope: Scope,
  line = scope.line,
  defining?: Tuple,
  place: string | null = null,
): Term {
  const definition = scope.function?.definition;
  const aliases = [...scope.aliases].filter(([name]) => !name.startsWith(quotedAlias("")));
  const environment = {
    __struct__: "Elixir.Macro.Env",
    module: scope.module?.name ?? null,
    function: defining ?? (definition === undefined ? null : [definition.name, definition.arity]),
    file: stringOf(activeProgram().isCheckout === true ? onDisk(scope.unit.file) : scope.unit.file),
    line,
    context: scope.context,
    aliases: listOf(aliases.map(([name, module]) => [`Elixir.${name}`, module])),
    requires: listOf(scope.requires.toSorted()),
    lexical_tracker: place,
    tracers: EMPTY,
  };
  scopes.set(environment, scope.child({ line }));
  return environment;
}

/** The value of `__ENV__`. */
export function ownEnvironment(scope: Scope, line: number): Term {
  if (scope.unit.prefix === "") return environmentOf(scope, line);
  const place = `${scope.builder.owner.id}:${line}`;
  PLACES.set(place, scope.child({ line }));
  return environmentOf(scope, line, undefined, place);
}

/** For an environment that was changed or copied, the scope of its place or else of the macro call in progress. */
export function scopeOf(environment: Term): Scope | undefined {
  const known = scopes.get(environment as object);
  if (known !== undefined || !isMap(environment)) return known ?? CALLERS.at(-1);
  const scope = PLACES.get(mapGet(environment, "lexical_tracker") as string) ?? CALLERS.at(-1);
  return scope?.child({ context: (mapGet(environment, "context") ?? null) as Scope["context"] });
}
