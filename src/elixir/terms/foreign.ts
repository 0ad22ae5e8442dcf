/** The values of TypeScript processes that are none of Elixir's, and what Elixir sees in their place. */

/**
 * For a process that is written in TypeScript, `:sys.get_state` gives a typed array as a list, and NaN and the infinities
 * as `:nan`, `:infinity` and `:neg_infinity`.
 *
 * @difference Console
 */

import { STACK, type Term } from "#beam/kernel/index.ts";
import { listItems } from "#beam/otp/index.ts";
import { isRecord, isTuple, type RecordMap } from "./kinds.ts";
import { EMPTY, listOf } from "./lists.ts";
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

/** A reason nests further reasons in short tuples. These bounds keep the search cheap where it carries a large value. */
const [REASON_DEPTH_MAX, REASON_SIZE_MAX] = [12, 5];

/** The error of a TypeScript process has a placeholder for its stack trace. Elixir sees an empty trace. */
export function adoptReason(reason: Term, depth = 0): Term {
  if (!isTuple(reason) || reason.length > REASON_SIZE_MAX || depth > REASON_DEPTH_MAX) return reason;
  if (reason.length === 2 && reason[1] === STACK) return [adoptReason(reason[0], depth + 1), EMPTY];
  const parts = reason.map((part) => adoptReason(part, depth + 1));
  return parts.every((part, index) => part === reason[index]) ? reason : parts;
}

/** As `adoptReason`, for the messages that tell of an exit or a failed start. Others are returned as they are. */
export function adoptNotice(message: Term): Term {
  const tag = isTuple(message) ? message[0] : undefined;
  return tag === "DOWN" || tag === "EXIT" || tag === "ack" ? adoptReason(message) : message;
}
