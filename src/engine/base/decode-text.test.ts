import { describe, expect, it } from "vitest";
import { decodeText } from "./decode-text.ts";

const text = "at 5 µs: crash n1\n# Größe\n";
const utf16 = (value: string) => Buffer.from(value, "utf16le");

describe("decodeText", () => {
  it.each([
    ["UTF-8", Buffer.from(text)],
    ["UTF-8 with a byte order mark", Buffer.from(`\uFEFF${text}`)],
    ["CRLF", Buffer.from(text.replaceAll("\n", "\r\n"))],
    ["CR", Buffer.from(text.replaceAll("\n", "\r"))],
    ["UTF-16 LE", utf16(`\uFEFF${text}`)],
    ["UTF-16 BE", utf16(`\uFEFF${text}`).swap16()],
    ["UTF-16 LE without a mark", utf16(text)],
    ["UTF-16 BE without a mark", utf16(text).swap16()],
    ["Windows-1252", Buffer.from(text, "latin1")],
  ])("reads %s", (_name, bytes) => {
    expect(decodeText(bytes)).toBe(text);
  });

  it("reads the curly quotes of Windows-1252", () => {
    expect(decodeText(Uint8Array.of(0x93, 0x61, 0x94))).toBe("“a”");
  });

  it("reads an empty file", () => {
    expect(decodeText(new Uint8Array())).toBe("");
  });
});
