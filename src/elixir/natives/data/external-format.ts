/**
 * Erlang's external term format. Data has the BEAM's bytes, with the keys of a map in sorted order. Pids, references and
 * closures use the BEAM's tags with the simulator's numbers.
 */

/**
 * `term_to_binary` gives the BEAM's bytes for data, with a map's keys in sorted order. Compressed bytes can differ. A pid
 * or reference can be decoded only on the node that encoded it.
 *
 * @difference Data modules
 */

import { unzlibSync, type ZlibOptions, zlibSync } from "fflate";
import { nodeName } from "#beam/base/index.ts";
import { Pid, Ref, type Term } from "#beam/kernel/index.ts";
import { CLOSURES, externalFun, publicModule } from "../../runtime/closures.ts";
import { NODE_STORE, putStored, storedAt } from "../../runtime/dictionary.ts";
import { badArgument } from "../../runtime/errors.ts";
import { MACHINE } from "../../runtime/machine.ts";
import { findModule } from "../../runtime/modules.ts";
import { nameOfNode } from "../../runtime/node-names.ts";
import { COST_NS, countWork } from "../../runtime/work.ts";
import { binary, encodeUtf8, stringOf, textOf } from "../../terms/binaries.ts";
import { floatBits, integerBits, readFloat, readInteger, sliceBits } from "../../terms/bits.ts";
import * as kinds from "../../terms/kinds.ts";
import { collectItems, EMPTY, listOf } from "../../terms/lists.ts";
import { type Entry, entriesOf } from "../../terms/map-entries.ts";
import { mapOf } from "../../terms/maps.ts";
import { integer, toBigInt } from "../../terms/numbers.ts";
import { bytesArgument, integerArgument, listArgument } from "../arguments.ts";
import { toAtom, toExistingAtom } from "../atoms.ts";
import type { NativeModule } from "../native-module.ts";
import { unsupported } from "../process-arguments.ts";
import { arrayOf, binaryOf } from "./bytes.ts";

const VERSION = 131;
const TAG = {
  float: 70,
  bits: 77,
  compressed: 80,
  pid: 88,
  reference: 90,
  byte: 97,
  integer: 98,
  textFloat: 99,
  latin1Atom: 100,
  tuple: 104,
  longTuple: 105,
  empty: 106,
  string: 107,
  list: 108,
  binary: 109,
  big: 110,
  longBig: 111,
  closure: 112,
  export: 113,
  shortLatin1Atom: 115,
  map: 116,
  longAtom: 118,
  atom: 119,
} as const;
const BIG_ENDIAN = { isSigned: false, isLittle: false };
const LITTLE_ENDIAN = { isSigned: false, isLittle: true };
/** The arity's byte is followed by a digest and an index, which the simulator leaves at 0. */
const CLOSURE_DIGEST_BYTES = 20;
const INFLATED_BYTES_MAX = 256 * 1024 * 1024;

const u8 = String.fromCharCode;
const u16 = (value: number): string => u8(value >> 8, value & 255);
const u32 = (value: number): string => u16(value >>> 16) + u16(value & 0xffff);
const counted = (short: number, long: number, count: number): string =>
  count < 256 ? u8(short, count) : u8(long) + u32(count);
const isByte = (term: Term): boolean => kinds.isSmall(term) && term >= 0 && term < 256;

function atomBytes(name: string): string {
  const bytes = encodeUtf8(name);
  return (bytes.length < 256 ? u8(TAG.atom, bytes.length) : u8(TAG.longAtom) + u16(bytes.length)) + bytes;
}

function integerBytes(term: Term): string {
  if (isByte(term)) return u8(TAG.byte, term as number);
  if (typeof term === "number" && term === (term | 0)) return u8(TAG.integer) + u32(term);
  const value = toBigInt(term);
  const magnitude = value < 0n ? -value : value;
  const size = Math.ceil(magnitude.toString(16).length / 2);
  const digits = integerBits(integer(magnitude), 8 * size, LITTLE_ENDIAN).bytes;
  return counted(TAG.big, TAG.longBig, size) + u8(Number(value < 0n)) + digits;
}

