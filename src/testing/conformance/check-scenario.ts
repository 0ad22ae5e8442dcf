/**
 * Refuses a scenario that the language cannot express, before any of it runs: unknown operations, functions and keywords,
 * malformed terms, and numbers written as text. Arguments that are merely invalid in OTP pass, since scenarios test those.
 */

import { isRecord, type Json, type JsonRecord, list, type Scenario } from "./json.ts";
import { isOperation } from "./operations.ts";

const FUNCTIONS = ["id", "add", "set", "raise", "self", "sleep"];
const RETURNS = ["reply", "noreply", "stop", "raise", "throwret", "bad"];
const STREAM_OPTIONS = ["max_concurrency", "ordered", "timeout", "on_timeout", "shutdown"];

/** The words that a field may hold, by `operation field`. */
const KEYWORDS: Readonly<Record<string, readonly string[]>> = {
  "spawn how": ["spawn", "link", "monitor"],
  "gs.start how": ["start", "start_link", "start_monitor"],
  "ag.start how": ["start", "start_link"],
  "monitor alias": ["explicit_unalias", "demonitor", "reply_demonitor"],
  "demonitor opts": ["flush", "info"],
  "alias opts": ["reply", "explicit_unalias"],
};

const NUMBER_FIELDS = new Set([
  ...["ms", "timeout", "start_timeout", "shutdown", "how", "partitions", "intensity", "period"],
  ...["max_children", "max_restarts", "max_seconds", "max_concurrency"],
]);
const BOOLEAN_FIELDS = new Set(["trap", "end", "link"]);
const TERM_FIELDS = new Set(["msg", "reason", "key", "value", "pattern", "guards", "state", "v", "r", "eq"]);

class FieldError extends Error {}

/** Throws an Error that names the cause. */
export function checkScenario(scenario: Scenario): void {
  for (const [index, step] of scenario.steps.entries()) {
    try {
      for (const op of step.ops ?? []) checkOperation(op);
    } catch (cause) {
      throw cause instanceof FieldError ? new Error(`step ${index}: ${cause.message}`) : cause;
    }
  }
}

function refuse(what: string, value: Json | undefined, expected: string): never {
  throw new FieldError(`${what} is ${JSON.stringify(value) ?? "missing"}; expected ${expected}`);
}

function checkWord(what: string, value: Json | undefined, words: readonly string[]): void {
  if (!words.includes(value as string)) refuse(what, value, `one of ${words.join(", ")}`);
}

function checkOperation(op: Json): void {
  if (!isRecord(op) || typeof op["op"] !== "string") refuse("an operation", op, 'an object with "op"');
  const name = op["op"];
  if (!isOperation(name)) throw new Error(`no operation "${name}"`);
  for (const [field, value] of Object.entries(op)) {
    const words = KEYWORDS[`${name} ${field}`];
    if (words !== undefined)
      for (const word of [value].flat()) checkWord(`"${field}" of ${name}`, word, words);
  }
  if (name === "trap_exit" && typeof op["value"] !== "boolean")
    refuse('"value" of trap_exit', op["value"], "true or false");
  if (name === "ts.stream") {
    for (const option of list(op, "opts")) {
      const [key, value] = Array.isArray(option) ? option : refuse("an option", option, "[name, value]");
      checkWord("an option of ts.stream", key, STREAM_OPTIONS);
      checkField(key, value);
    }
  }
  checkNested(op);
}

function checkNested(json: Json | undefined): void {
  if (Array.isArray(json)) for (const item of json) checkNested(item);
  else if (isRecord(json)) for (const [field, value] of Object.entries(json)) checkField(field, value);
}

function checkField(field: string, value: Json | undefined): void {
  if (NUMBER_FIELDS.has(field) && typeof value === "string" && /^\s*[-+]?\.?\d/.test(value))
    refuse(`"${field}"`, value, "a number, not text");
  if (BOOLEAN_FIELDS.has(field) && typeof value !== "boolean") refuse(`"${field}"`, value, "true or false");
  if (field === "k") checkWord('"k" of a return value', value, RETURNS);
  if (field === "raise" || field === "start_raise")
    checkWord(`the class of "${field}"`, Array.isArray(value) ? value[0] : undefined, [
      "error",
      "exit",
      "throw",
    ]);
  if (field === "fn") checkFunction(value);
  if (field === "ops") {
    for (const op of Array.isArray(value) ? value : refuse('"ops"', value, "a list")) checkOperation(op);
  } else if (TERM_FIELDS.has(field)) checkTerm(value);
  else checkNested(value);
}

function checkFunction(fn: Json | undefined): void {
  if (!isRecord(fn)) refuse("a function", fn, 'an object such as {"f":"id"}');
  checkWord('the function "f"', fn["f"], FUNCTIONS);
  if (fn["f"] === "add" && typeof fn["n"] !== "number") refuse('"n" of add', fn["n"], "a number");
  if (fn["f"] === "sleep" && fn["then"] !== undefined) checkFunction(fn["then"]);
}

function checkTerm(term: Json | undefined): void {
  if (Array.isArray(term)) for (const item of term) checkTerm(item);
  else if (isRecord(term)) checkTerm(partsOf(term));
}

function partsOf(term: JsonRecord): Json {
  const { t, m, s, pid, ref } = term;
  if (Array.isArray(t)) return t;
  if (Array.isArray(m) && m.every((row) => Array.isArray(row) && row.length === 2)) return m;
  if (typeof (s ?? pid ?? ref) === "string") return [];
  return refuse("a term", term, '{"t":[…]}, {"m":[[key,value],…]}, {"s":…}, {"pid":…} or {"ref":…}');
}
