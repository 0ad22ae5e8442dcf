/**
 * Elixir's values as kernel terms, so that they can be hashed, checkpointed and sent to TypeScript processes.
 *
 * Atoms are strings (`nil` is null), tuples are arrays, and a small map with atom keys is a record. The other values are
 * records whose field `$` names their kind. Each value has exactly one form.
 */

import { Pid, Ref, type Term } from "#beam/kernel/index.ts";

export type Atom = string | boolean | null;
export type Tuple = readonly Term[];

/** A skew-binary list: complete binary trees of growing size, each a single item or `[item, left, right]`. */
export type List = { readonly $: "list"; readonly size: number; readonly tree: Term; readonly rest: Term };
/** A float that a JavaScript number could not tell from an integer. Other floats are plain numbers. */
export type WholeFloat = { readonly $: "float"; readonly size: number; readonly isNegative: boolean };
/** An integer outside the safe range. */
export type BigInteger = { readonly $: "big"; readonly hex: string; readonly isNegative: boolean };
/** `bytes` has one character per byte. */
export type Binary = { readonly $: "binary"; readonly bytes: string };
/** A bitstring whose `size` in bits is no multiple of 8. The unused bits of the last byte are 0. */
export type Bits = { readonly $: "bits"; readonly bytes: string; readonly size: number };
export type Bitstring = Binary | Bits;
/** `id` names the compiled code, and `env` holds the captured values. */
export type Fun = {
  readonly $: "fun";
  readonly id: string;
  readonly arity: number;
  readonly env: Tuple;
};

export type RecordMap = { readonly [key: string]: Term };
export type Treap = null | readonly [key: Term, value: Term, priority: number, left: Treap, right: Treap];
export type TreeMap = { readonly $: "map"; readonly size: number; readonly root: Treap };
export type ElixirMap = RecordMap | TreeMap;

type Boxed = { readonly $?: string; readonly size?: number } | null | undefined;

export const isAtom = (term: Term): term is Atom =>
  typeof term === "string" || typeof term === "boolean" || term === null || term === undefined;
export const isTruthy = (term: Term): boolean => term !== false && term !== null && term !== undefined;
export const isTuple = Array.isArray as (term: Term) => term is Tuple;
export const isList = (term: Term): term is List => (term as Boxed)?.$ === "list";
export const isCons = (term: Term): term is List => isList(term) && term.size !== 0;
export const isEmptyList = (term: Term): boolean => isList(term) && term.size === 0;
export const isBig = (term: Term): term is BigInteger => (term as Boxed)?.$ === "big";
export const isSmall = Number.isSafeInteger as (term: Term) => term is number;
export const isInteger = (term: Term): boolean => Number.isSafeInteger(term) || isBig(term);
export const isFloat = (term: Term): boolean =>
  typeof term === "number" ? !Number.isSafeInteger(term) : (term as Boxed)?.$ === "float";
export const isNumber = (term: Term): boolean =>
  typeof term === "number" || (term as Boxed)?.$ === "float" || isBig(term);
export const isBinary = (term: Term): term is Binary => (term as Boxed)?.$ === "binary";
export const isBitstring = (term: Term): term is Bitstring => isBinary(term) || (term as Boxed)?.$ === "bits";
export const isFun = (term: Term): term is Fun => (term as Boxed)?.$ === "fun";
export const isPid = (term: Term): term is Pid => term instanceof Pid;
export const isRef = (term: Term): term is Ref => term instanceof Ref;
export const isTreeMap = (term: Term): term is TreeMap => (term as Boxed)?.$ === "map";
export const isRecord = (term: Term): boolean =>
  term?.constructor === Object && (term as RecordMap)["$"] === undefined;
export const isMap = (term: Term): term is ElixirMap => isRecord(term) || isTreeMap(term);

export function atomName(atom: Atom | undefined): string {
  return atom === null || atom === undefined ? "nil" : String(atom);
}

export function atomNamed(name: string): Atom {
  if (name === "nil") return null;
  return name === "true" || name === "false" ? name === "true" : name;
}

/** A module as it is written: `Enum` or `:lists`. */
export function moduleText(module: string): string {
  return module.startsWith("Elixir.") ? module.slice("Elixir.".length) : `:${module}`;
}
