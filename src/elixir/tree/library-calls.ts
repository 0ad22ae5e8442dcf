/** Calls the compiled standard library. A result that depends on an unknown value is unknown, but a list keeps its known items. */

import { Raise, type Term } from "#beam/kernel/index.ts";
import { externalFun } from "../runtime/closures.ts";
import { Execution } from "../runtime/execution.ts";
import { MACHINE } from "../runtime/machine.ts";
import { textOf } from "../terms/binaries.ts";
import { type Fun, isBinary, isFun, isList, isMap, isTuple, moduleText, type Tuple } from "../terms/kinds.ts";
import { EMPTY, itemsOf, lengthOf, listOf } from "../terms/lists.ts";
import { mapGet } from "../terms/maps.ts";
import type { Evaluation } from "./evaluation.ts";
import { closure, codeOfClosure } from "./functions.ts";
import { knownOption, optionIn } from "./options.ts";
import { describe, hasUnknown, isSpread, isUnknown, itemsOrSpread, spreadOf } from "./unknown.ts";

/** These only move values around, so they may be given unknown ones. */
const CONTAINERS =
  /^(Elixir\.(Enum|Stream|List|Keyword|Map|MapSet|Tuple|Access|Function|Macro)|lists|maps|proplists)$/;
const OTHER_PURE =
  /^(Elixir\.(Kernel|Atom|Base|Bitwise|Duration|Exception|Float|Integer|JSON|Module|Range|Regex|String|URI|\w+\.Chars|\w+Error)|binary|elixir|erlang|math|string|timer|unicode)$/;
const MOVING = /^(elem|put_elem|hd|tl|tuple_size|map_size|is_map_key|--|\w+_in|is_\w+)$/;
const HAS_EFFECT =
  /^(self|node|make_ref|send\w*|spawn\w*|sleep|system_\w+|\w+_time|unique_integer|random|shuffle|take_random|apply_\w+)$/;
const TAKES_PREDICATE =
  /^(filter|reject|find|find_index|any\?|all\?|count|split_with|(take|drop|split)_while)$/;
const KEEPS_ITEMS = /^(map|flat_map|filter|reject|reverse|to_list|uniq|flatten|wrap|insert_at|delete)$/;
/** In steps of the interpreter: the quantum of about 100,000 calls that the library makes before it pauses. */
const QUANTUM_STEPS = 50_000;
const ITEMS_MAX = 1_000_000;

export const isPure = (module: string): boolean => CONTAINERS.test(module) || OTHER_PURE.test(module);

/** Undefined if it waits for a message. */
function callCompiled(run: Evaluation, fun: Term, args: Tuple): Term {
  const { fuel } = MACHINE;
  const execution = new Execution([["apply", fun, args]]);
  try {
    for (let state = execution.advance(); state !== "done"; state = execution.advance()) {
      MACHINE.wait = undefined;
      if (state === "waiting") return undefined;
      run.spend(QUANTUM_STEPS);
    }
  } finally {
    MACHINE.fuel = fuel;
  }
  const { value } = execution;
  // A loop that doubles its data must use up its steps before the memory.
  run.spend(isList(value) ? Math.max(0, lengthOf(value)) : isBinary(value) ? value.bytes.length >> 6 : 0);
  return value;
}

export function applyFun(run: Evaluation, fun: Term, args: Tuple): Term {
  if (isUnknown(fun)) return run.resultOf(`${fun.label}.`, args);
  const code = (fun as Fun | null)?.arity === args.length ? codeOfClosure(fun) : undefined;
  return code === undefined ? callCompiled(run, fun, args) : code(args);
}

/** The library would take an unknown result of a callback as true, or fail on it. */
function guardCallback(run: Evaluation, name: string, fun: Term): Term {
  const isPredicate = TAKES_PREDICATE.test(name);
  if (!isFun(fun) || fun.arity !== 1 || !(isPredicate || name === "map" || name === "flat_map")) return fun;
  return closure(run, 1, ([item]) => {
    if (isSpread(item) && isPredicate) return name !== "reject";
    const result = isSpread(item) ? item : applyFun(run, fun, [item]);
    if (isPredicate) return run.assumptions.isTruthy(result, name === "reject" ? false : undefined);
    return name === "flat_map" && isUnknown(result) ? listOf([spreadOf(result)]) : result;
  });
}

