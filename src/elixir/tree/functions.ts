/** Calls of the user's functions and closures. */

import { error, type Term } from "#beam/kernel/index.ts";
import { CLOSURES } from "../runtime/closures.ts";
import { raiseMessage } from "../runtime/errors.ts";
import type { Fun, Tuple } from "../terms/kinds.ts";
import { type Evaluation, evaluate, type UserFunction } from "./evaluation.ts";
import { choose } from "./patterns.ts";
import { describe } from "./unknown.ts";

/**
 * Nested calls in that evaluation, tail calls included. It is enough to build a tree of the largest size.
 * @limit Supervision trees
 */
const DEPTH_MAX = 520;
/** More than nested supervisors account for. */
const REPEATS_MIN = 25;

const INTERPRETED = "interpreted";
const CODE = new WeakMap<Tuple, (args: Tuple) => Term>();

CLOSURES.set(INTERPRETED, (env, ...args) => CODE.get(env as Tuple)?.(args) ?? null);

/** A fun that the compiled library can call. */
export function closure(run: Evaluation, arity: number, code: (args: Tuple) => Term): Fun {
  const env = [run.serial++];
  CODE.set(env, code);
  return { $: "fun", id: INTERPRETED, arity, env };
}

/** Undefined for a fun of the library. */
export const codeOfClosure = (fun: Term): ((args: Tuple) => Term) | undefined =>
  CODE.get((fun as Fun | null)?.env as Tuple);

/** Unwinds a recursion to the outermost call of the function that repeats. */
class TooDeep extends Error {
  readonly depth: number;

  constructor(stack: readonly UserFunction[]) {
    super();
    const repeats = (own: UserFunction): boolean => stack.filter((one) => one === own).length > REPEATS_MIN;
    this.depth = Math.max(0, stack.findIndex(repeats));
  }
}

export function invoke(run: Evaluation, own: UserFunction, name: string, args: Tuple): Term {
  if (own.run !== undefined) return own.run(args);
  const { stack } = run;
  const depth = stack.push(own) - 1;
  try {
    if (depth >= DEPTH_MAX) throw new TooDeep(stack);
    const chosen = choose(own.clauses, args, ({ env }) => env);
    if (chosen !== undefined) return evaluate(...chosen);
    const given = args.map((arg) => describe(arg)).join(", ");
    return name === "fn"
      ? error("function_clause")
      : raiseMessage("ArgumentError", `no clause matches ${name}(${given})`);
  } catch (thrown) {
    // The engine's own stack may end first.
    const overflow = thrown instanceof RangeError ? new TooDeep(stack) : thrown;
    if (!(overflow instanceof TooDeep) || overflow.depth !== depth) throw overflow;
    run.note(
      `${name}/${args.length} recurses too deeply, and was stopped as an endless loop; its result is not known.`,
    );
    return run.resultOf(name, args);
  } finally {
    stack.length = depth;
  }
}
