/** Bit syntax: building bitstrings from segments, and reading segments. Offsets and sizes are in bits. */

import { error, type Term } from "#beam/kernel/index.ts";
import { binary, codePointAt, encodeCodePoint, isCodePoint } from "./binaries.ts";
import { type Bitstring, isSmall } from "./kinds.ts";
import { float, integer, toBigInt, toNumber } from "./numbers.ts";

export interface NumberFormat {
  readonly isSigned: boolean;
  readonly isLittle: boolean;
}

const FLOAT_BYTES = new DataView(new ArrayBuffer(8));

export function bitSize(bits: Bitstring): number {
  return bits.$ === "bits" ? bits.size : 8 * bits.bytes.length;
}

function bitstring(bytes: string, size: number): Bitstring {
  return size % 8 === 0 ? binary(bytes) : { $: "bits", bytes, size };
}

export function sliceBits({ bytes }: Bitstring, offset: number, size: number): Bitstring {
  const start = offset >> 3;
  const shift = offset & 7;
  if (shift === 0 && size % 8 === 0) return binary(bytes.slice(start, start + size / 8));
  let slice = "";
  for (let index = 0; 8 * index < size; index++) {
    const byte =
      (bytes.charCodeAt(start + index) << shift) | (bytes.charCodeAt(start + index + 1) >> (8 - shift));
    slice += String.fromCharCode(byte & (0xff00 >> Math.min(8, size - 8 * index)) & 0xff);
  }
  return bitstring(slice, size);
}

export function joinBits(a: Bitstring, b: Bitstring): Bitstring {
  if (a.$ === "binary")
    return b.$ === "binary" ? binary(a.bytes + b.bytes) : bitstring(a.bytes + b.bytes, bitSize(a) + b.size);
  const used = a.size & 7;
  const size = a.size + bitSize(b);
  let bytes = a.bytes.slice(0, -1);
  let carry = a.bytes.charCodeAt(a.bytes.length - 1);
  for (let index = 0; 8 * bytes.length < size; index++) {
    const byte = b.bytes.charCodeAt(index) | 0;
    bytes += String.fromCharCode(carry | (byte >> used));
    carry = (byte << (8 - used)) & 0xff;
  }
  return bitstring(bytes, size);
}

export function integerBits(value: Term, size: number, { isLittle }: NumberFormat): Bitstring {
  if (size === 8 && isSmall(value)) return binary(String.fromCharCode(value & 0xff));
  const whole = BigInt.asUintN(size, toBigInt(value));
  let bytes = "";
  for (let done = 0; done < size; done += 8) {
    const width = Math.min(8, size - done);
    const part = BigInt.asUintN(width, whole >> BigInt(isLittle ? done : size - done - width));
    bytes += String.fromCharCode(Number(part) << (8 - width));
  }
  return bitstring(bytes, size);
}

export function readInteger(bits: Bitstring, offset: number, size: number, format: NumberFormat): Term {
  if (size === 8 && (offset & 7) === 0 && !format.isSigned) return bits.bytes.charCodeAt(offset >> 3);
  const { bytes } = sliceBits(bits, offset, size);
  let whole = 0n;
  for (let done = 0; done < size; done += 8) {
    const width = Math.min(8, size - done);
    const part = BigInt(bytes.charCodeAt(done >> 3) >> (8 - width));
    whole |= part << BigInt(format.isLittle ? done : size - done - width);
  }
  return integer(format.isSigned ? BigInt.asIntN(size, whole) : whole);
}

/** The smallest half-precision float is 2^-24, and its bits count the floats from zero. */
const HALF_UNITS = 1 << 24;
const HALF_INFINITY = 0x7c00;

function halfBits(value: number): number {
  let [units, exponent] = [Math.abs(value) * HALF_UNITS, 0];
  for (; units >= 2048 && exponent < 31; exponent++) units /= 2;
  const nearest = units % 1 === 0.5 ? 2 * Math.round(units / 2) : Math.round(units);
  return (
    (value < 0 || Object.is(value, -0) ? 0x8000 : 0) + Math.min(1024 * exponent + nearest, HALF_INFINITY)
  );
}

function halfValue(bits: number): Term {
  const size = bits & 0x7fff;
  if (size >= HALF_INFINITY) return undefined;
  const exponent = Math.max(0, (size >> 10) - 1);
  return float(((size === bits ? 1 : -1) * (size - 1024 * exponent) * (1 << exponent)) / HALF_UNITS);
}

export function floatBits(value: Term, size: number, { isLittle }: NumberFormat): Bitstring {
  if (size === 16) return integerBits(halfBits(toNumber(value)), 16, { isSigned: false, isLittle });
  if (size !== 32 && size !== 64) error("badarg");
  if (size === 32) FLOAT_BYTES.setFloat32(0, toNumber(value), isLittle);
  else FLOAT_BYTES.setFloat64(0, toNumber(value), isLittle);
  return binary(String.fromCharCode(...new Uint8Array(FLOAT_BYTES.buffer, 0, size / 8)));
}

/** Undefined for the bits of an infinity or NaN. */
export function readFloat(bits: Bitstring, offset: number, size: number, { isLittle }: NumberFormat): Term {
  if (size === 16) return halfValue(readInteger(bits, offset, 16, { isSigned: false, isLittle }) as number);
  if (size !== 32 && size !== 64) return undefined;
  const { bytes } = sliceBits(bits, offset, size);
  for (let index = 0; index < bytes.length; index++) FLOAT_BYTES.setUint8(index, bytes.charCodeAt(index));
  const value = size === 32 ? FLOAT_BYTES.getFloat32(0, isLittle) : FLOAT_BYTES.getFloat64(0, isLittle);
  return Number.isFinite(value) ? float(value) : undefined;
}

/** `unit` is 8, 16 or 32, for UTF-8, UTF-16 or UTF-32. */
export function characterBits(point: Term, unit: number, format: NumberFormat): Bitstring {
  if (!isSmall(point) || !isCodePoint(point)) error("badarg");
  if (unit === 8) return binary(encodeCodePoint(point));
  if (unit === 32 || point < 0x10000) return integerBits(point, unit, format);
  const pair = String.fromCodePoint(point);
  return joinBits(integerBits(pair.charCodeAt(0), 16, format), integerBits(pair.charCodeAt(1), 16, format));
}

/** Undefined where no valid character begins. */
export function readCharacter(bits: Bitstring, offset: number, unit: number, format: NumberFormat): Term {
  const left = bitSize(bits) - offset;
  if (left < unit) return undefined;
  let point: number;
  if (unit !== 8) point = readInteger(bits, offset, unit, format) as number;
  else if (bits.$ === "binary" && (offset & 7) === 0) point = codePointAt(bits.bytes, offset >> 3);
  else point = codePointAt(sliceBits(bits, offset, Math.min(32, left & ~7)).bytes, 0);
  if (unit === 16 && left >= 32) {
    const next = readInteger(bits, offset + 16, 16, format) as number;
    point = String.fromCharCode(point, next).codePointAt(0) as number;
  }
  return isCodePoint(point) ? point : undefined;
}
