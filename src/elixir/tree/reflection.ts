/** Stand-ins for the library functions that look at modules, since the library does not know the interpreted ones. */

import { Raise, type RaiseClass, type Term } from "../../engine/kernel/index.ts";
import { isLibraryModule } from "../runtime/modules.ts";
import { isMap, type Tuple } from "../terms/kinds.ts";
import { EMPTY, itemsOf } from "../terms/lists.ts";
import { mapGet } from "../terms/maps.ts";
import type { Evaluation, StandIn } from "./evaluation.ts";
import { applyFun } from "./library-calls.ts";
import { putAttribute } from "./modules.ts";
import { knownOption } from "./options.ts";
import { describe } from "./unknown.ts";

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

export const REFLECTION: Readonly<Record<string, StandIn>> = {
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
