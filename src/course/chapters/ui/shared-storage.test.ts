// @vitest-environment happy-dom
// The course's records when several folders of a host, or several tabs, share one local storage.
import { readFileSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";

/** A new tab. */
async function open(path: string) {
  history.replaceState(null, "", path);
  vi.resetModules();
  const app = {
    ...(await import("./chapter-progress.ts")),
    ...(await import("./chapter-library.ts")),
    ...(await import("./course-chapters.ts")),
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
  window.dispatchEvent(new StorageEvent("storage", { key: "mabeam.chapters" }));
  const { chapters } = second.chaptersStore.getState();
  expect(second.placeInCourse(notes("Paging"), "Paging", chapters).id).toBe("week1-2");
});
