/**
 * The parts of a workbook's zip. Unlike fflate's `unzip`, it stops at a part's stated size and compares its checksum, so a
 * damaged file cannot pass as other numbers.
 */

import { Inflate } from "fflate";

export interface ZipPart {
  /** As the directory states it. */
  readonly size: number;
  /** Throws if the part is damaged. */
  read(): Uint8Array;
}

const END_SIGNATURE = 0x06054b50;
const END_64_LOCATOR_SIGNATURE = 0x07064b50;
const ENTRY_SIGNATURE = 0x02014b50;
/** The end record, and its longest comment. */
const END_BYTES_MAX = 22 + 0xffff;
/** A field with this value has its real one in the entry's zip64 extension. */
const IN_EXTENSION = 0xffffffff;
/** It inflates to 16 MB at most. */
const CHUNK_BYTES = 16_384;

/** By path. Throws if there is no directory, as in a file that was cut off. */
export function zipPartsOf(bytes: Uint8Array): ReadonlyMap<string, ZipPart> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const [u16, u32] = [(at: number) => view.getUint16(at, true), (at: number) => view.getUint32(at, true)];
  const u64 = (at: number): number => Number(view.getBigUint64(at, true));
  let end = bytes.length - 22;
  while (end >= 0 && u32(end) !== END_SIGNATURE && bytes.length - end < END_BYTES_MAX) end--;
  if (end < 0 || u32(end) !== END_SIGNATURE) throw new Error("its end is missing");
  const is64 = end >= 20 && u32(end - 20) === END_64_LOCATOR_SIGNATURE;
  const parts = new Map<string, ZipPart>();
  for (let at = is64 ? u64(u64(end - 12) + 48) : u32(end + 16); u32(at) === ENTRY_SIGNATURE; ) {
    const extra = at + 46 + u16(at + 28);
    const extraEnd = extra + u16(at + 30);
    let extension = extra;
    while (extension < extraEnd && u16(extension) !== 1) extension += 4 + u16(extension + 2);
    let extended = 0;
    const [size = 0, packed = 0, header = 0] = [24, 20, 42].map((field) =>
      u32(at + field) === IN_EXTENSION ? u64(extension + 4 + 8 * extended++) : u32(at + field),
    );
    const path = new TextDecoder().decode(bytes.subarray(at + 46, extra)).replaceAll("\\", "/");
    const [isStored, checksum] = [u16(at + 10) === 0, u32(at + 16)];
    const read = (): Uint8Array => {
      const start = header + 30 + u16(header + 26) + u16(header + 28);
      const data = bytes.subarray(start, start + packed);
      const content = isStored ? data : inflated(data, size);
      if (content.length !== size || crc32(content) !== checksum)
        throw new Error(`${path} has a wrong checksum`);
      return content;
    };
    parts.set(path, { size, read });
    at = extraEnd + u16(at + 32);
  }
  return parts;
}

function inflated(data: Uint8Array, size: number): Uint8Array {
  const content = new Uint8Array(size);
  let length = 0;
  const inflate = new Inflate((chunk) => {
    if (length + chunk.length > size) throw new Error("a part is larger than its stated size");
    content.set(chunk, length);
    length += chunk.length;
  });
  for (let at = 0; at < data.length; at += CHUNK_BYTES)
    inflate.push(data.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= data.length);
  return content.subarray(0, length);
}

const CRC_TABLE = new Int32Array(256).map((_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  return crc;
});

function crc32(bytes: Uint8Array): number {
  let crc = -1;
  for (let at = 0; at < bytes.length; at++)
    crc = (CRC_TABLE[(crc ^ (bytes[at] as number)) & 0xff] as number) ^ (crc >>> 8);
  return ~crc >>> 0;
}