function joined(lists: Tuple): Term {
  const parts = lists.map(itemsOrSpread);
  return parts.includes(undefined) ? undefined : listOf((parts as Term[][]).flat());
}

/** For a first argument that is unknown, or a list with unknown entries. */
function onPartialOptions(run: Evaluation, name: string, [options, key, third]: Tuple): Term {
  const required = (): Term =>
    knownOption(options, key) ?? run.unknown(`${describe(options)}[${describe(key)}]`);
  const isSet = (): boolean => run.assumptions.isTruthy(optionIn(run, options, key));
  switch (name) {
    case "get":
      return optionIn(run, options, key, third);
    case "get_lazy":
      return optionIn(run, options, key, applyFun(run, third, []));
    case "pop":
      return [optionIn(run, options, key, third), options];
    case "fetch!":
      return required();
    case "pop!":
      return [required(), options];
    case "fetch":
      return isSet() ? ["ok", required()] : "error";
    case "has_key?":
      return isSet();
    default:
      return undefined;
  }
}

/** The known entries go through the function, and the unknown ones stay where they take precedence as they should. */
function changeKeywords(run: Evaluation, name: string, args: Tuple): Term {
  const lists = args.slice(0, name === "merge" ? 2 : 1).map((one) => itemsOrSpread(one) ?? []);
  const known = lists.map((items) => listOf(items.filter((item) => !isSpread(item))));
  const [first = [], second = []] = lists.map((items) => items.filter(isSpread));
  const result = callCompiled(run, externalFun("Elixir.Keyword", name, args.length), [
    ...known,
    ...args.slice(known.length),
  ]);
  const items = itemsOf(result) ?? [];
  return listOf(/^(put_new|validate!)/.test(name) ? [...first, ...items] : [...second, ...items, ...first]);
}

function reduce(run: Evaluation, [source, initial, fun]: Tuple): Term {
  return (itemsOrSpread(source) ?? []).reduce((sum: Term, item) => {
    if (!isSpread(item)) return applyFun(run, fun, [item, sum]);
    return joined([sum, listOf([item])]) ?? run.resultOf("Enum.reduce", [item, sum]);
  }, initial);
}

/** Applies a function to the known items of a list. Each list in its result then has unknown items too. */
function onKnownItems(run: Evaluation, callee: string, [list, ...others]: Tuple): Term {
  const items = itemsOf(list) ?? [];
  const [module = "", name = ""] = callee.split(".");
  const result = applyLibrary(run, `Elixir.${module}`, name, [
    listOf(items.filter((item) => !isSpread(item))),
    ...others,
  ]);
  const extended = (part: Term): Term =>
    joined([part, listOf(items.filter(isSpread))]) ?? run.resultOf(callee, [list, ...others]);
  return isTuple(result) && /^(unzip|split|map_reduce)/.test(name) ? result.map(extended) : extended(result);
}

