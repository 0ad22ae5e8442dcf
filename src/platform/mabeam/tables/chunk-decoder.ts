/** Decodes a file piece by piece, in the encodings of `decodeBytes` and with its line ends normalised. */

import { normaliseText, utf16Of } from "../../../engine/base/index.ts";

/** Enough to recognise UTF-16 without a byte order mark. */
const SNIFFED_BYTES = 1_024;
const UTF8_LENGTH_MAX = 4;

export class ChunkDecoder {
  #decoder: InstanceType<typeof TextDecoder> | undefined;
  /** The start of the file, or a last UTF-8 character that may be incomplete. */
  #bytes = new Uint8Array();
  /** A carriage return that a line feed may follow. */
  #held = "";

  decode(chunk: Uint8Array | string, isLast: boolean): string {
    const text = this.#held + (typeof chunk === "string" ? chunk : this.#textOf(chunk, isLast));
    this.#held = !isLast && text.endsWith("\r") ? "\r" : "";
    return normaliseText(text.slice(0, text.length - this.#held.length));
  }

  #textOf(chunk: Uint8Array, isLast: boolean): string {
    const bytes = new Uint8Array(this.#bytes.length + chunk.length);
    bytes.set(this.#bytes);
    bytes.set(chunk, this.#bytes.length);
    this.#bytes = bytes;
    if (this.#decoder === undefined && bytes.length < SNIFFED_BYTES && !isLast) return "";
    const utf16 = this.#decoder === undefined ? utf16Of(bytes) : undefined;
    this.#decoder ??= new TextDecoder(utf16 ?? "utf-8", { fatal: utf16 === undefined });
    if (this.#decoder.fatal) {
      const end = isLast ? bytes.length : startOfLastCharacter(bytes);
      try {
        this.#bytes = bytes.slice(end);
        return this.#decoder.decode(bytes.subarray(0, end));
      } catch {
        // Windows-1252 shows only at its first letter outside ASCII, and up to there the two agree.
        this.#decoder = new TextDecoder("windows-1252");
      }
    }
    this.#bytes = new Uint8Array();
    return this.#decoder.decode(bytes, { stream: true });
  }
}

/** The length, if the bytes end in ASCII. */
function startOfLastCharacter(bytes: Uint8Array): number {
  for (let at = bytes.length - 1; at >= Math.max(0, bytes.length - UTF8_LENGTH_MAX); at--) {
    if ((bytes[at] as number) < 0x80) break;
    if ((bytes[at] as number) >= 0xc0) return at;
  }
  return bytes.length;
}