/** The kernel compares pids and references by identity, so a node keeps those that it has encoded under this key. */
const identityKey = (tag: number, node: number, serial: number): Term => ["external", tag, node, serial];

function identifierBytes(term: Pid | Ref, remembers: boolean): string {
  const { context } = MACHINE;
  const tag = kinds.isPid(term) ? TAG.pid : TAG.reference;
  if (remembers && context !== undefined)
    putStored(context, NODE_STORE, identityKey(tag, term.node, term.serial), term);
  const name = atomBytes(nameOfNode(term.node));
  return tag === TAG.pid
    ? u8(tag) + name + u32(term.serial) + u32(0) + u32(term.node)
    : u8(tag) + u16(3) + name + u32(term.node) + u32(term.serial) + u32(0) + u32(0);
}

function funBytes({ id, arity, env }: kinds.Fun, remembers: boolean): string {
  if (id === "&") return u8(TAG.export) + [...env, arity].map((one) => encode(one, remembers)).join("");
  const parts = [stringOf(id), ...env].map((one) => encode(one, remembers));
  const body = u8(arity) + "\0".repeat(CLOSURE_DIGEST_BYTES) + u32(parts.length) + parts.join("");
  return u8(TAG.closure) + u32(body.length + 4) + body;
}

/** The bytes that a term begins with, and the terms that follow them. */
function opening(term: Term, remembers: boolean): readonly [string, kinds.Tuple?] {
  if (kinds.isAtom(term)) return [atomBytes(kinds.atomName(term))];
  if (kinds.isInteger(term)) return [integerBytes(term)];
  if (kinds.isFloat(term)) return [u8(TAG.float) + floatBits(term, 64, BIG_ENDIAN).bytes];
  if (kinds.isBinary(term)) return [u8(TAG.binary) + u32(term.bytes.length) + term.bytes];
  if (kinds.isBitstring(term))
    return [u8(TAG.bits) + u32(term.bytes.length) + u8((term as kinds.Bits).size % 8) + term.bytes];
  if (kinds.isTuple(term)) return [counted(TAG.tuple, TAG.longTuple, term.length), term];
  if (kinds.isPid(term) || kinds.isRef(term)) return [identifierBytes(term, remembers)];
  if (kinds.isFun(term)) return [funBytes(term, remembers)];
  if (!kinds.isList(term)) {
    const entries = entriesOf(term as kinds.ElixirMap);
    return [u8(TAG.map) + u32(entries.length), entries.flatMap((entry) => [...entry])];
  }
  const items: Term[] = [];
  const end = collectItems(term, items);
  if (items.length === 0) return [u8(TAG.empty)];
  return kinds.isEmptyList(end) && items.length <= 0xffff && items.every(isByte)
    ? [u8(TAG.string) + u16(items.length) + binaryOf(Uint8Array.from(items as number[])).bytes]
    : [u8(TAG.list) + u32(items.length), [...items, end]];
}

function encode(term: Term, remembers: boolean): string {
  let bytes = "";
  // A stack, because a linked structure can be deeper than JavaScript's.
  for (const pending = [term]; pending.length > 0;) {
    const [start, parts = []] = opening(pending.pop(), remembers);
    bytes += start;
    for (let index = parts.length - 1; index >= 0; index--) pending.push(parts[index]);
  }
  return bytes;
}

type Level = NonNullable<ZlibOptions["level"]>;

function compressionLevel(options: Term): Level {
  let level = 0;
  for (const option of listArgument(options, 2)) {
    const [name, value] = kinds.isTuple(option) ? option : [option, 6];
    if (name === "compressed") level = integerArgument(value, 2, 0, 9);
    else if (name !== "deterministic" && !(name === "minor_version" && value === 2))
      unsupported("option of term_to_binary", option);
  }
  return level as Level;
}

