/**
 * A zip archive as a folder in memory. Nothing is ever written to the disk, and only the files that are read are inflated.
 *
 * The directory is parsed here because fflate's `unzipSync` neither stops at the size that a header declares nor checks
 * a CRC, so it would spend minutes on a zip bomb and return a damaged file as if it were whole.
 */

import { isUtf8 } from "node:buffer";
import { crc32, inflateRawSync } from "node:zlib";
import { byName, type Entry, type FileEntry, type FolderEntry } from "./entry.ts";

export interface ArchiveLimits {
  /** Both as a file and unpacked. */
  readonly megabytes: number;
  readonly entries: number;
}

export const FOLDER_DEPTH_MAX = 32;

/** Archives that are opened with one budget share its limits. */
export class ArchiveBudget {
  readonly limits: ArchiveLimits;
  bytes = 0;
  entries = 0;

  constructor(limits: ArchiveLimits) {
    this.limits = limits;
  }
}

export class ArchiveError extends Error {
  /** It tells whose archive has failed, when one lies in another. */
  readonly budget: ArchiveBudget;

  constructor(budget: ArchiveBudget, message: string) {
    super(message);
    this.budget = budget;
  }
}

interface Header {
  readonly path: string;
  readonly isLink: boolean;
  readonly isEncrypted: boolean;
  readonly method: number;
  readonly crc: number;
  readonly size: number;
  readonly packedSize: number;
  readonly offset: number;
}

type Refuse = (problem: string) => never;

const END_OF_DIRECTORY = Buffer.from("PK\x05\x06", "latin1");
const ZIP64_LOCATOR = 0x07064b50;
const DIRECTORY_HEADER = 0x02014b50;
const IN_ZIP64_FIELD = 0xffffffff;
const [STORED, DEFLATED] = [0, 8];
const DAMAGED = "is damaged or is not a zip archive";
/** The bytes from 0x80 to 0xA5 of code page 437, in which Windows writes names. The rest are not letters. */
const CODE_PAGE_437 = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑ";

/** Throws an `ArchiveError`, and so may the `read` of its files. */
export function openZip(file: FileEntry, budget: ArchiveBudget): FolderEntry {
  const { megabytes, entries } = budget.limits;
  const refuse: Refuse = (problem) => {
    throw new ArchiveError(budget, `${file.name} ${problem}`);
  };
  if (file.size > megabytes * 1e6) refuse(`is larger than the limit of ${megabytes} MB`);
  const bytes = file.read();
  const root = newFolder(file.name);
  try {
    for (const header of headersOf(bytes, refuse)) {
      budget.bytes += header.size;
      if (budget.bytes > megabytes * 1e6) refuse(`unpacks to more than the limit of ${megabytes} MB`);
      // Deflate adds at most an eighth, so the header hides the real size.
      if (header.packedSize > header.size * 1.2 + 1_000) refuse(`declares a false size for ${header.path}`);
      budget.entries += add(root, header, () => contentOf(bytes, header, refuse), refuse);
      if (budget.entries > entries) refuse(`has more than the limit of ${entries} files and folders`);
    }
  } catch (error) {
    // An offset has pointed outside the file.
    if (error instanceof RangeError) refuse(DAMAGED);
    throw error;
  }
  return root;
}

