/**
 * Term digests: equal terms have equal digests in every JavaScript engine and on every worker.
 *
 * Terms are immutable, so the digests of large objects are memoised; a state that shares structure with its predecessor
 * costs only its changed parts.
 *
 * Invariants
 * - Records are digested in sorted key order, so insertion order does not matter.
 * - A function inside a term is a programmer error: process state must be data.
 */

import { createLanes, type Lanes, mistake, mix, mixNumber, mixString } from "../base/index.ts";
import { fillBottomUp, isStackOverflow } from "./deep-terms.ts";
import { Pid, Ref, type Term } from "./term.ts";

const KIND = {
  atom: 1,
  number: 2,
  boolean: 3,
  nothing: 4,
  pid: 5,
  ref: 6,
  field: 7,
  tuple: 8,
  record: 9,
} as const;

/**
 * The field in which a record keeps the numbering of users' requests. It is neither hashed nor counted as bytes on a
 * link, so a run in which every request arrives in order has the hash and the timing that it has without the numbers.
 */
export const ORDER_FIELD = "$order";

const remembered = new WeakMap<object, readonly [number, number]>();
/** Objects with fewer unmemoised values and key characters than this are cheaper to digest again than to memoise. */
const VALUES_MIN = 24;
const START = createLanes();

/** Folds the digest of `term` into `lanes`. */
export function mixTerm(lanes: Lanes, term: Term): void {
  const a = lanes[0] as number;
  const b = lanes[1] as number;
  try {
    mixCounting(lanes, term);
  } catch (error) {
    if (!isStackOverflow(error)) throw error;
    fillBottomUp(remembered, term, digestOfParts);
    lanes[0] = a;
    lanes[1] = b;
    mixCounting(lanes, term);
  }
}

function digestOfParts(term: object): readonly [number, number] {
  const lanes = createLanes();
  mixParts(lanes, term);
  return [lanes[0] as number, lanes[1] as number];
}

/** Folds in a term and returns how many values the next digest of it will have to visit. */
function mixCounting(lanes: Lanes, term: Term): number {
  switch (typeof term) {
    case "string":
      mix(lanes, KIND.atom);
      mixString(lanes, term);
      return 1;
    case "number":
      mix(lanes, KIND.number);
      mixNumber(lanes, term);
      return 1;
    case "boolean":
      mix(lanes, KIND.boolean + (term ? 256 : 0));
      return 1;
    case "object":
      if (term instanceof Pid || term instanceof Ref) {
        mix(lanes, term instanceof Pid ? KIND.pid : KIND.ref);
        mix(lanes, term.node);
        mixNumber(lanes, term.serial);
        return 1;
      }
      if (term !== null) return mixObject(lanes, term);
  }
  if (term !== undefined && term !== null)
    mistake(`a ${typeof term} cannot be part of a term: keep state plain data`);
  mix(lanes, KIND.nothing + (term === null ? 256 : 0));
  return 1;
}

/** Digests an object in fresh lanes, so that its digest is independent of what precedes it and can be memoised. */
function mixObject(lanes: Lanes, term: object): number {
  let own = remembered.get(term);
  let values = 1;
  if (own === undefined) {
    const outerA = lanes[0] as number;
    const outerB = lanes[1] as number;
    lanes[0] = START[0] as number;
    lanes[1] = START[1] as number;
    const within = mixParts(lanes, term);
    own = [lanes[0], lanes[1]];
    lanes[0] = outerA;
    lanes[1] = outerB;
    if (within >= VALUES_MIN) remembered.set(term, own);
    else values += within;
  }
  mix(lanes, own[0]);
  mix(lanes, own[1]);
  return values;
}

function mixParts(lanes: Lanes, term: object): number {
  if (ArrayBuffer.isView(term)) return mixField(lanes, term as Float64Array);
  if (!Array.isArray(term)) return mixRecord(lanes, term as { readonly [key: string]: Term });
  mix(lanes, KIND.tuple);
  mix(lanes, term.length);
  let values = 0;
  for (const item of term) values += mixCounting(lanes, item as Term);
  return values;
}

function mixRecord(lanes: Lanes, record: { readonly [key: string]: Term }): number {
  if (Object.getPrototypeOf(record) !== Object.prototype)
    mistake(
      `a ${record.constructor?.name || "strange object"} cannot be part of a term: use plain records and arrays`,
    );
  const keys = Object.keys(record).sort();
  if (ORDER_FIELD in record) keys.splice(keys.indexOf(ORDER_FIELD), 1);
  mix(lanes, KIND.record);
  mix(lanes, keys.length);
  let values = 0;
  for (const key of keys) {
    mixString(lanes, key);
    values += key.length + mixCounting(lanes, record[key]);
  }
  return values;
}

function mixField(lanes: Lanes, field: Float64Array): number {
  mix(lanes, KIND.field);
  mixString(lanes, field.constructor.name);
  mix(lanes, field.length);
  for (let i = 0; i < field.length; i++) mixNumber(lanes, field[i] as number);
  return field.length;
}