function termToBinary(term: Term, options: Term = EMPTY): Term {
  const level = compressionLevel(options);
  const plain = encode(term, true);
  countWork(plain.length * COST_NS.cell);
  const packed =
    level === 0
      ? plain
      : u8(TAG.compressed) + u32(plain.length) + binaryOf(zlibSync(arrayOf(plain), { level })).bytes;
  return binary(u8(VERSION) + (packed.length < plain.length ? packed : plain));
}

const invalid = (): never => badArgument(1, "invalid external representation of a term");

/** A container that is being read. */
class Open {
  readonly parts: Term[] = [];
  readonly count: number;
  readonly close: (parts: Term[]) => Term;

  constructor(count: number, close: (parts: Term[]) => Term) {
    this.count = count;
    this.close = close;
  }
}

function closeMap(parts: Term[]): Term {
  const entries: Entry[] = [];
  for (let index = 0; index < parts.length; index += 2) entries.push([parts[index], parts[index + 1]]);
  const map = mapOf(entries);
  return entriesOf(map).length === entries.length ? map : invalid();
}

function closeExport([module, name, arity]: Term[]): Term {
  if (typeof module !== "string" || !kinds.isAtom(name) || !isByte(arity)) return invalid();
  return externalFun(publicModule(module, name, arity), kinds.atomName(name), arity as number);
}

