/** Zip archives as tools write them, and as they must be refused. */

import { strToU8, Zip, ZipDeflate, type Zippable, zipSync } from "fflate";
import { expect, it } from "vitest";
import type { Entry } from "./entry.ts";
import { ArchiveBudget, openZip } from "./zip.ts";

const TEXT = strToU8("text ".repeat(20));
const zip = (files: Zippable): Buffer => Buffer.from(zipSync(files, { mtime: "2020-01-01" }));

async function filesOf(entry: Entry, path = ""): Promise<[string, string][]> {
  if (entry.kind === "folder")
    return (await Promise.all(entry.list().map((inner) => filesOf(inner, `${path}/${inner.name}`)))).flat();
  return [
    [
      path,
      entry.kind === "file"
        ? Buffer.from(await entry.read())
            .toString()
            .slice(0, 4)
        : entry.kind,
    ],
  ];
}

async function unpacked(bytes: Buffer, size = bytes.length): Promise<Record<string, string>> {
  const file = { kind: "file", name: "a.zip", size, read: async () => bytes } as const;
  return Object.fromEntries(
    await filesOf(await openZip(file, new ArchiveBudget({ megabytes: 5, entries: 10 }))),
  );
}

/** Changes the first header of the directory. */
function patched(bytes: Buffer, offset: number, value: number, length = 4): Buffer {
  bytes.writeUIntLE(value, bytes.indexOf("PK\x01\x02", 0, "latin1") + offset, length);
  return bytes;
}

it("reads stored, deflated and empty files, links, and the names of Windows and macOS", async () => {
  const bytes = zip({
    "M_ller/a.ts": [TEXT, { level: 0 }],
    "src\\b.ts": TEXT,
    "./Zoe\u0308.ts": TEXT,
    "empty.ts": new Uint8Array(),
    "link.ts": [strToU8("/etc/passwd"), { os: 3, attrs: 0o120777 * 2 ** 16 }],
    "folder/": new Uint8Array(),
  });
  expect(await unpacked(patched(bytes, 47, 0x81, 1))).toEqual({
    ...{ "/Müller/a.ts": "text", "/src/b.ts": "text", "/Zoë.ts": "text" },
    ...{ "/empty.ts": "", "/link.ts": "link" },
  });
  expect(await unpacked(zip({}))).toEqual({});
});

it("reads a streamed archive, whose sizes follow the data", async () => {
  const chunks: Uint8Array[] = [];
  const archive = new Zip((_error, chunk) => chunks.push(chunk));
  const file = Object.assign(new ZipDeflate("a.ts"), { mtime: "2020-01-01" });
  archive.add(file);
  file.push(TEXT, true);
  archive.end();
  expect(await unpacked(Buffer.concat(chunks))).toEqual({ "/a.ts": "text" });
});

it("reads zip64", async () => {
  // From Python's zipfile, with ZIP64_LIMIT = 0.
  expect(
    await unpacked(
      Buffer.from(
        "UEsDBC0AAAAIAAAAIQA9Qzqz//////////8EABQAYS50cwEAEAAOAAAAAAAAAAkAAAAAAAAAK0mtKFEogREAUEsDBC0AAAAIAAAAIQB88lKL//////////8GABQAYi9jLnRzAQAQAAQAAAAAAAAABgAAAAAAAADLzS9KBQBQSwECLQMtAAAACAAAACEAPUM6s///////////BAAUAAAAAAAAAAAAgAEAAAAAYS50cwEAEAAOAAAAAAAAAAkAAAAAAAAAUEsBAi0DLQAAAAgAAAAhAHzyUov//////////wYAHAAAAAAAAAAAAIAB/////2IvYy50cwEAGAAEAAAAAAAAAAYAAAAAAAAAPwAAAAAAAABQSwYGLAAAAAAAAAAtAC0AAAAAAAAAAAACAAAAAAAAAAIAAAAAAAAAlgAAAAAAAAB9AAAAAAAAAFBLBgcAAAAAEwEAAAAAAAABAAAAUEsFBgAAAAACAAIAlgAAAH0AAAAAAA==",
        "base64",
      ),
    ),
  ).toEqual({ "/a.ts": "text", "/b/c.ts": "more" });
});

const many = (): Buffer => zip(Object.fromEntries(Array.from({ length: 11 }, (_, n) => [`${n}`, TEXT])));
const zeros = (bytes: number): Buffer => zip({ "a.ts": new Uint8Array(bytes) });
const countedAsOne = (bytes: Buffer): Buffer =>
  bytes.fill(Buffer.of(1, 0), bytes.length - 14, bytes.length - 10);

it.each([
  ["limit of 10 files", many()],
  ["limit of 10 files", zip({ [`${"a/".repeat(10)}a.ts`]: TEXT })],
  ["is damaged", countedAsOne(many())],
  ["unpacks to more than the limit of 5 MB", zeros(5_000_001)],
  ["declares a false size for a.ts", patched(zeros(3_000_000), 24, 10)],
  ["a.ts does not match its declared size", patched(zeros(3_000_000), 24, 100_000)],
  ["a.ts does not match its declared size or checksum", patched(zip({ "a.ts": TEXT }), 16, 1)],
  ["deeper than the limit of 32", zip({ [`${"a/".repeat(33)}a.ts`]: TEXT })],
  ["outside its folder", zip({ "a/../../b.ts": TEXT })],
  ["outside its folder", zip({ "..\\b.ts": TEXT })],
  ["outside its folder", zip({ "/tmp/b.ts": TEXT })],
  ["outside its folder", zip({ "C:\\b.ts": TEXT })],
  ["password", patched(zip({ "a.ts": TEXT }), 8, 1, 2)],
  ["other than Deflate", patched(zip({ "a.ts": TEXT }), 10, 14, 2)],
  ["is damaged", zip({ "a.ts": TEXT }).subarray(0, -10)],
  ["is damaged", patched(zip({ "a.ts": TEXT }), 28, 60_000, 2)],
  ["is damaged or is not a zip archive", Buffer.from("plain text")],
])("refuses with %j", async (words, bytes) => {
  await expect(unpacked(bytes)).rejects.toThrow(words);
});

it("refuses a large file by its size", async () => {
  await expect(unpacked(zip({}), 5_000_001)).rejects.toThrow("a.zip is larger than the limit of 5 MB");
});
