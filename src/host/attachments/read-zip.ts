/**
 * Reads a zip archive that a user has given, one entry at a time.
 *
 * fflate's `unzipSync` neither stops at the size that a header declares nor checks a CRC, so it would spend minutes on a zip
 * bomb and return a damaged file as if it were whole.
 */

import { Inflate } from "fflate";

export interface ZipEntry {
  /** With `/` between its parts. It is not checked, and may lead outside the archive. */
  readonly path: string;
  readonly isLink: boolean;
  readonly isEncrypted: boolean;
  /** False for a compression method other than Deflate. */
  readonly isSupported: boolean;
  /** Both as the directory declares them. */
  readonly size: number;
  readonly packedSize: number;
  /** Throws a `ZipError`. It allocates `size` bytes, so check that first. */
  read(): Uint8Array;
}

/** The archive is damaged. The message says how, as a clause. */
export class ZipError extends Error {}

const END_SIGNATURE = 0x06054b50;
const END_64_LOCATOR_SIGNATURE = 0x07064b50;
const ENTRY_SIGNATURE = 0x02014b50;
/** Every record begins with "PK". */
const RECORD_START = 0x4b50;
/** The end record, and its longest comment. */
const END_BYTES_MAX = 22 + 0xffff;
/** A field with this value has its real one in the entry's zip64 extension. */
const IN_EXTENSION = 0xffffffff;
const [STORED, DEFLATED] = [0, 8];
/** It inflates to 16 MB at most. */
const CHUNK_BYTES = 16_384;
const WRONG_DIRECTORY = "its directory is wrong";
/** The bytes from 0x80 to 0xA5 of code page 437, in which Windows writes names. The rest are not letters. */
const CODE_PAGE_437 = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑ";

/** Throws a `ZipError`. The number of entries that the archive declares is not trusted: the directory is read to its end. */
export function* zipEntriesOf(bytes: Uint8Array): Iterable<ZipEntry> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const inside = (at: number, length: number): number => {
    if (at + length > bytes.length) throw new ZipError(WRONG_DIRECTORY);
    return at;
  };
  const u16 = (at: number): number => view.getUint16(inside(at, 2), true);
  const u32 = (at: number): number => view.getUint32(inside(at, 4), true);
  const u64 = (at: number): number => Number(view.getBigUint64(inside(at, 8), true));
  let end = bytes.length - 22;
  while (end >= 0 && u32(end) !== END_SIGNATURE && bytes.length - end < END_BYTES_MAX) end--;
  if (end < 0 || u32(end) !== END_SIGNATURE) throw new ZipError("its end is missing");
  const is64 = end >= 20 && u32(end - 20) === END_64_LOCATOR_SIGNATURE;
  let at = is64 ? u64(u64(end - 12) + 48) : u32(end + 16);
  if (at !== end && u32(at) !== ENTRY_SIGNATURE) throw new ZipError(WRONG_DIRECTORY);
  while (u32(at) === ENTRY_SIGNATURE) {
    const extra = at + 46 + u16(at + 28);
    const extraEnd = extra + u16(at + 30);
    let extension = extra;
    while (extension + 4 <= extraEnd && u16(extension) !== 1) extension += 4 + u16(extension + 2);
    let extended = 0;
    // The zip64 extension has these three in this order.
    const [size = 0, packedSize = 0, header = 0] = [u32(at + 24), u32(at + 20), u32(at + 42)].map((value) =>
      value === IN_EXTENSION && extension < extraEnd ? u64(extension + 4 + 8 * extended++) : value,
    );
    const [path, method, checksum] = [pathOf(bytes.subarray(at + 46, extra)), u16(at + 10), u32(at + 16)];
    const read = (): Uint8Array => {
      const start = header + 30 + u16(header + 26) + u16(header + 28);
      const data = bytes.subarray(start, start + packedSize);
      const content = method === STORED ? data : inflated(data, size);
      if (content?.length === size && crc32(content) === checksum) return content;
      throw new ZipError(`${path} does not match its declared size or checksum`);
    };
    const [isLink, isEncrypted] = [u16(at + 40) >> 12 === 0o12, (u16(at + 8) & 1) === 1];
    const isSupported = method === STORED || method === DEFLATED;
    yield { path, isLink, isEncrypted, isSupported, size, packedSize, read };
    at = extraEnd + u16(at + 32);
  }
  if (u16(at) !== RECORD_START) throw new ZipError(WRONG_DIRECTORY);
}

function pathOf(bytes: Uint8Array): string {
  const inCodePage = (byte: number): string =>
    byte < 0x80 ? String.fromCharCode(byte) : (CODE_PAGE_437[byte - 0x80] ?? (byte === 0xe1 ? "ß" : "_"));
  const asUtf8 = new TextDecoder().decode(bytes);
  const name = asUtf8.includes("\uFFFD") ? Array.from(bytes, inCodePage).join("") : asUtf8;
  // PowerShell writes backslashes.
  return name.normalize().replaceAll("\\", "/");
}

/** Undefined if the data is damaged, or as soon as it gives more than `size` bytes. */
function inflated(data: Uint8Array, size: number): Uint8Array | undefined {
  const content = new Uint8Array(size);
  let length = 0;
  // `set` throws for a chunk that does not fit.
  const inflate = new Inflate((chunk) => {
    content.set(chunk, length);
    length += chunk.length;
  });
  try {
    for (let at = 0; at < data.length; at += CHUNK_BYTES)
      inflate.push(data.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= data.length);
  } catch {
    return undefined;
  }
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
