// @vitest-environment happy-dom
// The course that a site's list and the user's files make, and a chapter in a link.
import { readFileSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";
import { CHAPTERS } from "#catalog/chapters.ts";
import { uiStore } from "#dashboard/state/hooks.ts";
import { figuresOf } from "../model/contents.ts";
import { readOwnChapter } from "../model/own-course.ts";
import { takeChapterFiles, takeCodeOfChapters } from "./chapter-files.tsx";
import { loadCourse, setAddedChapter } from "./chapter-library.ts";
import { packChapter, placeToShare, unpackChapter } from "./chapter-link.ts";
import { chaptersStore } from "./course-chapters.ts";

const text = readFileSync("src/course/chapters/testkit/11-limits.md", "utf8");
const SITE = {
  "./course.txt": "# Week 1\r\n1. Raft\r\n- own\\my limits.md # new\r\n\r\ntime",
  "./own/my%20limits.md": text,
};
const BUILT_IN = CHAPTERS.map(({ number, id }) => `${number} ${id}`);
const course = () => chaptersStore.getState().chapters.map(({ number, id }) => `${number} ${id}`);

async function visit(files, status = 404) {
  const fetch = vi.fn(
    async (path) => new Response(files[path] ?? "", { status: path in files ? 200 : status }),
  );
  vi.stubGlobal("fetch", fetch);
  await loadCourse();
  return fetch.mock.calls.map(([path]) => path);
}

afterEach(() => {
  localStorage.clear();
  vi.unstubAllGlobals();
});

test("a list chooses, orders and numbers the chapters, outlasts an outage, and ends when it is removed", async () => {
  for (const [files, status] of [[SITE], [{}, 503]]) {
    await visit(files, status);
    expect(course()).toEqual(["1 raft", "2 my-limits", "3 time"]);
  }
  await visit({});
  expect(course()).toEqual(BUILT_IN);
});

test.each([
  ["the shipped list", readFileSync("public/course.txt", "utf8")],
  ["a host that answers with its page", "<!doctype html>\n<html>"],
])("%s gives the built-in course, and stores nothing", async (_what, list) => {
  await visit({ "./course.txt": list });
  expect([course(), chaptersStore.getState().mistakes, localStorage.length]).toEqual([BUILT_IN, [], 0]);
});

test("a wrong line is named and left out, and nothing outside the site's folder is fetched", async () => {
  const list = "raft\n../a.md\n/a.md\nC:\\a.md\n06-raft.md\ngone.md";
  const fetched = await visit({ "./course.txt": list, "./06-raft.md": text });
  expect(fetched).toEqual(["./course.txt", "./06-raft.md", "./gone.md"]);
  expect(course()).toEqual(["1 raft"]);
  expect(chaptersStore.getState().mistakes.map((mistake) => mistake.split(": ")[0])).toEqual(
    [2, 3, 4, 5, 6].map((line) => `course.txt:${line}`),
  );
});

test("an added chapter stands in for the one with its id until it is removed, and only its link carries a file", async () => {
  await visit(SITE);
  const source = { file: "06-raft (1).md", text };
  const first = () => chaptersStore.getState().chapters[0];
  setAddedChapter("raft", source);
  expect([first().source, await first().text(), course().length]).toEqual([source, text, 3]);
  expect(unpackChapter(placeToShare({ chapter: "raft" }).file)).toEqual(source);
  expect(placeToShare({ chapter: "my-limits" })).toEqual({ chapter: "my-limits" });
  setAddedChapter("raft", undefined);
  expect([first().source, await first().text()]).toEqual([undefined, expect.stringContaining("RequestVote")]);
});

test("a link that was cut off gives no shorter chapter", () => {
  const packed = packChapter({ file: "a.md", text });
  for (const end of [0, 100, -4]) expect(unpackChapter(packed.slice(0, end))).toBeUndefined();
});

test.each(["my-topic.md", "11_My Topic.MD", "11-my-topic (2).md", "my-topic.md.txt"])(
  "%s has the id my-topic",
  (file) => {
    expect(readOwnChapter({ file, text }).value.id).toBe("my-topic");
  },
);

test("a dropped chapter replaces only its own earlier version", async () => {
  await visit({});
  const files = [
    ["01-lecture.md", "# A\na"],
    ["02-lecture.md", "# B\nb"],
    ["02-lecture (1).md", "# B\nnew"],
    ["01-lecture.md", "# C\nc"],
    ["选举.md", "d"],
    ["日志.md", "e"],
  ];
  for (const [name, content] of files) await takeChapterFiles([new File([content], name)]);
  await visit({});
  const added = chaptersStore.getState().chapters.filter(({ isAdded }) => isAdded);
  expect(added.map(({ source }) => source.text)).toEqual(["# A\na", "# B\nnew", "# C\nc", "d", "e"]);
  expect(added.slice(0, 3).map(({ id }) => id)).toEqual(["lecture", "02-lecture", "01-lecture"]);
  expect(unpackChapter(placeToShare({ chapter: "02-lecture" }).file).id).toBe("02-lecture");
});

test("untitled notes of one name are versions of each other only if they share a line of text", async () => {
  await visit({});
  const texts = ["Queues", "Clocks", "Clocks\n\nThey drift."].map(
    (body) => `---\ntags: a\n---\n## Aims\n${body}`,
  );
  for (const content of texts) await takeChapterFiles([new File([content], "notes.md")]);
  const added = chaptersStore.getState().chapters.filter(({ isAdded }) => isAdded);
  expect(added.map(({ id, source }) => [id, source.text])).toEqual([
    ["notes", texts[0]],
    ["notes-2", texts[2]],
  ]);
});

test("listed files may share a name", async () => {
  await visit({ "./course.txt": "a/index.md\nb/index.md", "./a/index.md": text, "./b/index.md": text });
  expect(course()).toEqual(["1 index", "2 b-index"]);
});

test("a link carries no comment, and leads to the same section", () => {
  setAddedChapter("a", { file: "a.md", text: "<!--\n## 旧\n-->\n## 新" });
  const { file, section } = placeToShare({ chapter: "a", section: "section-2" });
  expect([unpackChapter(file).text.trim(), section]).toEqual(["## 新", "section-1"]);
});

const FIGURE = "# Jobs\n\n```figure a\ntitle: A\ncode: lib/jobs.ex\nuntil: 2 s\n```\n";
const sourceOf = (id) => chaptersStore.getState().chapters.find((chapter) => chapter.id === id).source;
const codeOf = (source) => figuresOf(readOwnChapter(source).value)[0].code.text;

test("a hosted chapter gets the code beside it, also during an outage", async () => {
  const files = { "./course.txt": "week/jobs.md", "./week/jobs.md": FIGURE, "./week/lib/jobs.ex": "hosted" };
  for (const [site, status] of [[files], [{}, 503]]) {
    await visit(site, status);
    expect(codeOf(sourceOf("jobs"))).toBe("hosted");
  }
});

test("a chapter and its code can be opened together or one by one, and share a link", async () => {
  await visit({});
  const chapter = (more = "") => new File([FIGURE + more], "jobs.md");
  const code = (content, name = "jobs.ex") => new File([content], name);
  expect(await takeCodeOfChapters([chapter(), code("first")])).toBe(true);
  await takeChapterFiles([chapter("An edit.")]);
  expect([sourceOf("jobs").text.includes("An edit."), codeOf(sourceOf("jobs"))]).toEqual([true, "first"]);
  expect(await takeCodeOfChapters([code("second")])).toBe(true);
  expect(codeOf(unpackChapter(packChapter(sourceOf("jobs"))))).toBe("second");
  // A project with its README belongs in the Playground.
  expect(await takeCodeOfChapters([new File(["Read me."], "README.md"), code("third")])).toBe(false);
  expect(await takeCodeOfChapters([code("other", "other.ex")])).toBe(false);
});

test("code files of one name are never taken for each other, and each path is asked for", async () => {
  await visit({});
  const naming = (path, id = "a") => FIGURE.replace("lib/jobs.ex", path).replace("figure a", `figure ${id}`);
  const both = new File([naming("before/shop.ex") + naming("after/shop.ex", "b").slice(7)], "shop.md");
  const codes = () => figuresOf(readOwnChapter(sourceOf("shop")).value).map(({ code }) => code.text);
  await takeChapterFiles([both, new File(["old"], "shop.ex"), new File(["new"], "shop.ex")]);
  await takeCodeOfChapters([new File(["either"], "shop.ex")]);
  expect(codes()).toEqual(["", ""]);
  const click = vi.spyOn(HTMLInputElement.prototype, "click").mockImplementation(function () {
    Object.defineProperty(this, "files", { value: [new File(["new"], "shop.ex")] });
    this.dispatchEvent(new Event("change"));
  });
  const actions = uiStore.getState().notices.map(({ action }) => action);
  actions.find((action) => action?.label === "Choose after/shop.ex").press();
  await vi.waitFor(() => expect(codes()).toEqual(["", "new"]));
  click.mockRestore();
});

test("a link does not carry the code of a hidden file", async () => {
  await visit({});
  const chapter = new File([FIGURE.replace("lib/", ".private/")], "jobs.md");
  await takeCodeOfChapters([chapter, new File(["mine"], "jobs.ex")]);
  expect([codeOf(sourceOf("jobs")), codeOf(unpackChapter(packChapter(sourceOf("jobs"))))]).toEqual([
    "mine",
    "",
  ]);
});
