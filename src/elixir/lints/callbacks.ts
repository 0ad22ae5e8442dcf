/** Checks that a function with `@impl` is a callback of one of its module's behaviours. */

import { activeProgram, type ElixirModule, findModule } from "../runtime/modules.ts";
import { moduleText } from "../terms/kinds.ts";
import type { Lint, WrittenDefinition } from "./linter.ts";

/** The standard library's behaviours whose callbacks are all known, each with the callbacks that our library does not declare for it. */
const FURTHER_CALLBACKS: ReadonlyMap<string, readonly string[]> = new Map([
  ["Elixir.Access", []],
  ["Elixir.Application", ["config_change/3", "start_phase/3"]],
  ["Elixir.Collectable", []],
  ["Elixir.DynamicSupervisor", []],
  ["Elixir.Enumerable", []],
  ["Elixir.Exception", ["blame/2"]],
  ["Elixir.GenServer", ["format_status/2"]],
  ["Elixir.Inspect", []],
  ["Elixir.String.Chars", []],
  ["Elixir.Supervisor", []],
]);

/** The callbacks of a behaviour, as `name/arity`; undefined if they are not all known. */
function callbacksOf(behaviour: string): readonly string[] | undefined {
  const further = FURTHER_CALLBACKS.get(behaviour);
  if (further !== undefined) return [...(findModule(behaviour)?.callbacks ?? []), ...further];
  const module = activeProgram().modules.get(behaviour);
  return module?.functions.has("behaviour_info/1") === true ? module.callbacks : undefined;
}

/** Returns the `@impl` check for a module's definitions. Create it when the module has compiled, and call it when all modules have. */
export function callbackChecker({
  behaviours = [],
}: ElixirModule): (written: WrittenDefinition) => Lint | [] {
  // A script may define a behaviour again further down.
  const known = new Map(behaviours.map((name) => [name, activeProgram().modules.get(name)?.callbacks]));
  return ({ definition: { kind, name, arity }, defaults, impl, line }) => {
    if (impl !== true && typeof impl !== "string") return [];
    const subject = `${kind.startsWith("defmacro") ? "macro" : "function"} ${name}/${arity}`;
    const got = `got "@impl ${impl === true ? impl : moduleText(impl)}" for ${subject} but`;
    if (kind.endsWith("p"))
      return {
        line,
        message: `${subject} is private, @impl attribute is always discarded for private functions/macros`,
      };
    if (behaviours.length === 0) return { line, message: `${got} no behaviour was declared` };
    if (impl !== true && !behaviours.includes(impl))
      return { line, message: `${got} this behaviour was not declared with @behaviour` };
    const keys = Array.from({ length: defaults + 1 }, (_, left) => [
      `${name}/${arity - left}`,
      `MACRO-${name}/${arity - left + 1}`,
    ]).flat();
    const mayHaveIt = (behaviour: string): boolean =>
      (known.get(behaviour) ?? callbacksOf(behaviour))?.some((key) => keys.includes(key)) ?? true;
    if ((impl === true ? behaviours : [impl]).some(mayHaveIt)) return [];
    const claim = impl === true ? "no behaviour specifies" : "this behaviour does not specify";
    return { line, message: `${got} ${claim} such callback` };
  };
}
