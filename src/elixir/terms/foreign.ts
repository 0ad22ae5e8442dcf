/** The values of TypeScript processes that are none of Elixir's, and what Elixir sees in their place. */

/**
 * For a process that is written in TypeScript, `:sys.get_state` gives a typed array as a list, and NaN and the infinities
 * as `:nan`, `:infinity` and `:neg_infinity`.
 *
 * @difference Console
 */

import type { Term } from "../../engine/kernel/index.ts";
import { listItems } from "../../engine/otp/index.ts";
import { isRecord, isTuple, type RecordMap } from "./kinds.ts";
import { listOf } from "./lists.ts";
import { entriesOf } from "./map-entries.ts";
import { mapOf } from "./maps.ts";
import { float } from "./numbers.ts";

/** No state of a TypeScript process is deeper, and one of an Elixir process needs no change. */
const DEPTH_MAX = 200;

/** NaN and the infinities, which the BEAM does not have, become atoms. */
function numberOrAtom(value: number): Term {
  if (Number.isFinite(value)) return Object.is(value, -0) ? 0 : value;
  if (Number.isNaN(value)) return "nan";
  return value > 0 ? "infinity" : "neg_infinity";
}

export function floatOrAtom(value: number): Term {
  return Number.isFinite(value) ? float(value) : numberOrAtom(value);
}

/** A typed array becomes a list, and `undefined` in a tuple `nil`. A term that is Elixir's already keeps its value. */
export function adopted(term: Term): Term {
  const known = new Map<Term, Term>();
  const convert = (part: Term, depth: number): Term => {
    if (typeof part === "number") return numberOrAtom(part);
    if (typeof part !== "object" || part === null || depth > DEPTH_MAX) return part ?? null;
    if (!known.has(part))
      known.set(
        part,
        withParts(part, (inner) => convert(inner, depth + 1)),
      );
    return known.get(part);
  };
  return convert(term, 0);
}

function withParts(term: Term, convert: (part: Term) => Term): Term {
  if (term instanceof Float32Array || term instanceof Float64Array)
    return listOf(Array.from(term, floatOrAtom));
  if (ArrayBuffer.isView(term)) return listOf([...term]);
  if (isTuple(term)) return Array.from(term, convert);
  if (!isRecord(term)) return term;
  const items = listItems(term);
  if (items !== undefined) return listOf(items.map(convert));
  return mapOf(entriesOf(term as RecordMap).map(([key, value]) => [key, convert(value)]));
}
