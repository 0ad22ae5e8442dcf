/**
 * Reads a zip archive that a user has given, one entry at a time.
 *
 * fflate, which writes this project's archives, neither stops at the size that a header declares nor checks a CRC. It would
 * spend minutes on a zip bomb and return a damaged file as if it were whole, so zip.js does the reading.
 */

import {
  type Entry,
  Uint8ArrayReader,
  Uint8ArrayWriter,
  WARNING_TRAILING_CENTRAL_DIRECTORY_DATA,
  ZipReader,
} from "@zip.js/zip.js/lib/zip-core-custom.js";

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
  /** Rejects with a `ZipError`. It allocates up to `size` bytes, so check that first. */
  read(): Promise<Uint8Array>;
}

/** The archive is damaged. The message says how, as a clause. */
export class ZipError extends Error {}

const WRONG_DIRECTORY = "its directory is missing or wrong";
const [STORED, DEFLATED] = [0, 8];
/** Real archivers bend the format, and the size and the checksum of each file are verified all the same. */
const OPTIONS = { strictness: "tolerant", checkCrc32: true, useWebWorkers: false } as const;

/** Throws a `ZipError`. */
export async function* zipEntriesOf(bytes: Uint8Array): AsyncIterable<ZipEntry> {
  const reader = new ZipReader(new Uint8ArrayReader(bytes), OPTIONS);
  try {
    for await (const entry of reader.getEntriesGenerator()) yield describeEntry(entry);
  } catch (cause) {
    throw new ZipError(WRONG_DIRECTORY, { cause });
  }
  // The library stops at the number of entries that the archive declares, so further files would be lost.
  if (reader.warnings?.some(({ reason }) => reason === WARNING_TRAILING_CENTRAL_DIRECTORY_DATA))
    throw new ZipError(WRONG_DIRECTORY);
}

function describeEntry(entry: Entry): ZipEntry {
  // macOS decomposes accents, and PowerShell writes backslashes.
  const path = entry.filename.normalize().replaceAll("\\", "/");
  return {
    path,
    isLink: entry.symlink,
    isEncrypted: entry.encrypted,
    isSupported: entry.compressionMethod === STORED || entry.compressionMethod === DEFLATED,
    size: entry.uncompressedSize,
    packedSize: entry.compressedSize,
    async read() {
      try {
        return entry.directory ? new Uint8Array() : await entry.getData(new Uint8ArrayWriter());
      } catch (cause) {
        throw new ZipError(`${path} does not match its declared size or checksum`, { cause });
      }
    },
  };
}
