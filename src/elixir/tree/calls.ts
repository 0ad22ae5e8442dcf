/** Finds what a call refers to: the user's function or macro, the library's, a stand-in, or nothing. */

import { error, type Term } from "../../engine/kernel/index.ts";
import { expandOnce, isMacro } from "../compiler/expand.ts";
import { KERNEL, keyOf } from "../compiler/scope.ts";
import { type Definition, isLibraryModule, findModule as libraryModule } from "../runtime/modules.ts";
import { type Ast, argument, atomIn, type Call, isCall, keywordsIn, NIL, remote } from "../syntax/ast.ts";
import { toTerm } from "../syntax/ast-terms.ts";
import { isMap, moduleText, type Tuple } from "../terms/kinds.ts";
import { itemsOf } from "../terms/lists.ts";
import { stubSpec } from "./child-specs.ts";
import {
  type Env,
  type Evaluation,
  evaluate,
  inner,
  isUsersError,
  locate,
  TOP_LEVEL,
  type UserFunction,
} from "./evaluation.ts";
import { invoke } from "./functions.ts";
import { applyFun, applyLibrary, isPure } from "./library-calls.ts";
import { astOfTerm } from "./modules.ts";
import { clausesIn, fieldOf } from "./patterns.ts";
import { REFLECTION } from "./reflection.ts";
import { SETTINGS } from "./settings.ts";
import { SUPERVISORS } from "./supervisors.ts";
import { describe, isUnknown } from "./unknown.ts";

/** By `Module.name`, for every arity. */
const STAND_INS = new Map(Object.entries({ ...REFLECTION, ...SETTINGS, ...SUPERVISORS }));
/** Imported into every file, so that a pasted fragment needs no `import`. */
const IMPLICIT_IMPORTS = [KERNEL, "Elixir.Config", "Elixir.Supervisor.Spec"];

const EXPANSIONS = new WeakMap<Call, Ast>();

function inLibrary(module: Term, key: string): Definition | undefined {
  return typeof module === "string" && isPure(module) && isLibraryModule(module)
    ? libraryModule(module)?.functions.get(key)
    : undefined;
}

export function apply(run: Evaluation, module: Term, name: string, args: Tuple): Term {
  const callee = `${describe(module)}.${name}`;
  const key = `${name}/${args.length}`;
  const own = run.findModule(module)?.functions.get(key);
  if (own !== undefined) return invoke(run, own, callee, args);
  const result = STAND_INS.get(callee)?.(run, args);
  if (result !== undefined) return result;
  if (name === "child_spec" && args.length === 1) return stubSpec(module, args[0]);
  // As in `:poolboy.child_spec(:pool, options)`.
  if (name === "child_spec" && typeof args[0] === "string")
    return run.unknown(`${callee}(${describe(args[0])}, …)`, describe(args[0]));
  if (inLibrary(module, key)?.kind === "def") return applyLibrary(run, module as string, name, args);
  return run.resultOf(callee, args);
}

function callOwn(own: UserFunction, name: string, node: Call, env: Env): Term {
  const { run } = env;
  if (!own.isMacro) return invoke(run, own, name, argumentsOf(node, env));
  const { caller } = run;
  run.caller = env;
  const quoted = invoke(run, own, name, node.args.map(toTerm));
  run.caller = caller;
  return evaluate(
    astOfTerm(quoted, node.line, {
      module: own.clauses[0]?.env.module.name ?? TOP_LEVEL,
      counter: ++run.serial,
    }),
    env,
  );
}

function argumentsOf(node: Call, env: Env): Term[] {
  const args = node.args.map((arg) => evaluate(arg, env));
  locate(env, node.line);
  return args;
}

