// @vitest-environment happy-dom
// The progress record: what released versions stored opens whole, and a file moves it without losing anything.
import { readFileSync } from "node:fs";
import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { createElement } from "react";
import { afterEach, beforeEach, expect, test } from "vitest";
import { uiStore } from "#dashboard/state/hooks.ts";
import {
  keep,
  keepResult,
  keptStore,
  namesOf,
  readStorage,
  recordOf,
} from "#dashboard/state/saved/lab-storage.ts";
import { SpareDrafts } from "../../labs/ui/solution-editor.tsx";
import { lessonStore, salvageLessons } from "../../migrations/ui/lesson-record.ts";
import { NOT_BEGUN, standingIn } from "../model/progress.ts";
import { changeChapter, courseStore, keepChapters, mark } from "./chapter-progress.ts";
import { loadProgress } from "./progress-actions.tsx";
import { writeRecord } from "./progress-record.ts";

const released = (commit: string): Record<string, string> =>
  JSON.parse(readFileSync(`fixtures/released/${commit}/local-storage.json`, "utf8"));
const STORED = { ...released("c27d7183"), ...released("0e92253") };
const LESSONS = {
  guesses: { "two-halves": { writers: "n1" } },
  taken: { "let-it-crash": { right: 0, of: 3 } },
};

/** Another computer, with this in its storage. */
function moveTo(storage: Record<string, string> = {}): void {
  keepChapters({});
  lessonStore.setState(salvageLessons(JSON.parse(storage["mabeam.lessons"] ?? "{}")));
  localStorage.clear();
  for (const [key, text] of Object.entries(storage)) localStorage.setItem(key, text);
  readStorage();
}

async function load(content: BlobPart): Promise<string> {
  uiStore.setState({ notices: [] });
  await loadProgress(new File([content], "p.json"));
  return uiStore
    .getState()
    .notices.map(({ text }) => text)
    .join(" ");
}

const textsOf = (kind: "draft" | "spare" | "file" | "offered") =>
  namesOf(keptStore.getState(), kind).map((name) => recordOf(keptStore.getState(), kind, name)?.text);

beforeEach(() => moveTo());
afterEach(cleanup);

test("what released versions stored arrives whole on another computer, where an added lab waits for approval", async () => {
  moveTo(STORED);
  mark("raft", "read", "elections");
  const [file, lab] = [writeRecord(), textsOf("file")];
  moveTo();
  await load(file);
  for (const [key, text] of Object.entries(STORED))
    if (/^mabeam\.labs\.(?!file)/.test(key))
      expect(JSON.parse(localStorage.getItem(key) ?? ""), key).toEqual(JSON.parse(text));
  expect(JSON.parse(localStorage.getItem("mabeam.lessons") ?? "")).toEqual(LESSONS);
  expect(localStorage.getItem("mabeam.course")).toContain("elections");
  expect(lab).toHaveLength(1);
  expect([textsOf("file"), textsOf("offered")]).toEqual([[], lab]);
});

test("work on both computers is all kept, and loading twice adds nothing", async () => {
  const work = (who: string, best: number, hints: number) => {
    keep("draft", "raft-store.elixir", { text: `${who}'s code` });
    keep("progress", "raft-store", { language: "elixir", hints, best });
    changeChapter("raft", () => ({
      read: [who],
      answers: { [who]: "1", both: who === "A" ? "2" : null },
      code: { x: who },
    }));
    lessonStore.setState({ taken: { both: { right: hints, of: 3 } } });
  };
  work("A", 100, 1);
  const file = writeRecord();
  moveTo();
  work("B", 40, 2);
  expect(await load(file)).toContain("other code for raft-store");
  expect([textsOf("draft"), textsOf("spare")]).toEqual([["B's code"], ["A's code"]]);
  expect(recordOf(keptStore.getState(), "progress", "raft-store")).toMatchObject({ best: 100, hints: 2 });
  expect(lessonStore.getState().taken).toEqual({ both: { right: 2, of: 3 } });
  expect(courseStore.getState().chapters["raft"]).toEqual({
    ...{ read: ["B", "A"], answers: { A: "1", B: "1", both: "2" }, solved: [] },
    code: { x: "B\n\n# From the progress file:\n# A" },
  });
  const merged = writeRecord();
  await load(file);
  await load(merged);
  expect(JSON.parse(writeRecord())).toEqual(JSON.parse(merged));
});

