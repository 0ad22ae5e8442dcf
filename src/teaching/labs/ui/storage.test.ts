import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import {
  changeProgress,
  discardUnreadable,
  keep,
  keepDraft,
  keepResult,
  keptStore,
  progressOf,
  readStorage,
  recordOf,
} from "./storage.ts";

const DRAFT = "mabeam.labs.draft.a.elixir";
let stored: Record<string, string>;
let isFull: boolean;

function reload(): void {
  keptStore.setState({ records: {}, unsaved: [], unreadable: {} });
  readStorage();
}

const draft = (): string | undefined => recordOf(keptStore.getState(), "draft", "a.elixir")?.text;

beforeEach(() => {
  isFull = false;
  stored = Object.create({
    getItem: (key: string) => stored[key] ?? null,
    removeItem: (key: string) => delete stored[key],
    setItem(key: string, text: string) {
      if (isFull) throw new Error("QuotaExceededError");
      stored[key] = text;
    },
  });
  vi.stubGlobal("localStorage", stored);
  reload();
});

afterEach(() => void vi.unstubAllGlobals());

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
    isFull = true;
    keep("draft", "a.elixir", { text: "new" });
    readStorage();
    expect([draft(), keptStore.getState().unsaved]).toEqual(["new", ["draft.a.elixir"]]);
    isFull = false;
    keep("draft", "a.elixir", { text: "newer" });
    expect(keptStore.getState().unsaved).toEqual([]);
  });

  it.each(['{"version":1,"te', '{"version":2,"text":"x"}', '{"version":1,"text":7}', "null"])(
    "sets %s aside instead of overwriting it",
    (text) => {
      stored[DRAFT] = text;
      reload();
      expect(draft()).toBeUndefined();
      keep("draft", "a.elixir", { text: "new" });
      reload();
      expect([draft(), Object.values(keptStore.getState().unreadable)]).toEqual(["new", [text]]);
      discardUnreadable();
      expect(Object.keys(stored)).toEqual([DRAFT]);
    },
  );
});
