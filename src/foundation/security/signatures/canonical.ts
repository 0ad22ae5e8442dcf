/** One text for each JSON value, so that a hash or signature does not depend on the order of keys. */

import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";

function withSortedKeys(_key: string, value: unknown): unknown {
  // A model's weights would take far longer to write out than to hash.
  if (ArrayBuffer.isView(value))
    return bytesToHex(sha256(new Uint8Array(value.buffer, value.byteOffset, value.byteLength)));
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** SHA-256, in hexadecimal, of the value as compact JSON with sorted keys. A typed array stands as the hash of its bytes. */
export function hashOf(value: object): string {
  return bytesToHex(sha256(utf8ToBytes(JSON.stringify(value, withSortedKeys))));
}
