import { beforeEach, describe, expect, it } from "vitest";
import {
  type FakeStorage,
  fakeStorage,
  forgetStorageState,
  unreadableTexts,
} from "#testing/testkit/local-storage.ts";
import { deleteUnreadable, refreshUnreadable, unreadableStore } from "../storage/stored-record.ts";
import { unsavedStore } from "../storage/stored-text.ts";
import {
  changeProgress,
  hasUnsavedLabWork,
  keep,
  keepDraft,
  keepResult,
  keptStore,
  progressOf,
  readStorage,
  recordOf,
} from "./lab-storage.ts";

const DRAFT = "mabeam.labs.draft.a.elixir";
let storage: FakeStorage;
let stored: Record<string, string>;

function reload(): void {
  forgetStorageState();
  readStorage();
  refreshUnreadable();
}

const isUnsaved = (): boolean => hasUnsavedLabWork(unsavedStore.getState());
const draft = (): string | undefined => recordOf(keptStore.getState(), "draft", "a.elixir")?.text;

beforeEach(() => {
  storage = fakeStorage();
  stored = storage.texts;
  reload();
});

describe("the labs' storage", () => {
  it("keeps drafts, hints and the best score across a reload, in the documented format", () => {
    keep("draft", "a.elixir", { text: "x" });
    changeProgress("a", { hints: 2 });
    for (const score of [60, 20])
      keepResult("a", "elixir", { code: "x", lab: "h", result: { lab: "a", seed: 1, score, stages: [] } });
    reload();
    expect(stored[DRAFT]).toBe('{"version":1,"text":"x"}');
    expect(progressOf(keptStore.getState(), "a")).toEqual({
      version: 1,
      language: "elixir",
      hints: 2,
      best: 60,
    });
    expect(recordOf(keptStore.getState(), "checked", "a.elixir")?.result.score).toBe(20);
  });

  it("reopens a lab in the language of its draft, and a new lab in the language of another", () => {
    keepDraft("a", "elixir", "x");
    changeProgress("b", { language: "typescript" });
    reload();
    expect(["a", "c"].map((id) => progressOf(keptStore.getState(), id).language)).toEqual([
      "elixir",
      "typescript",
    ]);
  });

  it("holds a refused draft in memory and lists it, until it can be saved", () => {
    keep("draft", "a.elixir", { text: "old" });
    storage.quota = 0;
    keep("draft", "a.elixir", { text: "new" });
    readStorage();
    expect([draft(), isUnsaved()]).toEqual(["new", true]);
    storage.quota = 1_000;
    keep("draft", "a.elixir", { text: "newer" });
    expect(isUnsaved()).toBe(false);
  });

  it.each(['{"version":1,"te', '{"version":2,"text":"x"}', '{"version":1,"text":7}', "null"])(
    "sets %s aside instead of overwriting it",
    (text) => {
      stored[DRAFT] = text;
      reload();
      expect(draft()).toBeUndefined();
      keep("draft", "a.elixir", { text: "new" });
      reload();
      expect([draft(), unreadableTexts()]).toEqual(["new", [text]]);
      for (const one of unreadableStore.getState()) deleteUnreadable(one);
      expect(Object.keys(stored)).toEqual([DRAFT]);
    },
  );
});
