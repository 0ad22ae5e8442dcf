/** Reduces any Elixir value to a few fields: atoms, short strings, numbers and the sizes of collections. Pids, references, functions and times are left out. */

import { isTagged, type Node, type Term } from "#beam/kernel/index.ts";
import type { StateField, StateReader } from "#beam/world/state-field.ts";
import { NODE_STORE } from "../runtime/dictionary.ts";
import { textOf } from "../terms/binaries.ts";
import {
  type ElixirMap,
  isAtom,
  isBinary,
  isFloat,
  isList,
  isMap,
  isRecord,
  isTuple,
  moduleText,
  type RecordMap,
  type Tuple,
  type WholeFloat,
} from "../terms/kinds.ts";
import { itemsOf, lengthOf } from "../terms/lists.ts";
import { mapSize } from "../terms/map-entries.ts";
import { structName } from "../terms/maps.ts";

const FIELDS_MAX = 16;
const DEPTH_MAX = 3;
/** A longer tuple or keyword list is a collection. */
const PARTS_MAX = 8;
const SHORT_TEXT = /^[^\p{Cc}]{1,24}$/u;
/** A larger number is a reading of a clock, or an id. */
const TIME_MIN = 1e9;
const TIMES = /^Elixir\.(Date|Time|DateTime|NaiveDateTime)$/;

type Place = Pick<StateField, "id" | "name">;
type Part = readonly [key: string | number, value: Term];

const writeAtom = (atom: Term): string =>
  typeof atom === "string" ? moduleText(atom) : String(atom ?? "nil");
const writeKey = (key: string): string => key.replace(/^Elixir\./, "");

function listKeywords(list: Term, lengthMax: number): readonly Part[] | undefined {
  const items = lengthOf(list) <= lengthMax ? (itemsOf(list) ?? []) : [];
  const isPair = (item: Term): boolean => isTuple(item) && item.length === 2 && typeof item[0] === "string";
  return items.length > 0 && items.every(isPair) ? (items as unknown as Part[]) : undefined;
}

/** Undefined for a value that is no collection. `:queue` is a pair of lists. */
function measure(term: Term): Pick<StateField, "value" | "unit"> | undefined {
  if (isList(term)) return { value: term.size, unit: "item" };
  if (isTuple(term) && term.length === 2 && term.every(isList))
    return { value: lengthOf(term[0]) + lengthOf(term[1]), unit: "item" };
  if (structName(term) === "Elixir.MapSet")
    return { value: mapSize((term as RecordMap)["map"] as ElixirMap), unit: "item" };
  return isMap(term) && structName(term) === undefined ? { value: mapSize(term), unit: "key" } : undefined;
}

/** Undefined for a value that has no parts of its own, such as a collection. */
function listParts(term: Term): readonly Part[] | undefined {
  if (isList(term)) return listKeywords(term, PARTS_MAX);
  if (isTuple(term)) return term.length <= PARTS_MAX && !measure(term) ? [...term.entries()] : undefined;
  const struct = structName(term) ?? "";
  if (!isRecord(term) || struct === "Elixir.MapSet" || TIMES.test(struct)) return undefined;
  const parts = Object.entries(term as RecordMap).filter(([key]) => !key.startsWith("__"));
  return parts.length === 0 ? undefined : parts.sort(([a], [b]) => (a < b ? -1 : 1));
}

function collect(term: Term, place: Place, depth: number): readonly StateField[] {
  if (isAtom(term)) return [{ ...place, kind: "atom", value: writeAtom(term) }];
  if (typeof term === "number")
    return Math.abs(term) < TIME_MIN ? [{ ...place, kind: "number", value: term }] : [];
  if (isFloat(term)) {
    const { size, isNegative } = term as WholeFloat;
    return [{ ...place, kind: "number", value: isNegative ? -size : size }];
  }
  if (isBinary(term))
    return term.bytes.length < 100 && SHORT_TEXT.test(textOf(term))
      ? [{ ...place, kind: "text", value: JSON.stringify(textOf(term)) }]
      : [];
  const parts = depth < DEPTH_MAX ? listParts(term) : undefined;
  if (parts !== undefined) return collectParts(parts, place, depth + 1);
  const size = measure(term);
  return size === undefined ? [] : [{ ...place, kind: "size", ...size }];
}

/** The fields of nested values come last, so they are the first to be dropped. */
function collectParts(parts: readonly Part[], { id, name }: Place, depth: number): readonly StateField[] {
  const nameOf = (key: Part[0]): string =>
    typeof key === "number" ? name : [name, writeKey(key)].filter(Boolean).join(".");
  return parts
    .map(([key, value]) => collect(value, { id: `${id}/${key}`, name: nameOf(key) }, depth))
    .sort((a, b) => Number(a.length > 1) - Number(b.length > 1))
    .flat()
    .slice(0, FIELDS_MAX);
}

/** The application environment and `:persistent_term`, in which a program's fault often sets a flag. */
function readStores(node: Node): ReadonlyMap<string, readonly StateField[]> {
  const rows = [...(node.tables.get(NODE_STORE)?.rows.values() ?? [])] as Tuple[];
  const environment = rows.flatMap(([key, pairs]) =>
    isTagged(key, "Elixir.Application") && key[1] === "env" && isList(pairs)
      ? (listKeywords(pairs, Infinity) ?? []).flatMap(([name, value]) =>
          collect(value, { id: `${String(key[2])}/${name}`, name: writeKey(String(name)) }, 2),
        )
      : [],
  );
  const terms = rows.flatMap(([key, value]) => {
    const atoms = isTagged(key, "persistent_term") ? [key[1]].flat() : [null];
    if (!atoms.every((one) => typeof one === "string")) return [];
    return collect(value, { id: atoms.join("/"), name: writeKey(atoms.at(-1) ?? "") }, 2);
  });
  return new Map([
    ["Application env", environment],
    [":persistent_term", terms],
  ]);
}

export const STATE_READER: StateReader = {
  readFields: (value, name = "") => collect(value, { id: name, name: writeKey(name) }, name === "" ? 0 : 1),
  readStores,
};
