/** Standard input in every encoding, however the pipe cuts it. */

import { Readable } from "node:stream";
import { expect, it } from "vitest";
import { readLines } from "./files.ts";

const LINES = ['{"a":"Größe"}', "", '{"b":2}'];
const utf16 = (text: string): Buffer => Buffer.from(text, "utf16le");

it.each([
  ["UTF-8", Buffer.from(LINES.join("\n"))],
  ["a byte order mark and CRLF", Buffer.from(`\uFEFF${LINES.join("\r\n")}\r\n`)],
  ["CR", Buffer.from(LINES.join("\r"))],
  ["Windows-1252", Buffer.from(LINES.join("\n"), "latin1")],
  ["UTF-16 LE", utf16(`\uFEFF${LINES.join("\r\n")}`)],
  ["UTF-16 BE without a mark", utf16(LINES.join("\n")).swap16()],
])("reads lines of %s, whole or byte by byte", async (_name, bytes) => {
  for (const chunks of [[bytes], Array.from(bytes, (byte) => Buffer.of(byte))]) {
    const lines: string[] = [];
    for await (const line of readLines(Readable.from(chunks))) lines.push(line);
    expect(lines).toEqual(LINES);
  }
});

it("yields a line before the stream ends", async () => {
  const stream = new Readable({ read: () => undefined });
  stream.push("first\n");
  expect((await readLines(stream)[Symbol.asyncIterator]().next()).value).toBe("first");
});
