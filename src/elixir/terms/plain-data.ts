/** Conversions between Elixir's values and the JSON-like data of TypeScript code, whose arrays are lists and whose strings are text. */

import type { Term } from "#beam/kernel/index.ts";
import { stringOf, textOf } from "./binaries.ts";
import { adopted } from "./foreign.ts";
import {
  isAtom,
  isBinary,
  isMap,
  isNumber,
  isPid,
  isRecord,
  isRef,
  isTuple,
  type RecordMap,
} from "./kinds.ts";
import { itemsOf, listOf } from "./lists.ts";
import { entriesOf } from "./map-entries.ts";
import { isRecordKey, mapOf, structName } from "./maps.ts";
import { toNumber } from "./numbers.ts";

/** Keys become atoms, and strings what `fromText` makes of them. */
export function fromPlain(data: Term, fromText: (text: string) => Term = stringOf): Term {
  if (typeof data === "string") return fromText(data);
  if (isTuple(data)) return listOf(data.map((item) => fromPlain(item, fromText)));
  if (!isRecord(data)) return adopted(data);
  return mapOf(entriesOf(data as RecordMap).map(([key, value]) => [key, fromPlain(value, fromText)]));
}

const DEPTH_MAX = 32;
/** Parts can be shared, so a small term may stand for a huge tree. */
const PARTS_MAX = 20_000;

/**
 * Atoms and binaries become strings, and lists and tuples arrays. `other` gives the text for what has no such form: a struct,
 * a function, or a key that is no name. Undefined for a term that is too deep or too large.
 */
export function toPlain(term: Term, other: (term: Term) => string): Term {
  let parts = 0;
  const convert = (part: Term, depth: number): Term => {
    if (depth > DEPTH_MAX) parts = PARTS_MAX;
    if (++parts > PARTS_MAX) return null;
    if (isAtom(part) || isPid(part) || isRef(part)) return part ?? null;
    if (isBinary(part)) return textOf(part);
    if (isNumber(part)) return toNumber(part);
    const items = isTuple(part) ? part : itemsOf(part);
    if (items !== undefined) return items.map((item) => convert(item, depth + 1));
    if (!isMap(part) || structName(part) !== undefined) return other(part);
    const nameOf = (key: Term): string => {
      const text = isBinary(key) ? textOf(key) : key;
      return isRecordKey(text) ? text : other(key);
    };
    return Object.fromEntries(
      entriesOf(part).map(([key, value]) => [nameOf(key), convert(value, depth + 1)]),
    );
  };
  const plain = convert(term, 0);
  return parts > PARTS_MAX ? undefined : plain;
}
