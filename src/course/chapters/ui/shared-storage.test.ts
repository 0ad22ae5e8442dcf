// @vitest-environment happy-dom
// @module-tag slow
// The course's records when several folders of a host, or several tabs, share one local storage.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import { afterEach, expect, test, vi } from "vitest";
import { readOwnChapter } from "../model/own-course.ts";
import { cutSlides } from "./slides/cut-slides.ts";

/** A new tab. */
async function open(path: string) {
  history.replaceState(null, "", path);
  vi.resetModules();
  const app = {
    ...(await import("./chapter-progress.ts")),
    ...(await import("./chapter-library.ts")),
    ...(await import("./course-chapters.ts")),
    ...(await import("./chapter-drafts.ts")),
  };
  app.assembleCourse();
  return {
    ...app,
    read: (id: string) => app.progressIn(app.courseStore.getState(), id).read,
    titles: () => app.chaptersStore.getState().chapters.flatMap(({ source, title }) => (source ? title : [])),
  };
}

const notes = (title: string) => ({ file: "week1.md", text: `# ${title}\n\nText.` });
const siteWith = (title: string) => ({ "week1.md": notes(title).text, "course.txt": "week1.md" });

function serve(files: Record<string, string> | Promise<Record<string, string>>): void {
  vi.stubGlobal("fetch", async (path: string) => new Response((await files)[path.slice(2)]));
}

afterEach(() => {
  localStorage.clear();
  vi.unstubAllGlobals();
});

test("each folder, the root too, starts from the released records and then keeps its own", async () => {
  const stored = JSON.parse(readFileSync("fixtures/released/0d05e623/local-storage.json", "utf8"));
  for (const key of Object.keys(stored)) localStorage.setItem(key, stored[key]);
  const folders = ["/~a/", "/", "/b/"];
  for (const folder of folders) {
    const tab = await open(folder);
    tab.mark("late-shift", "read", folder);
    tab.setAddedChapter("week1", notes(`In ${folder}`));
  }
  (await open("/c/")).setAddedChapter("week1", undefined);
  for (const folder of folders) {
    const tab = await open(`${folder.replace("~", "%7E")}index.html`);
    expect(tab.read("late-shift")).toEqual(["napping", folder]);
    expect(tab.titles()).toEqual(["The late shift", `In ${folder}`]);
  }
});

test("a released copy of a site outlasts visits to other folders, and moves to its own", async () => {
  localStorage.setItem("mabeam.site", JSON.stringify(siteWith("Quorums")));
  for (const [folder, files] of Object.entries({ "/systems/": siteWith("Paging"), "/plain/": {} })) {
    serve(files);
    await (await open(folder)).loadCourse();
  }
  expect((await open("/plain/")).titles()).toEqual([]);
  const networks = await open("/networks/");
  expect(networks.titles()).toEqual(["Quorums"]);
  serve(siteWith("Quorums"));
  await networks.loadCourse();
  expect([networks.titles(), (await open("/new/")).titles()]).toEqual([["Quorums"], []]);
});

test("a cached course opens before the site answers, and then takes the answer over", async () => {
  serve(siteWith("Old"));
  await (await open("/")).loadCourse();
  let answer = (): void => {};
  serve(
    new Promise((resolve) => {
      answer = () => resolve(siteWith("New"));
    }),
  );
  const tab = await open("/");
  await tab.loadCourse();
  expect(tab.titles()).toEqual(["Old"]);
  answer();
  await new Promise((resolve) => tab.chaptersStore.subscribe(resolve));
  expect(tab.titles()).toEqual(["New"]);
});

test("a tab that has not heard of another's progress does not overwrite it", async () => {
  const [first, second] = [await open("/a/"), await open("/a/")];
  first.changeChapter("raft", () => ({ code: { vote: "mine" } }));
  second.mark("raft", "read", "elections");
  const { chapters } = (await open("/a/")).courseStore.getState();
  expect(chapters["raft"]).toMatchObject({ code: { vote: "mine" }, read: ["elections"] });
});

test("a chapter does not take the id of one that another tab has added", async () => {
  const [first, second] = [await open("/"), await open("/")];
  first.setAddedChapter("week1", notes("Quorums"));
  window.dispatchEvent(new StorageEvent("storage", { key: "mabeam.chapter./week1" }));
  const { chapters } = second.chaptersStore.getState();
  expect(second.placeInCourse(notes("Paging"), "Paging", chapters).id).toBe("week1-2");
});

