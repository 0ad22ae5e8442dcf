/** Names a user's text by its content. The hash is cryptographic, so a link cannot pass off one text as another. */

import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";

export interface Attachment {
  /**
   * `name@hash`, the value of a file parameter. Parameters already go into links, journals and experiments, so only the text
   * needs delivering.
   */
  readonly reference: string;
  /** The text as UTF-8. */
  readonly bytes: Uint8Array;
}

const HASH_BYTES = 16;
const NAME_LENGTH_MAX = 80;

const encode = (text: string): Uint8Array => new TextEncoder().encode(text.replace(/^\uFEFF+/, ""));

export function hashBytes(bytes: Uint8Array): string {
  return bytesToHex(sha256(bytes).subarray(0, HASH_BYTES));
}

/** The content hash that an attachment with this text has. */
export function hashText(text: string): string {
  return hashBytes(encode(text));
}

export function attachmentOf(fileName: string, text: string): Attachment {
  const bytes = encode(text);
  const name = (fileName.split(/[/\\]/).at(-1) ?? "").replace(/[^\w.-]+/g, "_").slice(-NAME_LENGTH_MAX);
  return { reference: `${name || "file"}@${hashBytes(bytes)}`, bytes };
}
