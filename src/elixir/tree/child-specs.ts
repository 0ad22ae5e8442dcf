/** Child specifications, by Elixir's rules. A module whose code is missing gets the usual one, with an id that is only a guess. */

import type { Term } from "#beam/kernel/index.ts";
import { raiseMessage } from "../runtime/errors.ts";
import { type ElixirMap, isMap, isTuple, type Tuple } from "../terms/kinds.ts";
import { EMPTY, listOf } from "../terms/lists.ts";
import { mapDelete, mapPut } from "../terms/maps.ts";
import type { Env, Evaluation } from "./evaluation.ts";
import { knownOption } from "./options.ts";
import { describe, isSpread, isUnknown, itemsOrSpread } from "./unknown.ts";

/** The key that marks a specification whose id may differ in the real application. */
export const GUESSED = "guessed_id";

/** Modules whose id is their `name` option. */
const NAMED = /^(DynamicSupervisor|Task\.Supervisor|Registry|PartitionSupervisor|Finch|Cachex)$/;
const OTP = /^(GenServer|Agent|Task|(Dynamic|Partition|Task\.)?Supervisor|Registry)$/;
const SPEC_KEYS = ["id", "start", "restart", "shutdown", "type", "significant", "modules"];

function usualSpec(module: Term, argument: Term, behaviour: string): ElixirMap {
  return {
    id: module,
    start: [module, "start_link", listOf([argument])],
    ...(behaviour === "Task" && { restart: "temporary" }),
    ...(/(Supervisor|Registry)$/.test(behaviour) && OTP.test(behaviour) && { type: "supervisor" }),
    ...(!OTP.test(behaviour) && { [GUESSED]: true }),
  };
}

/** `Module.child_spec(argument)` where the source has no such function. */
export function stubSpec(module: Term, argument: Term): ElixirMap {
  const name = describe(module);
  const given = NAMED.test(name) ? knownOption(argument, "name") : undefined;
  const spec = usualSpec(module, argument, name);
  return given === undefined || given === null ? spec : mapPut(spec, "id", given);
}

export function overridden(run: Evaluation, spec: ElixirMap, overrides: Term, keys = SPEC_KEYS): ElixirMap {
  const hidden = itemsOrSpread(overrides)?.find(isSpread);
  if (hidden !== undefined)
    run.note(`${describe(hidden)} is not known, and is taken to change no child specification.`);
  return keys.reduce((result, key) => {
    const value = knownOption(overrides, key);
    return value === undefined
      ? result
      : mapPut(key === "id" ? mapDelete(result, GUESSED) : result, key, value);
  }, spec);
}

/** What `use GenServer` and the like define. A library's `use` is taken to do the same, with the two usual options. */
export function defineChildSpec({ run, module }: Env, behaviour: Term, options: () => Term): void {
  const name = describe(behaviour);
  const isOtp = OTP.test(name);
  const earlier = module.functions.get("child_spec/1");
  if (name === "Application" || (earlier !== undefined && (!isOtp || earlier.run === undefined))) return;
  // The options of an unknown macro need not be expressions.
  const given = isOtp || /Stage|Server|Supervisor|Statem|StateMachine|Worker/.test(name) ? options() : EMPTY;
  const build = ([argument]: Tuple): Term =>
    overridden(
      run,
      usualSpec(module.name, argument, name),
      given,
      isOtp ? SPEC_KEYS : ["restart", "shutdown"],
    );
  module.functions.set("child_spec/1", { isMacro: false, clauses: [], run: build, isOverridable: true });
}

/** Raises for what is no child. */
export function specOf(run: Evaluation, child: Term): ElixirMap {
  if (isMap(child)) return child;
  if (isUnknown(child)) return { id: child, start: [child, "start_link", EMPTY], [GUESSED]: true };
  if (isTuple(child) && child.length === 6) {
    const [id, start, restart, shutdown, type] = child;
    return { id, start, restart, shutdown, type };
  }
  const [module, argument] = isTuple(child) && child.length === 2 ? child : [child, EMPTY];
  const spec =
    typeof module === "string" || isUnknown(module) ? run.apply(module, "child_spec", [argument]) : undefined;
  if (isUnknown(spec)) return stubSpec(module, argument);
  if (isMap(spec) || (isTuple(spec) && spec.length === 6)) return specOf(run, spec);
  return raiseMessage("ArgumentError", `${describe(spec ?? child)} is not a child specification`);
}

/** `worker/3` and `supervisor/3` of the deprecated `Supervisor.Spec`. */
export function oldSpec(type: string, [module, args, options]: Tuple): Tuple {
  const option = (key: string, otherwise: Term): Term => knownOption(options, key) ?? otherwise;
  const start = [module, option("function", "start_link"), args];
  const shutdown = option("shutdown", type === "worker" ? 5_000 : "infinity");
  return [option("id", module), start, option("restart", "permanent"), shutdown, type, listOf([module])];
}