/** Refuses every write that needs more room, until the returned function is called. */
function fillStorage(): () => void {
  const storage = localStorage;
  const setItem = (key, text) => {
    if (text.length > (storage.getItem(key)?.length ?? 0)) throw new Error("full");
    storage.setItem(key, text);
  };
  const get = (_, name) => (name === "setItem" ? setItem : storage[name].bind(storage));
  vi.stubGlobal("localStorage", new Proxy(storage, { get }));
  return () => vi.unstubAllGlobals();
}

test("a chapter that waited for room erases neither another chapter nor another version of itself", async () => {
  const [first, second] = [await open("/"), await open("/")];
  const free = fillStorage();
  first.setAddedChapter("week1", notes("Waited"));
  free();
  second.setAddedChapter("week1", notes("Same name"));
  second.setAddedChapter("week2", { ...notes("Other"), file: "week2.md" });
  first.setAddedChapter("week1", notes("Waited longer"));
  expect((await open("/")).titles().toSorted()).toEqual(["Other", "Same name", "Waited longer"]);
});

test("removing a chapter that was never stored keeps another tab's chapter of that name", async () => {
  const [first, second] = [await open("/"), await open("/")];
  const free = fillStorage();
  first.setAddedChapter("week1", notes("Waited"));
  free();
  second.setAddedChapter("week1", notes("Same name"));
  first.setAddedChapter("week1", undefined);
  expect((await open("/")).titles()).toEqual(["Same name"]);
});

test("two tabs' drafts of one chapter are both found after a crash", async () => {
  const base = notes("Quorums");
  for (const text of ["# One", "# Two"]) (await open("/a/")).setDraft("week1", { base, text });
  expect((await open("/")).otherDraftsStore.getState()).toEqual([]);
  const tab = await open("/a/");
  for (const stored of tab.otherDraftsStore.getState()) {
    tab.takeOverDraft(stored);
    tab.saveDraft("week1", tab.draftsStore.getState().get("week1"));
  }
  const next = await open("/a/");
  expect([next.titles().toSorted(), next.otherDraftsStore.getState()]).toEqual([["One", "Two"], []]);
});

const RELEASED_LISTS = readdirSync("fixtures/released")
  .map((release) => `fixtures/released/${release}/local-storage.json`)
  .filter((file) => existsSync(file))
  .map((file) => [file, JSON.parse(readFileSync(file, "utf8"))["mabeam.chapters"]])
  .filter(([, list]) => list !== undefined);

test.each(RELEASED_LISTS)(
  "the chapters of %s open on a full storage, and move when there is room",
  async (_, list) => {
    const items = JSON.parse(list);
    const folder = items[0].folder ?? "/";
    const expected = items.map(({ folder: _folder, ...source }) => source);
    const sources = async () =>
      (await open(folder)).chaptersStore.getState().chapters.flatMap(({ source }) => source ?? []);
    localStorage.setItem("mabeam.chapters", list);
    const free = fillStorage();
    expect(await sources()).toMatchObject(expected);
    free();
    expect(localStorage.getItem("mabeam.chapters")).toBe(list);
    await sources();
    expect(localStorage.getItem("mabeam.chapters")).toBeNull();
    expect(await sources()).toMatchObject(expected);
  },
);

test("the earlier list keeps what is not this course's, and an older tab's version joins the newer one", async () => {
  const others = [{ ...notes("Elsewhere"), folder: "/b/" }, { file: 7 }];
  (await open("/a/")).setAddedChapter("week1", notes("New"));
  localStorage.setItem("mabeam.chapters", JSON.stringify([{ ...notes("Old"), folder: "/a/" }, ...others]));
  expect((await open("/a/")).titles()).toEqual(["New", "Old"]);
  expect(JSON.parse(localStorage.getItem("mabeam.chapters"))).toEqual(others);
});

test("a deck that the earlier list or an earlier link has keeps its slides, until its file is opened again", async () => {
  const deck = { file: "deck.md", text: "# A\n\n---\n\n## B\n\n- c\n\n```\nd\n```" };
  localStorage.setItem("mabeam.chapters", JSON.stringify([deck]));
  await open("/");
  const tab = await open("/");
  const { packChapter, unpackChapter } = await import("./chapter-link.ts");
  const countSlides = (source) => cutSlides(readOwnChapter(source).value).length;
  const stored = tab.findAddedChapter("deck");
  const earlierLink = deflateRawSync(JSON.stringify(deck)).toString("base64url");
  expect(stored.text).toBe(deck.text);
  expect([stored, unpackChapter(earlierLink), unpackChapter(packChapter(stored))].map(countSlides)).toEqual([
    3, 3, 3,
  ]);
  tab.setAddedChapter("deck", deck);
  expect([tab.findAddedChapter("deck"), unpackChapter(packChapter(deck))].map(countSlides)).toEqual([2, 2]);
});
