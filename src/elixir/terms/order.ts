/** Erlang's order of terms, and both kinds of equality. */

import type { Pid, Term } from "#beam/kernel/index.ts";
import {
  type Atom,
  atomName,
  type Bits,
  type ElixirMap,
  type Fun,
  isAtom,
  isBig,
  isBinary,
  isCons,
  isFloat,
  isPid,
  isRef,
  isTuple,
  type Tuple,
} from "./kinds.ts";
import { head, tail } from "./lists.ts";
import { entriesOf, mapSize } from "./map-entries.ts";
import { toBigInt, toNumber } from "./numbers.ts";

const RANK = { number: 0, atom: 1, ref: 2, fun: 3, pid: 4, tuple: 5, map: 6, empty: 7, list: 8, bits: 9 };

function rankOf(term: Term): number {
  if (typeof term === "number") return RANK.number;
  if (isAtom(term)) return RANK.atom;
  if (isTuple(term)) return RANK.tuple;
  switch ((term as { readonly $?: string }).$) {
    case "binary":
    case "bits":
      return RANK.bits;
    case "list":
      return isCons(term) ? RANK.list : RANK.empty;
    case "float":
    case "big":
      return RANK.number;
    case "fun":
      return RANK.fun;
    default:
      if (isPid(term)) return RANK.pid;
      return isRef(term) ? RANK.ref : RANK.map;
  }
}

function sign<T extends string | number | bigint>(a: T, b: T): number {
  if (a < b) return -1;
  return a > b ? 1 : 0;
}

/** Negative, zero or positive. `isStrict` is the order of map keys, in which every integer comes before every float. */
export function compare(a: Term, b: Term, isStrict = false): number {
  return compareAt(a, b, isStrict, 0);
}

/** Parts that lie deeper are compared without recursion, since a linked structure can be deeper than the stack. */
const RECURSION_MAX = 200;

function compareAt(a: Term, b: Term, isStrict: boolean, depth: number): number {
  if (a === b) return 0;
  const rank = rankOf(a);
  const difference = rank - rankOf(b);
  if (difference !== 0) return difference;
  if (depth > RECURSION_MAX) return compareDeep(a, b, isStrict);
  switch (rank) {
    case RANK.number:
      return compareNumbers(a, b, isStrict);
    case RANK.atom:
      return sign(atomName(a as Atom), atomName(b as Atom));
    case RANK.tuple:
      return compareTuples(a as Tuple, b as Tuple, isStrict, depth);
    case RANK.bits:
      return sign((a as Bits).bytes, (b as Bits).bytes) || unusedBits(b as Bits) - unusedBits(a as Bits);
    case RANK.list:
      return compareLists(a, b, isStrict, depth);
    case RANK.map:
      return compareMaps(a as ElixirMap, b as ElixirMap, isStrict, depth);
    case RANK.fun:
      return compareFuns(a as Fun, b as Fun, depth);
    case RANK.empty:
      return 0;
    default:
      return (a as Pid).node - (b as Pid).node || (a as Pid).serial - (b as Pid).serial;
  }
}

function unusedBits(bits: Bits): number {
  return bits.$ === "bits" ? 8 * bits.bytes.length - bits.size : 0;
}

function compareNumbers(a: Term, b: Term, isStrict: boolean): number {
  if (isStrict && isFloat(a) !== isFloat(b)) return isFloat(a) ? 1 : -1;
  const left = isBig(a) ? toBigInt(a) : toNumber(a);
  const right = isBig(b) ? toBigInt(b) : toNumber(b);
  const order = sign(left, right);
  return order === 0 && isStrict ? Number(Object.is(right, -0)) - Number(Object.is(left, -0)) : order;
}

function compareTuples(a: Tuple, b: Tuple, isStrict: boolean, depth: number): number {
  let order = a.length - b.length;
  for (let index = 0; order === 0 && index < a.length; index++)
    order = compareAt(a[index], b[index], isStrict, depth + 1);
  return order;
}

function compareLists(a: Term, b: Term, isStrict: boolean, depth: number): number {
  let left = a;
  let right = b;
  for (; left !== right && isCons(left) && isCons(right); left = tail(left), right = tail(right)) {
    const order = compareAt(head(left), head(right), isStrict, depth + 1);
    if (order !== 0) return order;
  }
  return compareAt(left, right, isStrict, depth + 1);
}

const column = (entries: readonly Tuple[], index: number): Tuple => entries.map((entry) => entry[index]);

function compareMaps(a: ElixirMap, b: ElixirMap, isStrict: boolean, depth: number): number {
  const difference = mapSize(a) - mapSize(b);
  if (difference !== 0) return difference;
  const [left, right] = [entriesOf(a), entriesOf(b)];
  return (
    compareTuples(column(left, 0), column(right, 0), true, depth) ||
    compareTuples(column(left, 1), column(right, 1), isStrict, depth)
  );
}

function compareFuns(a: Fun, b: Fun, depth: number): number {
  return sign(a.id, b.id) || compareTuples(a.env, b.env, true, depth) || a.arity - b.arity;
}

/** What decides the order of two containers of one kind, most significant first, and whether it is compared strictly. */
function partsOf(term: Term, rank: number, isStrict: boolean): (readonly [Term, boolean])[] | undefined {
  const all = (parts: Tuple, strictly: boolean): [Term, boolean][] => parts.map((part) => [part, strictly]);
  if (isTuple(term)) return all([term.length, ...term], isStrict);
  if (isCons(term)) return all([head(term), tail(term)], isStrict);
  if (rank === RANK.fun) return all([(term as Fun).id, (term as Fun).env, (term as Fun).arity], true);
  if (rank !== RANK.map) return undefined;
  const entries = entriesOf(term as ElixirMap);
  return [...all([entries.length, ...column(entries, 0)], true), ...all(column(entries, 1), isStrict)];
}

function compareDeep(a: Term, b: Term, isStrict: boolean): number {
  const pending: (readonly [Term, Term, boolean])[] = [[a, b, isStrict]];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const [left, right, strictly] = next;
    const rank = rankOf(left);
    const parts = left !== right && rank === rankOf(right) ? partsOf(left, rank, strictly) : undefined;
    const order = parts === undefined ? compare(left, right, strictly) : 0;
    if (order !== 0) return order;
    const others = parts && partsOf(right, rank, strictly);
    for (const [index, [part, isKey]] of [...(parts ?? []).entries()].reverse())
      pending.push([part, others?.[index]?.[0], isKey]);
  }
  return 0;
}

/** `===`, which is also the equality of patterns and map keys. */
export function same(a: Term, b: Term): boolean {
  if (a === b) return true;
  if (typeof a === "number" || typeof a === "string") return false;
  return isBinary(a) ? isBinary(b) && a.bytes === b.bytes : compare(a, b, true) === 0;
}

/** `==`, under which `1` equals `1.0`. */
export function equal(a: Term, b: Term): boolean {
  if (a === b) return true;
  if (typeof a === "string" || (typeof a === "number" && typeof b === "number")) return false;
  return compare(a, b) === 0;
}
