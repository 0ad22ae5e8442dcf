/** Decodes the text files that users bring (plans, journals, class lists), however their editor saved them. */

/** Every host has it, but the pure layers are compiled without host types. */
declare const TextDecoder: new (
  encoding: string,
  options?: { fatal: boolean },
) => { decode(bytes: Uint8Array, options?: { stream: boolean }): string };

/** How many bytes are inspected to recognise UTF-16 that has no byte order mark. */
const SNIFFED_BYTES = 512;

/** Text from UTF-8, UTF-16 or Windows-1252 bytes, without a byte order mark and with `\n` line ends. */
export function decodeText(bytes: Uint8Array): string {
  return normaliseText(decodeBytes(bytes));
}

/** As `decodeText`, but line ends stay as they are. For JSON, whose strings may hold a raw U+2028 or U+2029. */
export function decodeBytes(bytes: Uint8Array): string {
  const utf16 = utf16Of(bytes);
  if (utf16 !== undefined) return new TextDecoder(utf16).decode(bytes);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    // Without `stream`, some versions of Node decode as Latin-1, which has no curly quotes or dashes.
    return new TextDecoder("windows-1252").decode(bytes, { stream: true });
  }
}

/** The same clean-up for text that was typed or pasted. */
export function normaliseText(text: string): string {
  return text.replace(/^\uFEFF/, "").replace(/\r\n?|[\u2028\u2029]/g, "\n");
}

/** The byte order of a text that starts with these bytes, if it is UTF-16. */
export function utf16Of(bytes: Uint8Array): "utf-16le" | "utf-16be" | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf-16le";
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return "utf-16be";
  const head = bytes.subarray(0, SNIFFED_BYTES);
  const zerosAt = (parity: number): number => head.filter((byte, i) => byte === 0 && i % 2 === parity).length;
  // In mostly Latin text every second byte is zero; UTF-8 text has no zero bytes at all.
  if (zerosAt(1) > head.length / 4) return "utf-16le";
  return zerosAt(0) > head.length / 4 ? "utf-16be" : undefined;
}
