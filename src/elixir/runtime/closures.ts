/**
 * Finds compiled code by the id that a closure or a saved frame holds, and calls it.
 *
 * An id is `OWNER#N`. The owner of library code is `MODULE NAME/ARITY`, and that of a user's code begins with the digest of
 * its program, so an id means the same code in every thread and run.
 */

import { mistake } from "#beam/base/index.ts";
import { error, type Raise, type Term } from "#beam/kernel/index.ts";
import { atomName, type Fun, isAtom, isFun, type Tuple } from "../terms/kinds.ts";
import { EMPTY, listOf } from "../terms/lists.ts";
import { errorIn } from "./errors.ts";
import type { Code } from "./machine.ts";
import { activeProgram, findModule, isInternalModule, linkTo } from "./modules.ts";

/** A place at which a function can go on. */
export interface Site {
  /** Goes on with the result of the call that it made there, or with what that call raised. */
  resume: (frame: Tuple, result: Term, raised: Raise | undefined) => Term;
  /** Whether it is inside a `try`. Other frames are dropped when something was raised. */
  readonly catches: boolean;
  /** In the user's code, the stack trace entry of its call. */
  readonly place?: Term;
}

/** The id of `&Module.name/arity`, whose captured values are the module and the name. */
const EXTERNAL = "&";

export const CLOSURES = new Map<string, Code>([
  [EXTERNAL, (env, ...args) => linkTo(...(env as [string, string]), args.length).run(...args)],
]);

/** A process begins with the frame `["apply", fun, arguments]`. */
export const SITES = new Map<string, Site>([
  ["apply", { resume: (frame) => callFun(frame[1], frame[2] as Tuple), catches: false }],
]);

/** By owner and id, what makes the JavaScript of a function and registers its sites. */
export const UNFINISHED = new Map<string, Map<string, () => Code>>();

/** Functions are compiled on first use, so a value may name code that has not been compiled yet. */
export function codeById<T>(registry: ReadonlyMap<string, T>, id: string): T {
  const found = registry.get(id);
  if (found !== undefined) return found;
  const owner = id.slice(0, id.lastIndexOf("#"));
  const [module = "", key = ""] = owner.split(" ");
  // A console's module may have come to hide the offered one that the id belongs to.
  for (const one of [findModule(module), activeProgram().offered?.(module)])
    one?.functions.get(key)?.compiled();
  for (const finish of UNFINISHED.get(owner)?.values() ?? []) finish();
  return registry.get(id) ?? mistake(`the Elixir code "${id}" is not loaded`);
}

export function externalFun(module: string, name: string, arity: number): Fun {
  return { $: "fun", id: EXTERNAL, arity, env: [module, name] };
}

const refuseCall = (fun: Term): Code =>
  isFun(fun) ? (_env, ...args) => error(["badarity", [fun, listOf(args)]]) : error(["badfun", fun]);

/** To be called with `fun.env` and the arguments. */
export function codeOf(fun: Term, arity: number): Code {
  return isFun(fun) && fun.arity === arity
    ? (CLOSURES.get(fun.id) ?? codeById(CLOSURES, fun.id))
    : refuseCall(fun);
}

/** The result may be `SUSPEND`, so a native function can only return it. */
export function callFun(fun: Term, args: Tuple): Term {
  return codeOf(fun, args.length)((fun as Fun).env, ...args);
}

/** The result may be `SUSPEND`, so a native function can only return it. */
export function callRemote(module: Term, name: Term, args: Tuple): Term {
  if (!isAtom(module) || !isAtom(name))
    errorIn("badarg", ["erlang", "apply", listOf([module, name, listOf(args)]), EMPTY]);
  return linkTo(publicModule(atomName(module), name, listOf(args)), atomName(name), args.length).run(...args);
}

/** For a module that is known only at run time. The library's internal ones seem not to exist. */
export function publicModule(module: string, name: Term, argumentsOrArity: Term): string {
  return isInternalModule(module) ? errorIn("undef", [module, name, argumentsOrArity, EMPTY]) : module;
}
