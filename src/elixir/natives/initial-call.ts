/** `$initial_call` in the dictionary of a server or a task. */

import type { Node, Process, Term } from "#beam/kernel/index.ts";
import { SUPERVISOR_MODULES } from "#beam/otp/index.ts";
import { dictionaryOf, putStored, storedAt } from "../runtime/dictionary.ts";
import { context } from "../runtime/errors.ts";
import { isLibraryModule } from "../runtime/modules.ts";
import { type Fun, isFun, isTuple, type Tuple } from "../terms/kinds.ts";
import { listArgument, textArgument } from "./arguments.ts";
import type { NativeModule } from "./native-module.ts";

const KEY = "$initial_call";

/** The end of the id of a closure that is made in a module's function. */
const CLOSURE_ID = /([^: ]+) (.+\/\d+)(?: \d+)?#(\d+)$/s;

/** `{module, name, index}` of a closure, as the BEAM names it. */
function originOf(id: string): Tuple {
  const [, module = "erl_eval", owner = "expr/6", index = /\d*$/.exec(id)?.[0]] = CLOSURE_ID.exec(id) ?? [];
  return [module, `-${owner}-fun-${index}-`, Number(index)];
}

function callOfFun({ id, env }: Fun): Term {
  return id.includes("#") ? originOf(id).with(2, 0) : [env[0], env[1], 0];
}

/** The module of the program in which a function is written. Undefined for one of a script, the console or the library. */
export function userModuleOf(fun: Fun): string | undefined {
  const [module] = callOfFun(fun) as Tuple;
  return typeof module === "string" && module.startsWith("Elixir.") && !isLibraryModule(module)
    ? module
    : undefined;
}

/** `{module, name, arity}` of a function without arguments, or of `{module, name, args}`. */
function initialCallOf(work: Term): Term {
  if (isFun(work)) return callOfFun(work);
  const [module, name, list] = work as Tuple;
  const args = listArgument(list);
  const isApply = module === "erlang" && name === "apply" && isFun(args[0]);
  return isApply ? initialCallOf(args[0]) : [module, name, args.length];
}

function note(call: () => Term): Term {
  const ctx = context();
  const store = dictionaryOf(ctx.self);
  if (storedAt(ctx, store, KEY) === undefined) putStored(ctx, store, KEY, call());
  return "ok";
}

/** `module` and `argument` are those that the engine's `init` gets. */
export function noteServerCall(module: Term, argument: Term): void {
  note(() => {
    if (module === "Elixir.Agent.Server") return initialCallOf(argument);
    if (!SUPERVISOR_MODULES.includes(module as string)) return [module, "init", 1];
    return [
      "supervisor",
      isTuple(argument) ? argument[0] : (argument as { readonly module: Term }).module,
      1,
    ];
  });
}

/** The callback module of a supervisor, for an observer. */
export function supervisorModuleOf(node: Node, { pid }: Process): Term {
  const call = (node.tables.get(dictionaryOf(pid))?.get(KEY) as Tuple | undefined)?.[1];
  return isTuple(call) && call[0] === "supervisor" ? call[1] : undefined;
}

export const INITIAL_CALL_MODULE: NativeModule = {
  name: "elixir_process",
  functions: {
    "closure_origin/1": (id) => originOf(textArgument(id)),
    "initial_call_of/1": initialCallOf,
    "note_initial_call/1": (work) => note(() => initialCallOf(work)),
  },
};
