import { describe, expect, it } from "vitest";
import {
  decodeFile,
  decodeText,
  FileDecoder,
  findEncoding,
  NOT_TABLE_TEXT,
  NOT_TEXT,
} from "./decode-text.ts";

const text = "at 5 µs: crash n1\n# Größe\n";
const utf16 = (value: string) => Buffer.from(value, "utf16le");

describe("a file without a named encoding", () => {
  it.each([
    ["UTF-8", Buffer.from(text)],
    ["UTF-8 with a byte order mark", Buffer.from(`\uFEFF${text}`)],
    ["CRLF", Buffer.from(text.replaceAll("\n", "\r\n"))],
    ["CR", Buffer.from(text.replaceAll("\n", "\r"))],
  ])("is read if it has %s", (_name, bytes) => {
    expect(decodeText(bytes)).toEqual({ ok: true, value: text });
  });

  it.each([
    ["UTF-16 LE", utf16(`\uFEFF${text}`), 1],
    ["UTF-16 BE", utf16(`\uFEFF${text}`).swap16(), 1],
    ["UTF-16 of ASCII without a mark, which is valid UTF-8", utf16("a\nb"), 1],
    ["Windows-1252", Buffer.from(text, "latin1"), 1],
    ["one stray byte", Buffer.concat([Buffer.from(text), Buffer.from("ü\nok\n", "latin1")]), 3],
    ["a NUL far from the start", Buffer.from(`${text.repeat(500)}\0`), 1_001],
    ["a cut character at the end", Buffer.from(`${text}€`).subarray(0, -1), 3],
  ])("is refused with its line if it has %s, whole or in chunks", (_name, bytes, line) => {
    const refusal = { ok: false, error: `line ${line}: ${NOT_TEXT}` };
    expect(decodeText(bytes)).toEqual(refusal);
    for (const size of [1, 6, 24]) {
      const decoder = new FileDecoder();
      let result = decoder.decode(new Uint8Array(), false);
      for (let at = 0; result.ok && at < bytes.length + size; at += size)
        result = decoder.decode(bytes.subarray(at, at + size), at >= bytes.length);
      expect(result).toEqual(refusal);
    }
  });

  it("may be empty, and may keep its byte order mark", () => {
    expect(decodeText(new Uint8Array()).value).toBe("");
    expect(decodeFile(Buffer.from("\uFEFFa"), { keepsByteOrderMark: true }).value).toBe("\uFEFFa");
  });
});

it.each([
  ["cp1251", [0xcc, 0xee, 0xf1, 0xea, 0xe2, 0xe0], "Москва"],
  ["Windows-1252", [0x93, 0x80, 0x94], "“€”"],
  ["macintosh", [0x5a, 0x9f], "Zü"],
  ["shift_jis", [0x93, 0x8c, 0x8b, 0x9e], "東京"],
  ["CP932", [0x93, 0x8c, 0x8b, 0x9e], "東京"],
  ["cp949", [0xbc, 0xad, 0xbf, 0xef], "서울"],
  ["utf-8", [0xef, 0xbb, 0xbf, 0xc3, 0xa9], "é"],
  ["utf-16", [...utf16("\uFEFFé")], "é"],
])("reads %s when it is named", (label, bytes, expected) => {
  expect(decodeFile(Uint8Array.from(bytes), { encoding: findEncoding(label) }).value).toBe(expected);
});

it("refuses UTF-16 that is named as another encoding, and knows no made-up name", () => {
  expect(decodeFile(utf16("a,b"), { encoding: "windows-1252" }).error).toContain(NOT_TABLE_TEXT);
  expect(decodeText(utf16("a")).error).not.toMatch(/Excel|table|--encoding/);
  expect(findEncoding("ansi")).toBeUndefined();
});

it.each([
  ["windows-1252", Buffer.from("\uFEFFgünstig"), "utf-8"],
  ["utf-16le", Buffer.from("\uFEFFgünstig!!"), "utf-8"],
  ["utf-16be", utf16("\uFEFF東京"), "utf-16le"],
  ["macintosh", utf16("\uFEFF東京").swap16(), "utf-16be"],
])("refuses a byte order mark that contradicts %s, whole or byte by byte", (encoding, bytes, marked) => {
  const error = `line 1: the file's byte order mark says that its encoding is ${marked}, not ${encoding}`;
  expect(decodeFile(bytes, { encoding }).error).toBe(error);
  const decoder = new FileDecoder({ encoding });
  expect([...bytes].map((byte) => decoder.decode(Uint8Array.of(byte), false).error)).toContain(error);
});

it.each([utf16("\uFEFF東京"), utf16("\uFEFF東京").swap16(), utf16("東京")])(
  "reads utf-16 in the order of its byte order mark, whole or byte by byte",
  (bytes) => {
    const encoding = findEncoding("UTF-16");
    expect(decodeFile(bytes, { encoding }).value).toBe("東京");
    const decoder = new FileDecoder({ encoding });
    expect([...bytes].map((byte) => decoder.decode(Uint8Array.of(byte), false).value).join("")).toBe("東京");
  },
);

it("never garbles a syllable that Windows adds to EUC-KR", () => {
  const { value, error } = decodeFile(Uint8Array.of(0x0a, 0x8c, 0x63), { encoding: "euc-kr" });
  expect(["\n똠", `line 2: ${NOT_TABLE_TEXT}`]).toContain(value ?? error);
});
