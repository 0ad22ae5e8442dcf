/** Finds what a call refers to: the user's function or macro, the library's, a stand-in, or nothing. */

import { error, Raise, type RaiseClass, type Term } from "#beam/kernel/index.ts";
import { expandOnce, isMacro } from "../compiler/expand.ts";
import { KERNEL, keyOf } from "../compiler/scope.ts";
import { type Definition, isLibraryModule, findModule as libraryModule } from "../runtime/modules.ts";
import { type Ast, argument, atomIn, type Call, isCall, keywordsIn, NIL, remote } from "../syntax/ast.ts";
import { toTerm } from "../syntax/ast-terms.ts";
import { isMap, moduleText, type Tuple } from "../terms/kinds.ts";
import { EMPTY, itemsOf } from "../terms/lists.ts";
import { mapGet } from "../terms/maps.ts";
import { stubSpec } from "./child-specs.ts";
import {
  type Env,
  type Evaluation,
  evaluate,
  inner,
  isUsersError,
  locate,
  type StandIn,
  TOP_LEVEL,
  type UserFunction,
} from "./evaluation.ts";
import { invoke } from "./functions.ts";
import { applyFun, applyLibrary, isPure } from "./library-calls.ts";
import { astOfTerm, putAttribute } from "./modules.ts";
import { knownOption } from "./options.ts";
import { clausesIn, fieldOf } from "./patterns.ts";
import { SETTINGS } from "./settings.ts";
import { SUPERVISORS } from "./supervisors.ts";
import { describe, isUnknown } from "./unknown.ts";

function isLoaded(run: Evaluation, module: Term): boolean {
  const isHere =
    run.findModule(module) !== undefined || (typeof module === "string" && isLibraryModule(module));
  // Tools are not part of a release.
  const isLikely = !/^(IEx|Mix|ExUnit)\b/.test(describe(module));
  return (
    isHere || run.assumptions.ask(describe(module), "loaded", isLikely, ["is available", "is not available"])
  );
}

const ensure: StandIn = (run, [module]) => (isLoaded(run, module) ? ["module", module] : ["error", "nofile"]);

const applyAny: StandIn = (run, args) => {
  const given = itemsOf(args.at(-1));
  if (given !== undefined && args.length === 2) return applyFun(run, args[0], given);
  return given !== undefined && typeof args[1] === "string"
    ? run.apply(args[0], args[1], given)
    : run.resultOf("apply", args);
};

const build: StandIn = (run, [module, fields = EMPTY]) => {
  const defaults = run.findModule(module)?.struct;
  return defaults === undefined ? undefined : run.apply("Elixir.Kernel", "struct", [defaults, fields]);
};

const raising =
  (kind: RaiseClass): StandIn =>
  (_run, [reason]) => {
    throw new Raise(kind, reason);
  };

const isExported: StandIn = (run, [module, name, arity]: Tuple) => {
  const key = `${describe(name).slice(1)}/${describe(arity)}`;
  const found = run.findModule(module)?.functions.has(key);
  return (
    found ?? run.assumptions.ask(describe(module), key, false, [`exports ${key}`, `does not export ${key}`])
  );
};

/** Stand-ins for the library functions that look at modules, since the library does not know the interpreted ones. */
const REFLECTION: Readonly<Record<string, StandIn>> = {
  "Code.ensure_loaded?": (run, [module]) => isLoaded(run, module),
  "Code.ensure_loaded": ensure,
  "Code.ensure_compiled": ensure,
  "Kernel.function_exported?": isExported,
  "Kernel.apply": applyAny,
  ":erlang.apply": applyAny,
  "Kernel.struct": build,
  "Kernel.struct!": build,
  // A struct of the user's may implement Access, and then nearly always reads its fields.
  "Access.get": (_run, [data, key, otherwise = null]) =>
    isMap(data) && mapGet(data, "__struct__") !== undefined ? (mapGet(data, key) ?? otherwise) : undefined,
  "IO.inspect": (_run, args) => args[args.length === 3 ? 1 : 0],
  "Kernel.make_ref": (run) => run.unknown(`reference ${++run.serial}`),
  "Kernel.exit": raising("exit"),
  "Kernel.throw": raising("throw"),
  ":erlang.error": raising("error"),
  "System.halt": raising("exit"),
  "String.to_existing_atom": (run, args) => run.apply("Elixir.String", "to_atom", args),
  "Module.safe_concat": (run, args) => run.apply("Elixir.Module", "concat", args),
  "Module.get_attribute": (run, [module, name, otherwise = null]) =>
    run.findModule(module)?.attributes.get(String(name)) ?? otherwise,
  "Module.put_attribute": (run, [name, key, value]) => {
    const module = run.findModule(name);
    return module === undefined ? "ok" : putAttribute(module, String(key), value);
  },
  "Module.register_attribute": (run, [name, key, options]) => {
    const module = run.findModule(name);
    if (module === undefined || knownOption(options, "accumulate") !== true) return "ok";
    putAttribute(module, String(key), EMPTY);
    module.accumulating.add(String(key));
    return "ok";
  },
  "Module.defines?": (run, [module, pair]) =>
    run.findModule(module)?.functions.has((pair as Tuple).join("/")) === true,
};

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
