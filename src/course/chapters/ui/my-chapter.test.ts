// @vitest-environment happy-dom
// Chapters that are written in the browser, and the talks of earlier releases that become such chapters.
import { readFileSync } from "node:fs";
import { renderHook } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { migratePageId } from "#analysis/retired-pages.ts";
import { uiStore } from "#dashboard/state/hooks.ts";
import { CATALOG_IDS, resolveLink } from "#dashboard/state/session-address.ts";
import { retryUnsaved, unsavedStore } from "#dashboard/state/storage/stored-text.ts";
import { writeAddress } from "#dashboard/state/url-state.ts";
import { codeIn } from "#worker/user-code.ts";
import { benchStore } from "../../class/ui/teach/bench-store.ts";
import { migrateLinkedTalk, migrateStoredTalk } from "../../migrations/ui/migrate-talks.ts";
import { needsSandbox } from "../host/needs-sandbox.ts";
import { figuresOf } from "../model/contents.ts";
import { chapterIdOf, readOwnChapter } from "../model/own-course.ts";
import { verifyChapter } from "../testkit/verify.ts";
import { discardDraft, draftsStore, saveDraft } from "./chapter-drafts.ts";
import { addChapter } from "./chapter-files.tsx";
import { setAddedChapter, swapAddedChapters } from "./chapter-library.ts";
import { packChapter, unpackChapter } from "./chapter-link.ts";
import { useStudiedChapters } from "./course-chapters.ts";
import { figureOptions, listFigureMistakes } from "./figure-options.ts";
import { addToMyChapter, chooseTarget } from "./my-chapter.ts";
import { listStoredChapters } from "./stored-chapters.ts";

const LINK = "#/run/gc-pause-leader?v=8&seed=42&lens=consensus&t=5.0003&until=5.1";
const released = (path) => JSON.parse(readFileSync(`fixtures/released/${path}`, "utf8"));
const stored = () => listStoredChapters().map(({ source }) => source);
const chapterOf = (source) => readOwnChapter(source).value;
const figuresIn = (source) => figuresOf(chapterOf(source));
const titles = () => stored().map((source) => figuresIn(source).map(({ title }) => title));
const slides = () =>
  stored()
    .flatMap(figuresIn)
    .map(({ title, link }) => ({ caption: title, hash: link }));
const notices = () =>
  uiStore
    .getState()
    .notices.map(({ text }) => text)
    .join("\n");
const talkOf = (release) => JSON.parse(released(`${release}/local-storage.json`)["mabeam.teach"]).talk;
const linkOf = (release) => released(`${release}/links.json`).find(({ link }) => link.includes("deck=")).link;
const placeOf = (link) => resolveLink(link, CATALOG_IDS).address.course;

afterEach(() => {
  vi.unstubAllGlobals();
  retryUnsaved();
  benchStore.setState({ talk: [] });
  localStorage.clear();
  uiStore.setState({ notices: [] });
});

test("figures go to the chosen chapter, and chapters can be reordered", () => {
  addToMyChapter("a", LINK);
  addToMyChapter("b", LINK);
  chooseTarget("");
  addToMyChapter("c", LINK);
  swapAddedChapters(...stored().map(chapterIdOf));
  expect(titles()).toEqual([["c"], ["a", "b"]]);
  expect(figuresIn(stored()[0])).toMatchObject([{ fromUs: 5_000_300, untilUs: 5_100_000 }]);
});

test("a figure that would vanish in a comment, or not fit, is refused", () => {
  for (const text of ["# A\n\nText.\n\n<!-- open", `# A\n\n${"word ".repeat(39_990)}`]) {
    setAddedChapter("a", { file: "a.md", text });
    chooseTarget("a");
    addToMyChapter("b", LINK);
    expect(stored().map((source) => source.text === text)).toEqual([true]);
  }
  expect(notices()).toMatch(/not closed.*\n.*at most 200000 characters/);
});

test("saving keeps what another tab has added, changed or removed meanwhile", () => {
  addToMyChapter("a", LINK);
  const [base] = stored();
  const id = chapterIdOf(base);
  const save = (title) => saveDraft(id, { base, text: base.text.replace("title: a", `title: ${title}`) });
  addToMyChapter("b", LINK);
  save("first");
  expect(titles()).toEqual([["first", "b"]]);
  save("second");
  expect(titles()).toEqual([["first", "b"], ["second"]]);
  setAddedChapter(id, undefined);
  save("third");
  expect(save("\nwrong: key").error).toContain("there is no key “wrong”");
  expect(titles()).toEqual([["second"], ["third"]]);
});

test("a discarded draft can be brought back, and no Undo outlives a later change", () => {
  const base = { file: "a.md", text: "# A" };
  addChapter(base);
  for (const text of ["# First", "# Second"]) discardDraft("a", { base, text });
  uiStore.getState().notices[0].action.press();
  expect([draftsStore.getState().get("a").text, notices()]).toEqual(["# Second", ""]);
  const replaced = { ...base, text: "# B" };
  addChapter(replaced);
  expect(notices()).toContain("has replaced");
  saveDraft("a", { base: replaced, text: "# C" });
  expect(notices()).toBe("");
  chooseTarget("a");
  for (const title of ["x", "y"]) addToMyChapter(title, LINK);
  expect(notices()).toBe("Added figure 2 to “C”.");
});

