/** The functions that match specifications may call in OTP 25 (erts manual, "Match specifications"), by `name/arity`. */

import { nodeName } from "../../base/index.ts";
import { error, Pid, Ref, type Term } from "../../kernel/index.ts";
import { BINARY, binaryBytes, binaryText, listItems, listTerm, mapEntries } from "../boxed-terms.ts";
import { findEntry } from "../map-term.ts";
import { sameTerm } from "../same-term.ts";
import { compareTerms } from "../term-order.ts";
import { ARITHMETIC, isInteger, isNumeric, toTerm, type Value } from "./match-arithmetic.ts";

/** The result of a function whose operands do not suit it. */
export const FAILED = Symbol("failed");

export type MatchFunction = (...operands: Value[]) => Value | typeof FAILED;
type TermFunction = (...operands: Term[]) => Term | typeof FAILED;

/** Who runs a specification, and on which terms. */
export type MatchScope = {
  readonly self: Pid;
  readonly nodeName: string;
  readonly clusterNames?: readonly string[] | undefined;
  /** Terms may be boxed lists and binaries. Otherwise functions on those are refused, since they could never hold. */
  readonly hasBoxedTerms: boolean;
};

export function isAtom(value: Value): boolean {
  return value === null || value === undefined || typeof value === "string" || typeof value === "boolean";
}

function order(a: Value, b: Value): number {
  if (!isNumeric(a) || !isNumeric(b)) return compareTerms(toTerm(a), toTerm(b));
  return a < b ? -1 : a > b ? 1 : 0;
}

function isEqual(a: Value, b: Value): boolean {
  return isNumeric(a) && isNumeric(b) ? order(a, b) === 0 : sameTerm(toTerm(a), toTerm(b));
}

const ON_VALUES: Readonly<Record<string, MatchFunction>> = {
  ">/2": (a, b) => order(a, b) > 0,
  "</2": (a, b) => order(a, b) < 0,
  ">=/2": (a, b) => order(a, b) >= 0,
  "=</2": (a, b) => order(a, b) <= 0,
  "==/2": isEqual,
  "=:=/2": isEqual,
  "/=/2": (a, b) => !isEqual(a, b),
  "=/=/2": (a, b) => !isEqual(a, b),
  "is_atom/1": isAtom,
  "is_number/1": isNumeric,
  "is_integer/1": isInteger,
  "is_float/1": (a) => isNumeric(a) && !isInteger(a),
};

const ON_TERMS: Readonly<Record<string, TermFunction>> = {
  "is_pid/1": (a) => a instanceof Pid,
  "is_reference/1": (a) => a instanceof Ref,
  "is_tuple/1": (a) => Array.isArray(a),
  "is_map/1": (a) => mapEntries(a) !== undefined,
  // No term is a function or a port.
  "is_function/1": () => false,
  "is_port/1": () => false,
  "is_record/3": (a, tag, size) =>
    isAtom(tag) && Number.isSafeInteger(size)
      ? Array.isArray(a) && a.length === size && a.length > 0 && a[0] === tag
      : FAILED,
  "not/1": (a) => (typeof a === "boolean" ? !a : FAILED),
  "xor/2": (a, b) => (typeof a === "boolean" && typeof b === "boolean" ? a !== b : FAILED),
  "size/1": (a) => (Array.isArray(a) ? a.length : (binaryBytes(a)?.length ?? FAILED)),
  "element/2": (at, a) =>
    Array.isArray(a) && typeof at === "number" && Object.hasOwn(a, at - 1) ? a[at - 1] : FAILED,
  "map_size/1": (a) => mapEntries(a)?.length ?? FAILED,
  "map_get/2": (key, a) => {
    const entry = findEntry(mapEntries(a) ?? [], key);
    return entry === undefined ? FAILED : entry[1];
  },
  "is_map_key/2": (key, a) => {
    const entries = mapEntries(a);
    return entries === undefined ? FAILED : findEntry(entries, key) !== undefined;
  },
};

const ON_BOXED_TERMS: Readonly<Record<string, TermFunction>> = {
  "is_list/1": (a) => listItems(a) !== undefined,
  "is_binary/1": (a) => binaryText(a) !== undefined,
  "length/1": (a) => listItems(a)?.length ?? FAILED,
  "hd/1": (a) => {
    const items = listItems(a) ?? [];
    return items.length === 0 ? FAILED : items[0];
  },
  "tl/1": (a) => {
    const items = listItems(a) ?? [];
    return items.length === 0 ? FAILED : listTerm(items.slice(1));
  },
  "byte_size/1": (a) => binaryBytes(a)?.length ?? FAILED,
  "bit_size/1": (a) => {
    const bytes = binaryBytes(a);
    return bytes === undefined ? FAILED : bytes.length * 8;
  },
  "binary_part/2": (a, part) =>
    Array.isArray(part) && part.length === 2 ? binaryPart(a, part[0], part[1]) : FAILED,
  "binary_part/3": binaryPart,
};

function binaryPart(binary: Term, start: Term, length: Term): Term | typeof FAILED {
  const bytes = binaryBytes(binary);
  if (bytes === undefined || !isInteger(start) || !isInteger(length)) return FAILED;
  const [from, to] = [Math.min(start, start + length), Math.max(start, start + length)];
  if (from < 0 || to > bytes.length) return FAILED;
  const escaped = bytes.slice(from, to).map((byte) => `%${byte}`);
  try {
    return { [BINARY]: decodeURIComponent(escaped.join("")) };
  } catch {
    return error(["argument_error", "binary_part splits a character, and binaries are text here"]);
  }
}

/** The function of this name and arity; undefined when there is none. The connectives and `const` are not functions. */
export function findFunction(name: string, arity: number, scope: MatchScope): MatchFunction | undefined {
  const key = `${name}/${arity}`;
  if (key === "self/0") return () => scope.self;
  if (key === "node/0") return () => scope.nodeName;
  if (key === "node/1")
    return (a) =>
      a instanceof Pid || a instanceof Ref ? (scope.clusterNames?.[a.node] ?? nodeName(a.node)) : FAILED;
  const arithmetic = ARITHMETIC[key];
  if (arithmetic !== undefined) return (...operands) => arithmetic(...operands) ?? FAILED;
  const onTerms = ON_TERMS[key] ?? (scope.hasBoxedTerms ? ON_BOXED_TERMS[key] : undefined);
  return onTerms === undefined ? ON_VALUES[key] : (...operands) => onTerms(...operands.map(toTerm));
}
