/** Raising, applying functions, tuples, and the dispatch of protocols. */

import { error, exit, raiseThrow, type Term } from "#beam/kernel/index.ts";
import { callFun, callRemote, externalFun, publicModule } from "../runtime/closures.ts";
import { badArgument, currentStack } from "../runtime/errors.ts";
import { MACHINE } from "../runtime/machine.ts";
import {
  findExported,
  findModule,
  isOnlyInElixir,
  moduleNames,
  refuseUnknownExport,
} from "../runtime/modules.ts";
import { isAbsentOnPeer } from "../runtime/peer-code.ts";
import { raiseWithStack } from "../runtime/stack-trace.ts";
import { COST_NS, countWork } from "../runtime/work.ts";
import { adopted } from "../terms/foreign.ts";
import * as kinds from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import { structName } from "../terms/maps.ts";
import { atomArgument, integerArgument, listArgument, tupleArgument } from "./arguments.ts";
import type { Functions, NativeModule } from "./native-module.ts";

/** For a function that copies the tuple. */
function copied(tuple: Term, position = 1): kinds.Tuple {
  const items = tupleArgument(tuple, position);
  countWork(items.length * COST_NS.step);
  return items;
}

function putElement(tuple: Term, index: Term, value: Term, first: number): Term {
  const items = copied(tuple, 2);
  return items.with(integerArgument(index, 1, first, items.length - 1 + first) - first, value);
}

/** The module that a protocol's implementation for this value is named after. */
function typeOf(term: Term): string {
  if (kinds.isList(term)) return "Elixir.List";
  if (kinds.isBitstring(term)) return "Elixir.BitString";
  if (kinds.isAtom(term)) return "Elixir.Atom";
  if (kinds.isNumber(term)) return kinds.isFloat(term) ? "Elixir.Float" : "Elixir.Integer";
  if (kinds.isTuple(term)) return "Elixir.Tuple";
  if (kinds.isFun(term)) return "Elixir.Function";
  if (kinds.isPid(term)) return "Elixir.PID";
  return kinds.isRef(term) ? "Elixir.Reference" : (structName(term) ?? "Elixir.Map");
}

/** By protocol and type. Joining the two names for each call would cost more than the call. */
const implementationNames = new Map<Term, Map<string, string>>();

function implementationFor(protocol: Term, term: Term): Term {
  const type = typeOf(term);
  let name = implementationNames.get(protocol)?.get(type);
  if (name === undefined) {
    name = `${atomArgument(protocol)}.${type.replace(/^Elixir\./, "")}`;
    implementationNames.set(protocol, (implementationNames.get(protocol) ?? new Map()).set(type, name));
  }
  const found = findModule(name);
  // Calling an unsupported implementation reports it, where the fallback to `Any` would hide it.
  return found?.functions.has("__impl__/1") === true || found?.unsupported !== undefined ? name : null;
}

/** The implementations that are named after a protocol; nil at compile time, when more may follow. */
function implementationsOf(protocol: Term): Term {
  if (MACHINE.context === undefined) return null;
  const prefix = `${atomArgument(protocol)}.`;
  const isImplementation = (name: string): boolean =>
    name.startsWith(prefix) && findModule(name)?.functions.has("__impl__/1") === true;
  return listOf([...moduleNames()].filter(isImplementation));
}

const SHARED: Functions = {
  "exit/1": exit,
  "throw/1": raiseThrow,
};

const APPLY: Functions = {
  "apply/2": (fun, args) => callFun(fun, listArgument(args, 2)),
  "apply/3": (module, name, args) => callRemote(module, name, listArgument(args, 3)),
};

/**
 * Answers as Elixir does, even for a function that the simulator lacks. Otherwise a library that tests for the function
 * would silently take a fallback that it does not take on the BEAM.
 */
function isExported(module: Term, name: Term, arity: Term): boolean {
  const target = [atomArgument(module), atomArgument(name, 2), integerArgument(arity, 3)] as const;
  if (findExported(...target) !== undefined) return !isAbsentOnPeer(target[0]);
  refuseUnknownExport(target[0], `${target[1]}/${target[2]}`);
  return isOnlyInElixir(...target);
}

export const KERNEL_MODULES: readonly NativeModule[] = [
  {
    name: "Elixir.Kernel",
    functions: {
      ...SHARED,
      "put_elem/3": (tuple, index, value) => putElement(tuple, index, value, 0),
      "function_exported?/3": isExported,
    },
    blocking: APPLY,
  },
  {
    name: "erlang",
    functions: {
      ...SHARED,
      "error/1": error,
      "error/2": error,
      "raise/3": (kind, reason, stack) =>
        kind === "error" || kind === "exit" || kind === "throw"
          ? raiseWithStack(kind, reason, stack)
          : "badarg",
      "setelement/3": (index, tuple, value) => putElement(tuple, index, value, 1),
      "insert_element/3": (position, tuple, item) => {
        const items = copied(tuple, 2);
        return items.toSpliced(integerArgument(position, 1, 1, items.length + 1) - 1, 0, item);
      },
      "delete_element/2": (position, tuple) => {
        const items = copied(tuple, 2);
        return items.toSpliced(integerArgument(position, 1, 1, items.length) - 1, 1);
      },
      "append_element/2": (tuple, item) => [...copied(tuple), item],
      "tuple_to_list/1": (tuple) => listOf(copied(tuple)),
      "list_to_tuple/1": (list) => listArgument(list),
      "function_exported/3": isExported,
      "make_fun/3": (module, name, arity) =>
        externalFun(
          publicModule(atomArgument(module), name, arity),
          atomArgument(name, 2),
          integerArgument(arity, 3, 0, 255),
        ),
    },
    blocking: APPLY,
  },
  {
    name: "elixir",
    functions: {
      "type_of/1": typeOf,
      "adopted/1": adopted,
      "implementations/1": implementationsOf,
      "implementation/2": implementationFor,
      "stacktrace/0": currentStack,
      "fun_parts/1": (fun) => (kinds.isFun(fun) ? [fun.id, fun.arity, fun.env] : badArgument(1, "not a fun")),
    },
  },
];
