import { strToU8, zipSync } from "fflate";
import { expect, test } from "vitest";
import { readProject } from "../../state/project-files.ts";
import { folderOfZip } from "./zipped-folder.ts";

const zipOf = (...paths: string[]) =>
  zipSync(Object.fromEntries(paths.map((path) => [path, strToU8("1")]))).slice();

async function projectOf(bytes: Uint8Array<ArrayBuffer>) {
  const folder = await folderOfZip(new File([bytes], "kv.zip"));
  return folder.ok ? readProject([folder.value]) : folder;
}

test.each(["", "kv/"])("an archive with its files under “%s” is read as its folder", async (top) => {
  const bytes = zipOf(
    `${top}mix.exs`,
    `${top}lib/`,
    `${top}lib/a.ex`,
    `${top}_build/b.ex`,
    "__MACOSX/._mix.exs",
  );
  const files = ["lib/a.ex", "mix.exs"].map((file) => ({ file, text: "1" }));
  expect(await projectOf(bytes)).toEqual({ ok: true, value: { name: "kv", files } });
});

test("a cut archive is refused, and so is one that declares a huge file", async () => {
  const bytes = zipOf("a.ex");
  expect(await projectOf(bytes.slice(0, 40))).toEqual({
    ok: false,
    error: "its directory is missing or wrong",
  });
  new DataView(bytes.buffer).setUint32(Buffer.from(bytes).indexOf("PK\x01\x02") + 24, 2e9, true);
  expect(await projectOf(bytes)).toEqual({ ok: false, error: "it holds more than 50 MB" });
});
