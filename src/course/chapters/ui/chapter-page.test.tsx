// @vitest-environment happy-dom
// A chapter's page: when a section counts as read, and how a prediction's verdict is shown.
import { cleanup, fireEvent, render, screen, waitFor } from "@testing-library/react";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { entryOf } from "../model/contents.ts";
import { chapterOf } from "../testkit/chapters.ts";
import { downloadChapter } from "./chapter-files.tsx";
import { ChapterPage } from "./chapter-page.tsx";
import { changeChapter, courseStore, keepChapters } from "./chapter-progress.ts";

vi.mock("./teach-figure.ts", () => ({ useTeachOnFigure: () => undefined }));
vi.mock("./ask-class.tsx", () => ({ AskClass: () => null }));
vi.mock("./chapter-figure.tsx", () => ({ ChapterFigure: () => null, StillFigure: () => null }));

const TEXT = [
  "---\ntitle: Example\nsummary: A test.\nminutes: 10\nmoved: gone to first\n---",
  "## First",
  "```predict who\nquestion: Who wins?\noption: n1\nright: n2\norder: 2, 1\nfigure: a\ncheck: story: n2 won\n```",
  "```figure a\ntitle: A figure\nscenario: rate-limiting\nuntil: 2 s\n```",
  'So [n2 has won](claim:a "story: n2 won").',
].join("\n\n");

const watchers = new Map();
const setInView = (selector, isIntersecting) =>
  watchers.get(document.querySelector(selector))([{ isIntersecting }]);

beforeEach(async () => {
  keepChapters({});
  vi.stubGlobal(
    "IntersectionObserver",
    class {
      constructor(report) {
        this.observe = (element) => watchers.set(element, report);
      }
      disconnect() {}
    },
  );
  const entry = { ...entryOf(chapterOf(TEXT)), text: async () => TEXT };
  render(<ChapterPage entry={entry} place={{ section: "gone" }} onSection={() => undefined} />);
  await screen.findByText("First", {}, { timeout: 20_000 });
});

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

test("a section is read at its end, but only after its heading", () => {
  const read = () => courseStore.getState().chapters["example"]?.read ?? [];
  for (const selector of [".chapter-section-end", "h2"])
    for (const isInView of [true, false]) setInView(selector, isInView);
  expect(read()).toEqual([]);
  setInView(".chapter-section-end", true);
  expect(read()).toEqual(["first"]);
});

test.each([
  ["comes into view", 300, true],
  ["leaves a reader who has scrolled on", -900, false],
])("the verdict %s, and tells the wrong row from the right one", (_what, top, scrolls) => {
  const scroll = vi.spyOn(Element.prototype, "scrollIntoView");
  vi.spyOn(Element.prototype, "getBoundingClientRect").mockReturnValue({ top });
  fireEvent.click(screen.getByRole("radio", { name: "n1" }));
  fireEvent.click(screen.getByText("Run it and see"));
  fireEvent.click(screen.getByText("Show the result now"));
  expect(scroll.mock.contexts.includes(document.querySelector(".question-verdict"))).toBe(scrolls);
  const rows = (mark) =>
    [...document.querySelectorAll(`tr[data-${mark}=true] th`)].map((th) => th.textContent);
  expect([rows("wrong"), rows("right")]).toEqual([["n1"], ["n2"]]);
});

test("a link to a section that has moved leads to its successor", () =>
  waitFor(() => expect(document.activeElement).toBe(screen.getByText("First"))));

test("options are shown in their order, and stored by their place in the file", () => {
  const [first] = screen.getAllByRole("radio");
  expect(first.parentElement.textContent).toBe("n2");
  fireEvent.click(first);
  fireEvent.click(screen.getByText("Run it and see"));
  expect(courseStore.getState().chapters["example"].answers).toEqual({ who: "1" });
});

test("skipping a question keeps the guess from another tab", () => {
  changeChapter("example", () => ({ answers: { who: "1" } }));
  fireEvent.click(screen.getByText(/^Skip/));
  expect(courseStore.getState().chapters["example"].answers).toEqual({ who: "1" });
});

test("printing without answers leaves out the reader's guess, the verdict and the text about it", () => {
  const shown = () =>
    [
      screen.queryByRole("radio", { checked: true }),
      screen.queryByRole("table"),
      screen.queryByText(/n2 has won/),
    ].map(Boolean);
  fireEvent.click(screen.getByRole("radio", { name: "n2" }));
  fireEvent.click(screen.getByText("Run it and see"));
  fireEvent.click(screen.getByText("Show the result now"));
  fireEvent.click(screen.getByLabelText("Print with answers"));
  fireEvent(window, new Event("beforeprint"));
  expect(shown()).toEqual([false, false, false]);
  fireEvent(window, new Event("afterprint"));
  expect(shown()).toEqual([true, true, true]);
});

test("Download adds nothing to a chapter, and leaves out the header keys that are ignored", async () => {
  const save = vi.spyOn(URL, "createObjectURL");
  vi.spyOn(HTMLAnchorElement.prototype, "click").mockImplementation(() => undefined);
  const text = TEXT.replace("---\n", "---\nmabeam_edition: 4\nmabeam_release: 0.6.0\n");
  await downloadChapter({ ...entryOf(chapterOf(text)), source: { file: "example.md", text } });
  expect(await save.mock.calls[0][0].text()).toBe(TEXT.replace("---\n", "---\n\n\n"));
  await downloadChapter({ ...entryOf(chapterOf(TEXT)), text: async () => TEXT });
  expect(await save.mock.calls[1][0].text()).toBe(TEXT);
});
