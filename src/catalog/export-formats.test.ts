import { expect, it } from "vitest";
import { ALL_FORMATS, OF_FOLDERS } from "./export-formats.ts";
import { loadFolderFormat } from "./load-format.ts";

it("no two formats share an id or a file name", () => {
  expect(new Set(ALL_FORMATS.map(({ id }) => id)).size).toBe(ALL_FORMATS.length);
  expect(new Set(ALL_FORMATS.map(({ ending }) => ending)).size).toBe(ALL_FORMATS.length);
});

it.each(OF_FOLDERS)("$folder has a writer for $id", async ({ id }) => {
  expect(await loadFolderFormat(id)).toMatchObject({ id, write: expect.any(Function) });
});
