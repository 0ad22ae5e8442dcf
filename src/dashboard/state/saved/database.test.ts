// @vitest-environment happy-dom
import "fake-indexeddb/auto";
import { expect, test } from "vitest";
import { type Attachment, attachmentOf } from "#worker/attachments/reference.ts";
import { deleteRecords, getRecords, hasFile, putItem } from "./database.ts";
import { itemOf } from "./items.ts";

function save(key: string, files: readonly Attachment[]): Promise<void> {
  const references = files.map(({ reference }) => reference);
  const item = itemOf({ key, kind: "rows", title: key, detail: "", files: references, data: {} }, "tab", 1);
  return putItem({ item, files });
}

test("a file is deleted with the last item that names it, and no sooner", async () => {
  const files = ["first", "shared", "second"].map((name) => attachmentOf(`${name}.csv`, name));
  const stored = () => Promise.all(files.map(({ reference }) => hasFile(reference)));
  await save("first", files.slice(0, 2));
  await save("second", files.slice(1));

  await deleteRecords([{ key: "first", tab: "tab" }]);
  expect(await getRecords()).toMatchObject([{ key: "second" }]);
  expect(await stored()).toEqual([false, true, true]);

  await deleteRecords([{ key: "second", tab: "tab" }]);
  expect(await stored()).toEqual([false, false, false]);
});
