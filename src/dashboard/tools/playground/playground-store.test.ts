// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { attach } from "#worker/attachments/attach.ts";
import { draftStore, saveDraft } from "../editor/drafts.ts";
import { queuedAtStart } from "../editor/run-elixir.ts";
import { FIRST_EXAMPLE } from "./examples.ts";
import {
  deleteFile,
  entriesLeftOut,
  followRun,
  openCode,
  openDraftOf,
  openFile,
  openFirstExample,
  playgroundStore,
  remember,
  rememberEntries,
  startsByItself,
  withdrawEarlier,
} from "./playground-store.ts";

const given = (...texts: string[]) => queuedAtStart(texts);

test("neither an example nor a link replaces the user's code, or its entries", () => {
  openFirstExample();
  saveDraft("chat.exs", "mine");
  remember({ entries: given("my entry") });
  openFirstExample();
  expect(openDraftOf()).toEqual({ fileName: "chat-2.exs", text: FIRST_EXAMPLE.text });
  followRun(attach("chat.iex.exs", "theirs"));
  expect(openDraftOf()).toEqual({ fileName: "chat-3.exs", text: "theirs" });
  openFile("chat.exs");
  expect(openDraftOf()?.text).toBe("mine");
  expect(playgroundStore.getState().lastRun.entries).toEqual(given("my entry"));
});

test("a draft that another tab has written is not replaced either", () => {
  localStorage.setItem("mabeam.code.draft.tab.exs", "of the other tab");
  openCode({ fileName: "tab.exs", text: "new" });
  expect(localStorage.getItem("mabeam.code.draft.tab.exs")).toBe("of the other tab");
});

test("a tab keeps the edits of its own run, and a link shows the code that runs", () => {
  const code = attach("again.iex.exs", "1");
  followRun(code);
  saveDraft("again.exs", "2");
  followRun(code);
  expect(openDraftOf()).toEqual({ fileName: "again.exs", text: "2" });
  expect(draftStore.getState().files).not.toHaveProperty(["again-2.exs"]);
  openFirstExample();
  followRun(code);
  expect(openDraftOf()).toEqual({ fileName: "again-2.exs", text: "1" });
  expect(draftStore.getState().files["again.exs"]).toBe("2");
});

test("only a trusted or already run text starts by itself, and never with foreign entries", () => {
  const code = { fileName: "start.exs", text: "1" };
  openCode(code);
  expect(startsByItself()).toBe(false);
  openCode({ ...code, isTrusted: true });
  expect(startsByItself()).toBe(true);
  openCode({ ...code, entries: ["foreign"] });
  expect(startsByItself()).toBe(false);
  openCode({ ...code, isTrusted: true });
  expect(playgroundStore.getState().lastRun).toMatchObject({ entries: [], earlier: [] });
  saveDraft("start.exs", "2");
  expect(startsByItself()).toBe(false);
});

test("the entries to run again outlast a Run without any, and a repetition that was cut short", () => {
  const run = { code: "", textHash: "", entries: given("a", "b"), earlier: given("old") };
  expect(entriesLeftOut(run, [])).toEqual(given("a", "b"));
  expect(entriesLeftOut(run, given("a"))).toEqual(given("a", "b"));
  expect(entriesLeftOut({ ...run, earlier: given("a", "b", "c") }, [])).toEqual(given("a", "b", "c"));
  expect(entriesLeftOut({ ...run, entries: [] }, [])).toEqual(given("old"));
});

test("the user's entries outlast a link with the same code, and dropping the file twice", () => {
  const code = attach("same.iex.exs", "1");
  followRun(code);
  rememberEntries(given("start"));
  rememberEntries(given("start", "mine"));
  expect(playgroundStore.getState().lastRun.earlier).toEqual([]);
  followRun(code);
  rememberEntries([]);
  expect(playgroundStore.getState().lastRun.earlier).toEqual(given("start", "mine"));
  openCode({ fileName: "same.exs", text: "1" });
  openCode({ fileName: "same.exs", text: "1" });
  expect(playgroundStore.getState().lastRun.earlier).toEqual(given("start", "mine"));
});

test("a new entry ends the offer that it was given under, but not a later link's", () => {
  const offered = () => playgroundStore.getState().lastRun.earlier;
  followRun(attach("offer.iex.exs", "1"));
  rememberEntries(given("first"));
  rememberEntries(given("of a link"));
  const before = offered();
  rememberEntries(given("of another link"));
  withdrawEarlier(before);
  expect(offered()).toEqual(given("of a link"));
  withdrawEarlier(offered());
  rememberEntries(given("of another link", "new"));
  expect(offered()).toEqual([]);
});

test("Delete leaves nothing of a file in the storage, and Undo restores its entries", () => {
  const file = { fileName: "gone.exs", text: "1" };
  const keys = (): string[] => Object.keys(localStorage).filter((key) => key.endsWith(file.fileName));
  openCode({ ...file, entries: ["mine"], isTrusted: true });
  expect(keys()).toHaveLength(2);
  const undo = deleteFile(file);
  expect(keys()).toEqual([]);
  undo();
  expect([openDraftOf(), playgroundStore.getState().lastRun.entries]).toEqual([file, given("mine")]);
});
