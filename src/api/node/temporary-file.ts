/** A `CacheFile` in the temporary folder. Its name is removed at once, so the system frees it however the process ends. */

import { randomUUID } from "node:crypto";
import { closeSync, openSync, readSync, unlinkSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CACHE_BYTES_MAX, type CacheFile, type FileOwner } from "#worker/checkpoint-cache/cache-file.ts";

export function openTemporaryFile(owner: FileOwner): CacheFile {
  let descriptor: number | undefined;
  return {
    get limitBytes() {
      return descriptor === undefined ? 0 : CACHE_BYTES_MAX;
    },
    reserve() {
      if (descriptor !== undefined) return;
      try {
        const path = join(tmpdir(), `mabeam-checkpoints-${randomUUID()}`);
        descriptor = openSync(path, "wx+", 0o600);
        unlinkSync(path);
      } catch {
        owner.fail("refused");
      }
    },
    read: (into, at) => (descriptor === undefined ? 0 : readSync(descriptor, into, 0, into.length, at)),
    write: (bytes, at) => (descriptor === undefined ? 0 : writeSync(descriptor, bytes, 0, bytes.length, at)),
    close() {
      try {
        if (descriptor !== undefined) closeSync(descriptor);
      } catch {
        // Some file systems report a failed write only now. The data is no longer needed.
      }
      descriptor = undefined;
    },
  };
}