/** The number of entries that the archive declares is not trusted: the directory is read to its end. */
function* headersOf(bytes: Buffer, refuse: Refuse): Iterable<Header> {
  const end = bytes.lastIndexOf(END_OF_DIRECTORY);
  if (end < 0) refuse(DAMAGED);
  const isZip64 = end >= 20 && bytes.readUInt32LE(end - 20) === ZIP64_LOCATOR;
  const long = (at: number): number => Number(bytes.readBigUInt64LE(at));
  let at = isZip64 ? long(long(end - 12) + 48) : bytes.readUInt32LE(end + 16);
  if (at !== end && bytes.readUInt32LE(at) !== DIRECTORY_HEADER) refuse(DAMAGED);
  while (bytes.readUInt32LE(at) === DIRECTORY_HEADER) {
    const extra = at + 46 + bytes.readUInt16LE(at + 28);
    const comment = extra + bytes.readUInt16LE(at + 30);
    let zip64 = extra;
    while (zip64 + 4 <= comment && bytes.readUInt16LE(zip64) !== 1)
      zip64 += 4 + bytes.readUInt16LE(zip64 + 2);
    let overflows = 0;
    const field = (offset: number): number => {
      const value = bytes.readUInt32LE(at + offset);
      return value === IN_ZIP64_FIELD && zip64 < comment ? long(zip64 + 4 + 8 * overflows++) : value;
    };
    yield {
      path: nameOf(bytes.subarray(at + 46, extra)),
      isLink: bytes.readUInt16LE(at + 40) >> 12 === 0o12,
      isEncrypted: (bytes.readUInt16LE(at + 8) & 1) === 1,
      method: bytes.readUInt16LE(at + 10),
      crc: bytes.readUInt32LE(at + 16),
      // The zip64 field has these three in this order.
      size: field(24),
      packedSize: field(20),
      offset: field(42),
    };
    at = comment + bytes.readUInt16LE(at + 32);
  }
  if (bytes.toString("latin1", at, at + 2) !== "PK") refuse(DAMAGED);
}

function nameOf(bytes: Buffer): string {
  const inCodePage = (byte: number): string =>
    byte < 0x80 ? String.fromCharCode(byte) : (CODE_PAGE_437[byte - 0x80] ?? (byte === 0xe1 ? "ß" : "_"));
  const name = isUtf8(bytes) ? bytes.toString() : Array.from(bytes, inCodePage).join("");
  // PowerShell writes backslashes.
  return name.normalize().replaceAll("\\", "/");
}

function contentOf(bytes: Buffer, header: Header, refuse: Refuse): Buffer {
  const { path, method, offset, size } = header;
  if (header.isEncrypted) refuse("is protected by a password");
  if (method !== STORED && method !== DEFLATED) refuse(`packs ${path} with a method other than Deflate`);
  try {
    const start = offset + 30 + bytes.readUInt16LE(offset + 26) + bytes.readUInt16LE(offset + 28);
    const packed = bytes.subarray(start, start + header.packedSize);
    const content =
      method === STORED || size === 0
        ? packed.subarray(0, size)
        : inflateRawSync(packed, { maxOutputLength: size });
    if (content.length === size && crc32(content) === header.crc) return content;
  } catch {
    // The same refusal follows.
  }
  return refuse(`is damaged: ${path} does not match its declared size or checksum`);
}

interface Folder extends FolderEntry {
  readonly folders: Map<string, Folder>;
  readonly files: Entry[];
}

function newFolder(name: string): Folder {
  const [folders, files] = [new Map<string, Folder>(), [] as Entry[]];
  return { kind: "folder", name, folders, files, list: () => byName([...folders.values(), ...files]) };
}

/** Returns how many entries it counts as: its folders need no headers of their own. */
function add(root: Folder, { path, size, isLink }: Header, read: () => Buffer, refuse: Refuse): number {
  const segments = path.split("/").filter((segment) => segment !== "" && segment !== ".");
  if (segments.includes("..") || /^(\/|[a-z]:\/)./i.test(path))
    refuse(`has an entry outside its folder: ${path}`);
  const name = path.endsWith("/") ? undefined : segments.pop();
  if (segments.length > FOLDER_DEPTH_MAX) refuse(`has folders deeper than the limit of ${FOLDER_DEPTH_MAX}`);
  let folder = root;
  let added = Number(name !== undefined);
  for (const segment of segments) {
    if (!folder.folders.has(segment)) added++;
    const inner = folder.folders.get(segment) ?? newFolder(segment);
    folder.folders.set(segment, inner);
    folder = inner;
  }
  if (name !== undefined)
    folder.files.push(isLink ? { kind: "link", name } : { kind: "file", name, size, read });
  return Math.max(1, added);
}
