/** Standard input as lines, however the pipe cuts it. */

import { Readable } from "node:stream";
import { expect, it } from "vitest";
import { NOT_TEXT } from "#beam/base/index.ts";
import { readLines } from "./files.ts";

const LINES = ['{"a":"Größe"}', "", '{"b":2}'];

it.each([
  ["UTF-8", Buffer.from(LINES.join("\n"))],
  ["a byte order mark and CRLF", Buffer.from(`\uFEFF${LINES.join("\r\n")}\r\n`)],
  ["CR", Buffer.from(LINES.join("\r"))],
])("reads lines of %s, whole or byte by byte", async (_name, bytes) => {
  for (const chunks of [[bytes], Array.from(bytes, (byte) => Buffer.of(byte))]) {
    const lines: string[] = [];
    for await (const line of readLines(Readable.from(chunks))) lines.push(line.value);
    expect(lines).toEqual(LINES);
  }
});

it("yields a line before the stream ends", async () => {
  const stream = new Readable({ read: () => undefined });
  stream.push("first\n");
  expect((await readLines(stream)[Symbol.asyncIterator]().next()).value).toEqual({
    ok: true,
    value: "first",
  });
});

it.each([
  ["a byte of Windows-1252", Buffer.from("ü\nlast\n", "latin1")],
  ["a cut character", Buffer.from("€").subarray(0, 2)],
])("ends with an error at %s", async (_name, bytes) => {
  const items = await Readable.from(readLines(Readable.from([Buffer.from("first\n"), bytes]))).toArray();
  expect(items).toEqual([
    { ok: true, value: "first" },
    { ok: false, error: `line 2: ${NOT_TEXT}` },
  ]);
});
