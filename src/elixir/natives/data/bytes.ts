/** Between binaries and the byte arrays that hash and compression libraries take. */

import type { Term } from "#beam/kernel/index.ts";
import { COST_NS, countWork } from "../../runtime/work.ts";
import { binary } from "../../terms/binaries.ts";
import type { Binary } from "../../terms/kinds.ts";
import { countBytes } from "../../terms/meter.ts";
import { bytesArgument } from "../arguments.ts";
import { iodataToBinary } from "../io.ts";

const BYTES_PER_CHUNK = 4096;

export function arrayOf(bytes: string): Uint8Array {
  const array = new Uint8Array(bytes.length);
  countBytes(bytes.length);
  countWork(COST_NS.operation + bytes.length * COST_NS.step);
  for (let index = 0; index < bytes.length; index++) array[index] = bytes.charCodeAt(index);
  return array;
}

export const dataOf = (iodata: Term): Uint8Array => arrayOf(bytesArgument(iodataToBinary(iodata)));

export function binaryOf(array: Uint8Array): Binary {
  let bytes = "";
  countBytes(array.length);
  for (let at = 0; at < array.length; at += BYTES_PER_CHUNK)
    bytes += String.fromCharCode(...array.subarray(at, at + BYTES_PER_CHUNK));
  return binary(bytes);
}