function closeClosure(arity: number, [name, ...env]: Term[]): Term {
  const id = kinds.isBinary(name) ? textOf(name) : invalid();
  const [module = "", key = ""] = id.slice(0, id.lastIndexOf("#")).split(" ");
  findModule(module)?.functions.get(key)?.compiled();
  // Only the ids of `fn` have a number. The others belong to the runtime.
  if (!/#\d+$/.test(id) || !CLOSURES.has(id)) invalid();
  return { $: "fun", id, arity, env };
}

/** What this node has not encoded since it started belongs to a process that has ended, or to another node. */
function identifier(tag: number, node: number, serial: number): Term {
  const { context } = MACHINE;
  const known = context && storedAt(context, NODE_STORE, identityKey(tag, node, serial));
  if (known !== undefined) return known;
  if (context?.node !== node) unsupported("decoding of a pid or reference from the node", nodeName(node));
  return tag === TAG.pid ? new Pid(node, serial, 0) : new Ref(node, serial);
}

class Reader {
  offset = 0;
  private readonly bytes: string;
  private readonly isSafe: boolean;

  constructor(bytes: string, isSafe: boolean) {
    this.bytes = bytes;
    this.isSafe = isSafe;
  }

  take(count: number): string {
    if (this.offset + count > this.bytes.length) invalid();
    this.offset += count;
    return this.bytes.slice(this.offset - count, this.offset);
  }

  unsigned(size: number): number {
    return [...this.take(size)].reduce((sum, byte) => sum * 256 + byte.charCodeAt(0), 0);
  }

  term(): Term {
    const open = [new Open(1, ([term]) => term)];
    for (;;) {
      const innermost = open.at(-1) as Open;
      if (innermost.parts.length < innermost.count) {
        const next = this.next();
        if (next instanceof Open) open.push(next);
        else innermost.parts.push(next);
        continue;
      }
      open.pop();
      const term = innermost.close(innermost.parts);
      if (open.length === 0) return term;
      open.at(-1)?.parts.push(term);
    }
  }

  private atom(text: Term): Term {
    return this.isSafe ? toExistingAtom(text) : toAtom(text);
  }

  private big(size: number): Term {
    const isNegative = this.unsigned(1) !== 0;
    const magnitude = toBigInt(readInteger(binary(this.take(size)), 0, 8 * size, LITTLE_ENDIAN));
    return integer(isNegative ? -magnitude : magnitude);
  }

  private next(): Term | Open {
    const tag = this.unsigned(1);
    switch (tag) {
      case TAG.byte:
        return this.unsigned(1);
      case TAG.integer:
        return this.unsigned(4) | 0;
      case TAG.big:
      case TAG.longBig:
        return this.big(this.unsigned(tag === TAG.big ? 1 : 4));
      case TAG.float:
        return readFloat(binary(this.take(8)), 0, 64, BIG_ENDIAN) ?? invalid();
      case TAG.textFloat:
        return unsupported("external format", "old_float");
      case TAG.atom:
      case TAG.longAtom:
        return this.atom(binary(this.take(this.unsigned(tag === TAG.atom ? 1 : 2))));
      case TAG.shortLatin1Atom:
      case TAG.latin1Atom:
        return this.atom(stringOf(this.take(this.unsigned(tag === TAG.latin1Atom ? 2 : 1))));
      case TAG.binary:
        return binary(this.take(this.unsigned(4)));
      case TAG.bits: {
        const [size, used] = [this.unsigned(4), this.unsigned(1)];
        if (size === 0 || used < 1 || used > 8) invalid();
        return sliceBits(binary(this.take(size)), 0, 8 * (size - 1) + used);
      }
      case TAG.empty:
        return EMPTY;
      case TAG.string:
        return listOf([...arrayOf(this.take(this.unsigned(2)))]);
      case TAG.list:
        return new Open(this.unsigned(4) + 1, (parts) => listOf(parts.slice(0, -1), parts.at(-1)));
      case TAG.tuple:
      case TAG.longTuple:
        return new Open(this.unsigned(tag === TAG.tuple ? 1 : 4), (parts) => parts);
      case TAG.map:
        return new Open(2 * this.unsigned(4), closeMap);
      case TAG.export:
        return new Open(3, closeExport);
      case TAG.closure: {
        const arity = this.take(5 + CLOSURE_DIGEST_BYTES).charCodeAt(4);
        return new Open(this.unsigned(4), (parts) => closeClosure(arity, parts));
      }
      case TAG.pid:
        return new Open(1, () => {
          const [serial, , node] = [this.unsigned(4), this.unsigned(4), this.unsigned(4)];
          return identifier(tag, node, serial);
        });
      case TAG.reference: {
        const words = this.unsigned(2);
        return new Open(1, () => {
          const [node, serial] = [this.unsigned(4), this.unsigned(4)];
          this.take(4 * Math.max(0, words - 1));
          return identifier(tag, node, serial);
        });
      }
      default:
        return invalid();
    }
  }
}

function inflated(packed: string, size: number): string {
  if (size > INFLATED_BYTES_MAX) invalid();
  try {
    // One more byte shows data that is longer than it claims.
    const plain = unzlibSync(arrayOf(packed), { out: new Uint8Array(size + 1) });
    return plain.length === size ? binaryOf(plain).bytes : invalid();
  } catch {
    return invalid();
  }
}

function binaryToTerm(data: Term, optionList: Term = EMPTY): Term {
  const [bytes, options] = [bytesArgument(data), listArgument(optionList, 2)];
  if (options.some((option) => option !== "safe" && option !== "used")) badArgument(2, "invalid option");
  countWork(bytes.length * COST_NS.cell);
  const reader = new Reader(bytes, options.includes("safe"));
  if (reader.unsigned(1) !== VERSION) invalid();
  if (bytes.charCodeAt(1) !== TAG.compressed) {
    const term = reader.term();
    return options.includes("used") ? [term, reader.offset] : term;
  }
  if (options.includes("used")) unsupported("option for a compressed term", "used");
  reader.take(1);
  return new Reader(inflated(bytes.slice(6), reader.unsigned(4)), options.includes("safe")).term();
}

const externalSize = (term: Term): Term => 1 + encode(term, false).length;

export const EXTERNAL_FORMAT_MODULE: NativeModule = {
  name: "erlang",
  functions: {
    "term_to_binary/1": termToBinary,
    "term_to_binary/2": termToBinary,
    "binary_to_term/1": binaryToTerm,
    "binary_to_term/2": binaryToTerm,
    "external_size/1": externalSize,
  },
};
