// What is stored is never overwritten unread, whatever is wrong with it or with the storage.
import { expect, test, vi } from "vitest";
import { fakeStorage, forgetStorageState, unreadableTexts } from "#testing/testkit/local-storage.ts";
import { followStorage } from "../saved/storage-notices.ts";
import { createUiStore } from "../ui-store.ts";
import {
  deleteUnreadable,
  fieldsOf,
  isText,
  refreshUnreadable,
  storedRecord,
  unreadableStore,
  validItems,
} from "./stored-record.ts";
import { unsavedStore } from "./stored-text.ts";

const KEY = "mabeam.course";
const record = storedRecord(KEY, (json) => ({ names: validItems<string>(fieldsOf(json)["names"], isText) }));

function deleteAll(): void {
  for (const one of unreadableStore.getState()) deleteUnreadable(one);
}

test.each([
  ["cut off", '{"names":["a', undefined],
  ["empty", "", undefined],
  ["null", "null", []],
  ["a list", "[]", []],
  ["of the wrong shape", '{"names":{"0":"a"}}', []],
  ["partly damaged", '{"names":["a",7,"b"]}', ["a", "b"]],
  ["from a later version", '{"version":2,"names":["a"]}', ["a"]],
])("a record that is %s is listed, and copied before the next write", (_name, text, names) => {
  const { texts } = fakeStorage({ [KEY]: text });
  expect(record.read()?.names).toEqual(names);
  expect([{ ...texts }, unreadableTexts()]).toEqual([{ [KEY]: text }, [text]]);
  record.write({ names: ["new"] });
  record.write({ names: ["newer"] });
  expect({ ...texts }).toEqual({ [KEY]: '{"names":["newer"]}', [`mabeam.unreadable.1.${KEY}`]: text });
  expect(unreadableTexts()).toEqual([text]);
  forgetStorageState();
  refreshUnreadable();
  expect(unreadableTexts()).toEqual([text]);
  deleteAll();
  expect([{ ...texts }, unreadableTexts()]).toEqual([{ [KEY]: '{"names":["newer"]}' }, []]);
});

test("a record that only lacks a field is whole", () => {
  fakeStorage({ [KEY]: "{}" });
  expect([record.read(), unreadableTexts()]).toEqual([{ names: [] }, []]);
});

test("each damage is kept, also one that came after the last read, and also on removal", () => {
  const { texts } = fakeStorage({ [KEY]: "first" });
  record.write({ names: [] });
  texts[KEY] = "second";
  record.remove();
  expect([texts[KEY], unreadableTexts()]).toEqual([undefined, ["first", "second"]]);
});

test("deleting a partly damaged record keeps its readable part, and leaves another tab's newer text", () => {
  const { texts } = fakeStorage({ [KEY]: '{"names":["a",7]}' });
  record.read();
  deleteAll();
  expect([texts[KEY], unreadableTexts()]).toEqual(['{"names":["a"]}', []]);
  texts[KEY] = "{";
  record.read();
  texts[KEY] = '{"names":["other tab"]}';
  deleteAll();
  expect([texts[KEY], unreadableTexts()]).toEqual(['{"names":["other tab"]}', []]);
});

test("without room for the copy nothing is overwritten, and the user is told until it is resolved", async () => {
  const damaged = `{"names":["${"long".repeat(10)}`;
  const storage = fakeStorage({ [KEY]: damaged });
  storage.quota = damaged.length;
  const uiStore = createUiStore();
  const notices = async (): Promise<string[]> => {
    await Promise.resolve();
    return uiStore.getState().notices.map(({ text }) => text);
  };
  const stop = followStorage(uiStore);
  try {
    record.write({ names: ["new"] });
    expect([storage.texts[KEY], record.read(), unreadableTexts()]).toEqual([
      damaged,
      { names: ["new"] },
      [damaged],
    ]);
    expect(await notices()).toEqual([
      expect.stringContaining("could not be read"),
      expect.stringContaining("is full"),
    ]);
    deleteAll();
    expect([storage.texts[KEY], await notices()]).toEqual(['{"names":["new"]}', []]);
  } finally {
    stop();
  }
});

test("where every access throws, a record lasts in memory and is listed as unsaved", () => {
  fakeStorage();
  const refuse = (): never => {
    throw new DOMException("", "SecurityError");
  };
  vi.stubGlobal("localStorage", new Proxy({}, { get: refuse, ownKeys: refuse }));
  expect(record.read()).toBeUndefined();
  record.write({ names: ["a"] });
  refreshUnreadable();
  expect([record.read(), Object.keys(unsavedStore.getState())]).toEqual([{ names: ["a"] }, [KEY]]);
  record.remove();
  expect(record.read()).toBeUndefined();
});

test("what earlier releases set aside is still listed", () => {
  const { texts } = fakeStorage({
    "mabeam.labs.unreadable.draft.a.elixir": "{",
    "mabeam.teach.unreadable": 'mabeam.teach "["',
  });
  refreshUnreadable();
  expect(unreadableTexts()).toEqual(["{", 'mabeam.teach "["']);
  texts["mabeam.teach.unreadable"] = "";
  refreshUnreadable();
  expect(unreadableTexts()).toEqual(["{"]);
});

/** Loads the page again, and returns how many notices it shows once `open` has run. */
async function countNoticesOfLoad(open = (): unknown => undefined): Promise<number> {
  forgetStorageState();
  const uiStore = createUiStore();
  const stop = followStorage(uiStore);
  open();
  await Promise.resolve();
  await Promise.resolve();
  stop();
  return uiStore.getState().notices.length;
}

test("a copy that an older version has made of a whole record is kept, but neither announced nor listed", async () => {
  const copy = { "mabeam.unreadable.1.mabeam.later": '{"names":["a"]}' };
  const { texts } = fakeStorage(copy);
  expect(await countNoticesOfLoad()).toBe(0);
  expect(await countNoticesOfLoad(() => storedRecord("mabeam.later", (json) => json).read())).toBe(0);
  expect(unreadableTexts()).toEqual([]);
  expect({ ...texts }).toMatchObject(copy);
});

test.each([
  ["is no JSON", "mabeam.unreadable.1.mabeam.unopened", "{", undefined],
  ["its module cannot read", `mabeam.unreadable.1.${KEY}`, '{"names":[7]}', undefined],
  [
    "a module that loads later cannot read",
    "mabeam.unreadable.1.mabeam.lazy",
    "7",
    () => storedRecord("mabeam.lazy", () => undefined).read(),
  ],
  ["an earlier release has kept", "mabeam.teach.unreadable", "[]", undefined],
])("a copy that %s is announced once, and stays listed", async (_what, key, text, open) => {
  fakeStorage({ [key]: text });
  expect([await countNoticesOfLoad(open), await countNoticesOfLoad(open)]).toEqual([1, 0]);
  expect(unreadableTexts()).toEqual([text]);
});