test.each(["0e92253", "44ec04b5f"])(
  "the stored talk of %s becomes one chapter, which its link opens too",
  async (release) => {
    const talk = talkOf(release);
    benchStore.setState({ talk });
    migrateStoredTalk();
    expect([slides(), JSON.parse(localStorage.getItem("mabeam.teach")).talk]).toEqual([talk, []]);
    expect(notices()).toContain("earlier version");
    expect(await listFigureMistakes(chapterOf(stored()[0]))).toEqual([]);
    const [source] = stored();
    const edited = { ...source, text: `${source.text}\nAn edit.` };
    setAddedChapter(chapterIdOf(source), edited);
    const place = migrateLinkedTalk({ ...placeOf(linkOf(release)).talk, slide: 2 });
    expect([place, stored()]).toEqual([{ chapter: chapterIdOf(source), section: "slide.3" }, [edited]]);
  },
);

test("a talk and an edited chapter of the user's are no part of the course to study, unless someone else's link brings them", () => {
  benchStore.setState({ talk: talkOf("44ec04b5f") });
  migrateStoredTalk();
  chooseTarget("");
  addToMyChapter("a", LINK);
  const [talk, base] = stored();
  saveDraft(chapterIdOf(base), { base, text: base.text.replace("title: a", "title: b") });
  addChapter({ ...unpackChapter(packChapter(talk)), id: "received" });
  const studied = renderHook(useStudiedChapters).result.current;
  expect([stored().length, studied.filter(({ isAdded }) => isAdded).map(({ id }) => id)]).toEqual([
    3,
    ["received"],
  ]);
});

test("the figures of a talk's link have the runs, pages and code of its slides", async () => {
  const { link, slides: expected } = released("44ec04b5f/links.json").find((one) => one.slides);
  const { address } = resolveLink(link, CATALOG_IDS);
  migrateLinkedTalk(placeOf(writeAddress(address)).talk);
  const shown = await Promise.all(
    figuresIn(stored()[0]).map(async (block) => {
      const { scenario, seed, startUs, page, parameters } = (await figureOptions(block)).value;
      return { caption: block.title, scenario, seed, nowUs: startUs, lens: page, code: codeIn(parameters) };
    }),
  );
  expect(shown).toEqual(expected.map((slide) => ({ ...slide, lens: migratePageId(slide.lens) })));
  expect(needsSandbox(chapterOf(stored()[0]))).toBe(true);
});

test("a link that was cut off keeps its whole slides, and one of a newer version adds nothing", () => {
  expect(migrateLinkedTalk({ deck: "99.1", slide: 1 })).toBeUndefined();
  migrateLinkedTalk(placeOf(linkOf("0e92253").slice(0, -30)).talk);
  expect(titles()).toEqual([["Before the cut: all is well"]]);
  expect(notices()).toMatch(/cannot be read.*1 of 2 slides/s);
});

test("a long talk becomes several chapters, and stays stored while a slide does not fit or the storage is full", () => {
  const slide = (length) => ({ caption: "A", hash: `${LINK}&file=${"A".repeat(length)}` });
  const talk = [slide(90_000), slide(90_001), slide(90_002)];
  const storage = localStorage;
  const setItem = () => {
    throw new Error("full");
  };
  benchStore.setState({ talk });
  vi.stubGlobal("localStorage", { getItem: (key) => storage.getItem(key), setItem });
  migrateStoredTalk();
  expect([Object.keys(unsavedStore.getState()), benchStore.getState().talk.length]).toEqual([
    [expect.stringMatching(/^mabeam\.chapter\./), expect.stringMatching(/^mabeam\.chapter\./)],
    3,
  ]);
  vi.unstubAllGlobals();
  retryUnsaved();
  migrateStoredTalk();
  expect([stored().length, slides(), benchStore.getState().talk]).toEqual([2, talk, []]);
  benchStore.setState({ talk: [slide(200_000)] });
  migrateStoredTalk();
  expect([slides().at(-1).hash, benchStore.getState().talk.length]).toEqual([LINK, 1]);
});

test("the check runs a link's figure, and refuses a claim about a whole page", async () => {
  const check = (link) => {
    const text = `\`\`\`figure a\ntitle: A\nuntil: 0.2 s\nlink: ${link}\n\`\`\`\n\nIt [says so](claim:a "outcome: unheard of").`;
    return verifyChapter(chapterOf({ file: "a.md", text }));
  };
  const run = "#/run/gc-pause-leader?v=8&t=0.1";
  const whole = [expect.stringMatching(/^a.md:7: this link is shown as a whole page/)];
  expect(await check(`${run}&lens=raft`)).toEqual([expect.stringMatching(/^a.md:7: .*unheard of/)]);
  expect(await check(`${run}&lens=events`)).toEqual(whole);
  expect(
    await check(
      writeAddress({
        ...resolveLink(run, CATALOG_IDS).address,
        inputs: [{ atUs: 0, action: { kind: "console", target: "n1", text: "1" } }],
      }),
    ),
  ).toEqual(whole);
  expect(await check("#/run/nothing")).toEqual([
    expect.stringMatching(/^a.md:4: There is no scenario “nothing”/),
  ]);
  expect(await check("#/labs")).toEqual(["a.md:4: this link does not lead to a run"]);
});
