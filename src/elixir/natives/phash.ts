/** `:erlang.phash2`, whose values are the same on every BEAM, so that programs shard by them. It is Bob Jenkins's lookup2 hash. */

import type { Pid, Term } from "#beam/kernel/index.ts";
import { encodeUtf8 } from "../terms/binaries.ts";
import * as kinds from "../terms/kinds.ts";
import { head, tail } from "../terms/lists.ts";
import { entriesOf } from "../terms/map-entries.ts";
import { toBigInt, toNumber } from "../terms/numbers.ts";
import { hashOf } from "../terms/treap.ts";
import { integerArgument } from "./arguments.ts";
import type { NativeModule } from "./native-module.ts";

/** Each kind of term is mixed with its own multiple of the golden ratio. */
const SALT = {
  integer: 1,
  nil: 2,
  atom: 3,
  text: 4,
  pid: 5,
  ref: 7,
  tuple: 9,
  negative: 10,
  positive: 11,
  float: 12,
  binary: 13,
  fun: 14,
  bits: 15,
  map: 16,
  pair: 19,
};
const salt = (kind: keyof typeof SALT): number => Math.imul(0x9e3779b9, SALT[kind]);
const SHIFTS = [
  [13, 8, 13],
  [12, 16, 5],
  [3, 10, 15],
] as const;
const NIL_HASH = 3468870702;
const DOUBLE = new DataView(new ArrayBuffer(8));

function mix(first: number, second: number, third: number): readonly [number, number, number] {
  let [a, b, c] = [first | 0, second | 0, third | 0];
  for (const [right, left, last] of SHIFTS) {
    a = (a - b - c) ^ (c >>> right);
    b = (b - c - a) ^ (a << left);
    c = (c - a - b) ^ (b >>> last);
  }
  return [a, b, c];
}

const withWords = (hash: number, kind: keyof typeof SALT, x: number, y = 0): number =>
  mix(salt(kind) + x, salt(kind) + y, hash)[2];

function withBytes(hash: number, bytes: string): number {
  const word = (at: number): number =>
    [0, 1, 2, 3].reduce((sum, n) => sum | (bytes.charCodeAt(at + n) << (8 * n)), 0);
  let [a, b, c, at] = [salt("integer"), salt("integer"), hash, 0];
  for (; at + 12 <= bytes.length; at += 12) [a, b, c] = mix(a + word(at), b + word(at + 4), c + word(at + 8));
  return mix(a + word(at), b + word(at + 4), c + bytes.length + (word(at + 8) << 8))[2];
}

/** The ELF hash of the name, in which a Latin-1 character counts as one byte. */
function atomHash(name: string): number {
  let hash = 0;
  for (const character of name)
    for (const byte of character <= "\xff" ? character : encodeUtf8(character)) {
      hash = ((hash << 4) + byte.charCodeAt(0)) | 0;
      const top = hash & 0xf0000000;
      hash ^= (top >>> 24) ^ top;
    }
  return hash;
}

function withInteger(start: number, value: bigint): number {
  const small = Number(value);
  if (BigInt.asIntN(28, value) === value)
    return withWords(small < 0 ? withWords(start, "integer", -small) : start, "integer", small);
  let hash = start;
  for (let rest = small < 0 ? -value : value; rest > 0n; rest >>= 64n) {
    const [low, high] = [rest, rest >> 32n].map((word) => Number(BigInt.asUintN(32, word))) as [
      number,
      number,
    ];
    hash = withWords(hash, small < 0 ? "negative" : "positive", low, high);
  }
  return hash;
}

/** Bytes that follow each other in a list are packed four to a word. */
function withList(start: number, list: Term): number {
  let [hash, rest, word, count] = [start, list, 0, 0];
  for (; kinds.isCons(rest); rest = tail(rest)) {
    const item = head(rest);
    const isByte = kinds.isSmall(item) && item >= 0 && item < 256;
    if (isByte) [word, count] = [(word << 8) + item, count + 1];
    if (count === 4 || (count > 0 && !isByte)) [hash, word, count] = [withWords(hash, "text", word), 0, 0];
    if (!isByte) hash = withTerm(hash, item);
  }
  return withTerm(count > 0 ? withWords(hash, "text", word) : hash, rest);
}

function withBits(start: number, bits: kinds.Bitstring): number {
  const spare = bits.$ === "bits" ? bits.size % 8 : 0;
  const seed = salt("binary") + start;
  if (bits.bytes === "") return seed | 0;
  if (spare === 0) return withBytes(seed, bits.bytes);
  const last = bits.bytes.charCodeAt(bits.bytes.length - 1) >> (8 - spare);
  return withWords(withBytes(seed, bits.bytes.slice(0, -1)), "bits", spare, last);
}

function withMap(start: number, map: kinds.ElixirMap): number {
  const entries = entriesOf(map);
  const hash = withWords(start, "map", entries.length);
  const pairs = entries.reduce((all, [key, value]) => all ^ withTerm(withTerm(0, key), value), 0);
  return entries.length === 0 ? hash : withWords(hash, "pair", pairs);
}

function withTerm(hash: number, term: Term): number {
  if (kinds.isAtom(term)) {
    const own = atomHash(kinds.atomName(term));
    return hash === 0 ? own : withWords(hash, "atom", own);
  }
  if (kinds.isInteger(term)) return withInteger(hash, toBigInt(term));
  if (kinds.isFloat(term)) {
    DOUBLE.setFloat64(0, toNumber(term) + 0);
    return withWords(hash, "float", DOUBLE.getInt32(0), DOUBLE.getInt32(4));
  }
  if (kinds.isBitstring(term)) return withBits(hash, term);
  if (kinds.isTuple(term)) return term.reduce<number>(withTerm, withWords(hash, "tuple", term.length));
  if (kinds.isEmptyList(term)) return hash === 0 ? NIL_HASH : withWords(hash, "nil", 2);
  if (kinds.isList(term)) return withList(hash, term);
  if (kinds.isFun(term)) return withWords(hash, "fun", hashOf(term));
  if (kinds.isMap(term)) return withMap(hash, term);
  return withWords(hash, kinds.isPid(term) ? "pid" : "ref", (term as Pid).serial);
}

export const PHASH_MODULE: NativeModule = {
  name: "erlang",
  functions: {
    "phash2/1": (term) => withTerm(0, term) & 0x7ffffff,
    "phash2/2": (term, range) => (withTerm(0, term) >>> 0) % integerArgument(range, 2, 1, 2 ** 32),
  },
};