test.each([undefined, 10])("a loaded score stays with its draft (own score: %s)", async (ownScore) => {
  const work = (code: string, score: number | undefined) => {
    keep("draft", "a.elixir", { text: code });
    if (score !== undefined)
      keepResult("a", "elixir", { code, lab: "h", result: { lab: "a", seed: 1, score, stages: [] } });
  };
  const shownScore = () => recordOf(keptStore.getState(), "checked", "a.elixir")?.result.score;
  const spares = (text: string) => createElement(SpareDrafts, { id: "a", language: "elixir", text });
  work("A's code", 100);
  const file = writeRecord();
  moveTo();
  work("B's code", ownScore);
  await load(file);
  readStorage();
  const { container, rerender } = render(spares("B's code"));
  expect(shownScore()).toBe(ownScore);
  expect(container.textContent).toContain("That draft scored 100 of 100.");
  fireEvent.click(screen.getByText("Switch drafts"));
  rerender(spares("A's code"));
  expect([textsOf("draft"), shownScore()]).toEqual([["A's code"], 100]);
  expect(container.textContent).not.toContain("scored 100");
  fireEvent.click(screen.getByText("Switch drafts"));
  expect([textsOf("draft"), shownScore()]).toEqual([["B's code"], ownScore]);
  const merged = writeRecord();
  await load(file);
  await load(merged);
  expect(JSON.parse(writeRecord())).toEqual(JSON.parse(merged));
});

test.each([
  ["as it was saved", (text: string) => text],
  ["with a byte order mark and CRLF", (text: string) => `\uFEFF${text.replaceAll("\n", "\r\n")}`],
])("a released file of lesson progress loads %s", async (_how, save) => {
  const progress = JSON.parse(STORED["mabeam.lessons"] ?? "");
  expect(await load(save(JSON.stringify(progress, null, 2)))).toBe(
    "The progress in the file was added to yours.",
  );
  expect(lessonStore.getState()).toEqual(LESSONS);
});

test.each([
  ['{"taken": {"a": {"right": 1, "of": 2}', "not a whole JSON file"],
  ["defmodule Counter do", "not a progress file"],
  ["null", "no progress"],
  ['{"scenario": "platform"}', "no progress"],
  ['{"format": "mabeam-progress", "version": 2}', "newer version"],
  [
    '{"taken": {"a": {"right": 1, "of": 2}}, "chapters": {"raft": {"read": 1}}}',
    "damaged at “chapters.raft.read”",
  ],
  [" ".repeat(10_000_001), "larger than 10 MB"],
])("a bad file changes nothing, and says why (%#)", async (text, cause) => {
  const before = writeRecord();
  expect(await load(text)).toMatch(new RegExp(`^p.json was not loaded: .*${cause}`));
  expect(writeRecord()).toBe(before);
});

test("a damaged lab record is named, and the others are loaded", async () => {
  const labs = {
    "draft.a.elixir": { version: 1, text: "kept" },
    "draft.b.elixir": { version: 1 },
    constructor: {},
  };
  expect(await load(JSON.stringify({ taken: {}, labs: { ...labs, "other.x": null } }))).toContain(
    "Left out as damaged",
  );
  expect(textsOf("draft")).toEqual(["kept"]);
});

test("a chapter is done when it is read, predicted, and one lab or exercise is passed", () => {
  const none = { title: "", predictions: [], exercises: [], labs: [] };
  const sections = [
    { ...none, id: "idea", predictions: ["p"] },
    { ...none, id: "lab", labs: ["one"] },
    { ...none, id: "more", exercises: ["x"] },
  ];
  const studied = { ...NOT_BEGUN, read: ["idea", "lab", "more"], answers: { p: null } };
  const standing = (change: object, hasPassed: boolean) =>
    standingIn({ sections }, { ...studied, ...change }, () => hasPassed);
  expect(standing({}, false)).toMatchObject({ doneSections: ["idea"], isDone: false });
  expect(standing({}, true)).toMatchObject({ doneSections: ["idea", "lab"], isDone: true });
  expect(standing({ solved: ["x"] }, false).isDone).toBe(true);
  expect(standing({ answers: {} }, true).isDone).toBe(false);
  expect(standing({ read: ["idea", "lab"] }, true).isDone).toBe(false);
});

test("a damaged lesson score is reported, and the others are loaded", async () => {
  const taken = { a: { right: 1, of: 2 }, b: { right: "n/a", of: 2 } };
  expect(await load(JSON.stringify({ taken }))).toContain("1 of the file’s lesson scores");
  expect(lessonStore.getState().taken).toEqual({ a: taken.a });
});

test("a downloaded record of chapter progress loads like a progress file", async () => {
  const chapters = { raft: { ...NOT_BEGUN, read: ["elections"] } };
  await load(JSON.stringify({ chapters }));
  expect(courseStore.getState()).toEqual({ chapters });
});
