/** Turns the bytes of users' files into text. The encoding is UTF-8 unless the user names another, and is never guessed. */

import { err, ok, type Result } from "./result.ts";

/** Every host has it, but the pure layers are compiled without host types. */
declare const TextDecoder: new (
  encoding?: string,
  options?: { fatal?: boolean; ignoreBOM?: boolean },
) => { readonly encoding: string; decode(bytes: Uint8Array, options?: { stream: boolean }): string };

export const NOT_TEXT =
  "this is not text in UTF-8, or it has a NUL character. Save the file as UTF-8; > in Windows PowerShell writes UTF-16 instead";
export const NOT_TABLE_TEXT =
  'this is not text in UTF-8 or in the encoding that you named, or it has a NUL character. Save the file as UTF-8, which Excel calls "CSV UTF-8", or name its encoding (--encoding NAME)';

interface DecodeOptions {
  /** A name that `findEncoding` knows. The default is UTF-8. Only the readers of tables give this key, even without a value. */
  readonly encoding?: string | undefined;
  readonly keepsByteOrderMark?: boolean;
}

const BYTE_ORDER_MARKS: Readonly<Record<string, readonly number[]>> = {
  "utf-8": [0xef, 0xbb, 0xbf],
  "utf-16le": [0xff, 0xfe],
  "utf-16be": [0xfe, 0xff],
};
const MARK_BYTES_MAX = 3;
/** The byte order mark gives its byte order, and without one it is little-endian. */
const UTF_16 = "utf-16";

/** Decodes a file chunk by chunk. An error names the first line that is not text, and is final. */
export class FileDecoder {
  #decoder: InstanceType<typeof TextDecoder>;
  readonly #refusal: string;
  /** The characters that no text has. */
  readonly #forbidden: RegExp;
  /** The file's first bytes. They are kept only if the user has named an encoding, which they may contradict. */
  readonly #head: number[] | undefined;
  /** Until the first byte of a file whose byte order is open. */
  #bigEndian: InstanceType<typeof TextDecoder> | undefined;
  #line = 1;

  constructor(options: DecodeOptions = {}) {
    const { encoding = "utf-8", keepsByteOrderMark = false } = options;
    this.#refusal = "encoding" in options ? NOT_TABLE_TEXT : NOT_TEXT;
    const strict = { fatal: true, ignoreBOM: keepsByteOrderMark };
    this.#decoder = new TextDecoder(encoding, strict);
    this.#bigEndian = encoding === UTF_16 ? new TextDecoder("utf-16be", strict) : undefined;
    // Node lacks the syllables that Windows adds to EUC-KR, and reads the first byte of many as a control character.
    this.#forbidden = this.#decoder.encoding === "euc-kr" ? /[\0\x80-\x9f]/ : /\0/;
    this.#head = options.encoding === undefined ? undefined : [];
  }

  decode(chunk: Uint8Array, isLast: boolean): Result<string> {
    if (this.#bigEndian !== undefined && chunk.length > 0) {
      if (chunk[0] === 0xfe && (chunk[1] ?? 0xff) === 0xff) this.#decoder = this.#bigEndian;
      this.#bigEndian = undefined;
    }
    const { encoding } = this.#decoder;
    this.#head?.push(...chunk.subarray(0, MARK_BYTES_MAX - this.#head.length));
    for (const [marked, mark] of Object.entries(BYTE_ORDER_MARKS))
      if (marked !== encoding && mark.every((byte, at) => this.#head?.[at] === byte))
        return err(`line 1: the file's byte order mark says that its encoding is ${marked}, not ${encoding}`);
    let text: string;
    try {
      text = this.#decoder.decode(chunk, { stream: !isLast });
    } catch {
      // A fatal decoder does not say where it stopped. The chunk may begin with the rest of a valid character.
      const marked = new TextDecoder(encoding).decode(chunk, { stream: !isLast });
      return this.#refuse(this.#line === 1 ? marked : marked.replace(/^\uFFFD{1,3}/, ""), /[\uFFFD\0]/);
    }
    if (this.#forbidden.test(text)) return this.#refuse(text, this.#forbidden);
    if (!isLast) this.#line += countLineFeeds(text);
    return ok(text);
  }

  #refuse(text: string, fault: RegExp): Result<never> {
    const before = text.slice(0, Math.max(0, text.search(fault)));
    return err(`line ${this.#line + countLineFeeds(normaliseText(before))}: ${this.#refusal}`);
  }
}

function countLineFeeds(text: string): number {
  let count = 0;
  for (let at = text.indexOf("\n"); at >= 0; at = text.indexOf("\n", at + 1)) count++;
  return count;
}

/** The text of a user's file, with its line ends as they are. The strings of JSON may hold a raw U+2028 or U+2029. */
export function decodeFile(bytes: Uint8Array, options?: DecodeOptions): Result<string> {
  return new FileDecoder(options).decode(bytes, true);
}

/** The text of a user's UTF-8 file, with `\n` line ends. */
export function decodeText(bytes: Uint8Array): Result<string> {
  const text = decodeFile(bytes);
  return text.ok ? ok(normaliseText(text.value)) : text;
}

/** The text of bytes that this program encoded, such as an attachment's. It never fails, so a user's file needs `decodeFile`. */
export function decodeBytes(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes);
}

/** Removes a byte order mark, and makes every line end `\n`. */
export function normaliseText(text: string): string {
  return text.replace(/^\uFEFF/, "").replace(/\r\n?|[\u2028\u2029]/g, "\n");
}

/** The names that Windows and Python use, and that the Encoding Standard lacks. */
const CODE_PAGES: ReadonlyMap<string, string> = new Map([
  ["cp874", "windows-874"],
  ["cp932", "shift_jis"],
  ["cp936", "gbk"],
  ["cp949", "euc-kr"],
  ["cp950", "big5"],
]);

/** The standard name of an encoding, such as `windows-1251` for `CP1251`. Undefined if the host knows none of that name. */
export function findEncoding(label: string): string | undefined {
  if (/^(utf-?16|ucs-2|unicode)$/i.test(label)) return UTF_16;
  try {
    return new TextDecoder(CODE_PAGES.get(label.toLowerCase()) ?? label).encoding;
  } catch {
    return undefined;
  }
}
