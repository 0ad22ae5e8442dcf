/** The storage under the checkpoint cache: files of the origin private file system in a browser, a temporary file in Node. */

import type { DiskRecording } from "#analysis/timeline/checkpoint-cache.ts";

/**
 * Checkpoints on disk, for all tabs together. A private window may keep these files in memory.
 * @limit Checkpoints
 */
export const CACHE_BYTES_MAX = 512_000_000;
export const PAGE_BYTES = 65_536;

export type CacheProblem = NonNullable<DiskRecording["problem"]>;

export interface FileOwner {
  /** Must move all data to below `limitBytes` before it returns. */
  shrink(limitBytes: number): void;
  /** The file has become unusable. */
  fail(problem: CacheProblem): void;
}

/** Reads and writes are whole pages at multiples of `PAGE_BYTES`. They return the number of bytes, or throw. */
export interface CacheFile {
  /** How large it may be at present. */
  readonly limitBytes: number;
  /** Asks for a limit of at least this, which may be granted later or never. */
  reserve(bytes: number): void;
  read(into: Uint8Array, at: number): number;
  write(bytes: Uint8Array, at: number): number;
  /** Deletes it. Does not throw. */
  close(): void;
}

export type OpenCacheFile = (owner: FileOwner) => CacheFile;