/** Undefined where the general rule applies. */
function onUnknown(run: Evaluation, callee: string, name: string, args: Tuple): Term {
  const { assumptions } = run;
  const [first, second] = args;
  const isPartial = (term: Term): boolean => itemsOrSpread(term)?.some(isSpread) === true;
  if (/^(Kernel\.\+\+|Enum\.concat|:lists\.append)$/.test(callee))
    return joined(args.length === 1 ? (itemsOrSpread(first) ?? [null]) : args);
  if (/^Kernel\.[=!]==?$/.test(callee)) {
    const isEqual = args.some(isUnknown) ? assumptions.equals(first, second) : undefined;
    return isEqual === undefined ? undefined : isEqual === name.startsWith("=");
  }
  if (callee === "Enum.member?" && !isPartial(first))
    return itemsOf(first)?.some((item) => assumptions.equals(second, item));
  if (callee === "Kernel.--" && isUnknown(second) && !isUnknown(first))
    return assumptions.equals(second, EMPTY, true) ? first : run.resultOf(callee, args);
  if (callee === "Keyword.merge" && args.some(isPartial)) return changeKeywords(run, name, args);
  if (!isPartial(first)) return undefined;
  if (/^Enum\.(each|map)$/.test(callee)) run.skipLoop(itemsOrSpread(first)?.find(isSpread));
  if (callee === "Enum.reduce" && args.length === 3) return reduce(run, args);
  if (/^(Kernel\.length|Enum\.(count|empty\?))$/.test(callee)) return run.resultOf(callee, args);
  if (/^Keyword\.(put(_new)?(_lazy)?|delete|drop|take|validate!)$/.test(callee))
    return changeKeywords(run, name, args);
  if (/^(Keyword|Map|Access)\./.test(callee)) return onPartialOptions(run, name, args);
  if (!isUnknown(first))
    return /^(Enum|Stream|List)\./.test(callee) && !KEEPS_ITEMS.test(name)
      ? onKnownItems(run, callee, args)
      : undefined;
  if (callee === "Kernel.get_in")
    return itemsOf(second)?.reduce((data: Term, key) => optionIn(run, data, key), first);
  if (/^(Kernel\.not|:elixir\.truthy\?|Kernel\.is_nil)$/.test(callee))
    return assumptions.isTruthy(first) === (name === "truthy?");
  if (/^(Kernel|:erlang)\.is_/.test(callee) && assumptions.isUnset(first) && name !== "is_atom")
    return assumptions.isTruthy(first);
  if (name.startsWith("is_") && first.isEmptyByDefault) return name === "is_list";
  if (callee === "List.wrap") return assumptions.isTruthy(first) ? listOf([spreadOf(first)]) : listOf([]);
  // The items that are left out are named after the list that they come from.
  if (/^Enum\.(map|flat_map|filter|reject|with_index|to_list|reverse|uniq|sort)$/.test(callee)) return first;
  return undefined;
}

function stemOf(args: Tuple): string {
  const parts = args.flatMap((arg) => itemsOf(arg) ?? [arg]);
  const textIn = (part: Term): string =>
    isUnknown(part) ? (part.stem ?? "") : isBinary(part) ? textOf(part) : describe(part).replace(/^:/, "");
  return parts.map(textIn).filter(Boolean).join(".");
}

/** Whether the library failed for want of a process, or of a module that only the interpreter knows. */
function isOutOfReach({ reason }: Raise): boolean {
  const message = isMap(reason) ? mapGet(reason, "message") : undefined;
  const isProtocol =
    isMap(reason) &&
    mapGet(reason, "__struct__") === "Elixir.Protocol.UndefinedError" &&
    isMap(mapGet(reason, "value"));
  return reason === "undef" || isProtocol || (isBinary(message) && message.bytes.includes("the simulator"));
}

export function applyLibrary(run: Evaluation, module: string, name: string, given: Tuple): Term {
  const callee = `${moduleText(module)}.${name}`;
  const args = given.map((arg) => run.assumptions.resolved(arg));
  const isUncertain = hasUnknown(args);
  const special = isUncertain ? onUnknown(run, callee, name, args) : undefined;
  if (special !== undefined) return special;
  const notMade = (): Term => {
    const result = run.resultOf(callee, args);
    return isUnknown(result) && /(to_string|to_atom|^Module\.concat)$/.test(callee)
      ? { ...result, stem: stemOf(args) }
      : result;
  };
  const takesUnknown = CONTAINERS.test(module) || MOVING.test(name) || /^([=!]==?|truthy\?)$/.test(name);
  if (
    HAS_EFFECT.test(name) ||
    isUnknown(args[0]) ||
    (isUnknown(args[1]) && !name.includes("reduce")) ||
    (isUncertain && !takesUnknown)
  )
    return notMade();
  if (name === "duplicate" && args.some((arg) => typeof arg === "number" && arg > ITEMS_MAX))
    return notMade();
  const guarded = /^Elixir\.(Enum|Stream)$/.test(module)
    ? args.map((arg, index) => (index === 1 && !isUnknown(arg) ? guardCallback(run, name, arg) : arg))
    : args;
  try {
    const result = callCompiled(run, externalFun(module, name, args.length), guarded);
    return result === undefined ? notMade() : result;
  } catch (thrown) {
    if (thrown instanceof Raise && (isUncertain || isOutOfReach(thrown))) return notMade();
    throw thrown;
  }
}