/** A missing macro is assumed to run its `do` block. In a module's body, only a block with functions matters. */
function runBlock(callee: string, blocks: ReadonlyMap<string, Ast>, env: Env): Term {
  const block = blocks.get("do") ?? NIL;
  const isInBody = env.function === undefined && env.module.name !== TOP_LEVEL;
  const defines = (isCall(block, "__block__") ? block.args : [block]).some(
    (one) => isCall(one, "def") || isCall(one, "defp"),
  );
  if (clausesIn(block).length > 0 || (isInBody && !defines)) return env.run.unknown(callee);
  const isRun = env.run.assumptions.ask(callee, undefined, true, ["runs its do block", "skips its do block"]);
  return evaluate(isRun ? block : (blocks.get("else") ?? NIL), inner(env));
}

/** It may be a macro, whose arguments need not be expressions. */
function callMissing(callee: string, node: Call, env: Env): Term {
  const { run } = env;
  const blocks = keywordsIn(node.args.at(-1));
  locate(env, node.line);
  if (blocks?.has("do")) return runBlock(callee, blocks, env);
  const args = node.args.map((arg) => {
    try {
      return evaluate(arg, env);
    } catch (thrown) {
      if (!isUsersError(thrown)) throw thrown;
      return run.unknown("…");
    }
  });
  locate(env, node.line);
  const [first] = node.args;
  if (first?.kind === "variable" && first.name === "children" && itemsOf(env.variables.get(keyOf(first))))
    run.handedOver = args;
  return run.resultOf(callee, args);
}

function isDefined(run: Evaluation, module: Term, name: string, arity: number): boolean {
  const key = `${name}/${arity}`;
  return (
    STAND_INS.has(`${describe(module)}.${name}`) ||
    inLibrary(module, key) !== undefined ||
    run.findModule(module)?.functions.has(key) === true
  );
}

function callRemote(module: Term, name: string, node: Call, env: Env): Term {
  const { run } = env;
  const key = `${name}/${node.args.length}`;
  if (module === "Elixir.Logger") return "ok";
  const own = run.findModule(module)?.functions.get(key);
  if (own?.isMacro) return callOwn(own, name, node, env);
  if (own === undefined && isMacro(inLibrary(module, key))) {
    const qualified = remote(module as string, name, node.args, node.line);
    const expansion = EXPANSIONS.get(node) ?? expandOnce(qualified, env.scope) ?? NIL;
    EXPANSIONS.set(node, expansion);
    return evaluate(expansion, env);
  }
  if (name === "child_spec" || isDefined(run, module, name, node.args.length))
    return apply(run, module, name, argumentsOf(node, env));
  return callMissing(`${describe(module)}.${name}`, node, env);
}

function readField(subject: Term, name: string, env: Env): Term {
  if (isUnknown(subject)) return env.run.assumptions.resolved(env.run.unknown(`${subject.label}.${name}`));
  const value = fieldOf(subject, name, env);
  if (value !== undefined) return value;
  return error(isMap(subject) ? ["badkey", name, subject] : ["badmap", subject]);
}

export function evaluateCall(node: Call, env: Env): Term {
  const { target, args } = node;
  const { run, module } = env;
  if (typeof target === "string") {
    const own = module.functions.get(`${target}/${args.length}`);
    if (own !== undefined) return callOwn(own, target, node, env);
    const from = [...env.imports, ...IMPLICIT_IMPORTS].find((one) =>
      isDefined(run, one, target, args.length),
    );
    if (from !== undefined) return callRemote(from, target, node, env);
    const isOwn = module.name !== TOP_LEVEL && env.imports.length === 0;
    return callMissing(isOwn ? `${moduleText(module.name)}.${target}` : target, node, env);
  }
  if (!isCall(target, ".")) return run.unknown("an invalid call");
  const subject = evaluate(argument(target, 0), env);
  const name = atomIn(target.args[1]);
  locate(env, node.line);
  if (name === undefined) return applyFun(run, subject, argumentsOf(node, env));
  if (typeof subject !== "string" && args.length === 0) return readField(subject, name, env);
  return callRemote(subject, name, node, env);
}
