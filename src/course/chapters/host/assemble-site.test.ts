// What a published site has, and above all what it lacks.
import { expect, test } from "vitest";
import { decodeBytes, ok } from "#beam/base/index.ts";
import { CHAPTERS } from "#catalog/chapters.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";
import { listFigureMistakes } from "../ui/figure-options.ts";
import { assembleSite } from "./assemble-site.ts";
import { collectCourse } from "./collect-course.ts";

const TEMPLATE = {
  page: '<html data-start="{{start}}" data-trusted="{{trusted}}"><title>{{title}}</title>{{summary}}',
  worker: 'const version = "development";\nconst files = ["./"];',
  files: ["assets/app.js", "licenses/libraries.txt"],
  filesForCode: ["assets/optional.sandbox.js"],
};
const CODE = "defmodule Jobs do\n  def platform_feature, do: []\nend";
const FIGURE = "```figure a\ntitle: A\ncode: jobs.ex\nuntil: 2 s\n```\n";
const TALK = `---
title: Jobs
salary: secret
---
A paragraph. <!-- secret ![](secret.png) --> ![A queue](<assets/a queue.png>) [More](more.md) [Slides](slides.txt)

::: notes
Say hello. %% secret %%
:::

${FIGURE}`;
const FOLDER = {
  "talk.md": TALK,
  "jobs.ex": CODE,
  "assets/a queue.png": "image",
  "slides.txt": "text",
  "more.md": "More.\n\n%% secret %%",
  "secret.png": "secret",
};
const encode = (text) => new TextEncoder().encode(text);

function collect(list, folder, withNotes = false, options = {}) {
  const open = async (path) => (path in folder ? ok(encode(folder[path])) : undefined);
  return collectCourse({
    list: { file: "course.txt", text: list },
    builtIn: CHAPTERS,
    open,
    withNotes,
    review: listFigureMistakes,
    ...options,
  });
}

async function publish(list, folder, withNotes = false) {
  const course = await collect(list, folder, withNotes);
  expect(course.mistakes).toEqual([]);
  const site = await assembleSite(course, async (path) =>
    encode(path.endsWith(".json") ? JSON.stringify(TEMPLATE) : path),
  );
  return Object.fromEntries([...site].map(([path, bytes]) => [path, decodeBytes(bytes)]));
}

test("a site has the paragraphs and their files, never a comment, and speaker notes only on request", async () => {
  const site = await publish("talk.md # secret", FOLDER);
  expect(Object.keys(site).filter((path) => path.startsWith("course/"))).toEqual(
    ["course.txt", "talk.md.txt", "assets/a queue.png", "more.md.txt", "slides.txt"].map(
      (path) => `course/${path}`,
    ),
  );
  expect(site["course/talk.md.txt"]).toContain("A paragraph.");
  expect(JSON.stringify(site)).not.toMatch(/secret|hello/);
  const withNotes = await publish("talk.md", FOLDER, true);
  expect(withNotes["course/talk.md.txt"]).toContain("::: notes\nSay hello.\n:::");
  expect(JSON.stringify(withNotes)).not.toContain("secret");
});

test.each([
  "::: notes\nsecret\n\n## B",
  "::: notes\nsecret\n\n## B\n\n::: notes\nsecret\n:::",
  "::: notes secret\n\n## B\n\n::: notes\nsecret\n:::",
  '<aside class="notes">\n\n## B\n\n<aside class="notes">secret</aside>',
  "<!-- secret\n\n## B",
  "<!-- secret\n\n## B\n\n<!-- secret -->",
  "B <!-- secret\n\nsecret",
  "%%\nsecret\n\n## B",
])("%j is not closed, and so not published, in a chapter or in a linked file", async (rest) => {
  const text = `---\ntitle: T\n---\n[More](more.md)\n\n${rest}`;
  for (const withNotes of [false, true])
    expect((await collect("talk.md", { "talk.md": text, "more.md": text }, withNotes)).mistakes).toEqual(
      ["talk", "more"].map((name) => expect.stringMatching(`^${name}.md:6: this .* is not closed`)),
    );
});

test("it trusts exactly the published chapter and its code", async () => {
  const site = await publish("talk.md", FOLDER);
  const hashes = [site["course/talk.md.txt"], CODE].map(
    (text) => attachmentOf("", text).reference.split("@")[1],
  );
  expect(site["index.html"]).toContain(`data-start="#/course/talk" data-trusted="${hashes.join(" ")}"`);
});

test("it has the sandbox for the code in a figure's link, and trusts that code", async () => {
  const { reference } = attachmentOf("jobs.ex", CODE);
  const link = `#/run/platform?set=code:${encodeURIComponent(reference)}&file=${Buffer.from(CODE).toString("base64url")}`;
  const site = await publish("a.md", { "a.md": FIGURE.replace("code: jobs.ex", `link: ${link}`) });
  expect(site["index.html"]).toContain(` ${reference.split("@")[1]}"`);
  expect("assets/optional.sandbox.js" in site).toBe(true);
});

test("the service worker caches what the page shows, under a version that follows the contents", async () => {
  const site = await publish("talk.md", FOLDER);
  expect(JSON.parse(/const files = ([^;]*)/.exec(site["sw.js"])[1])).toEqual([
    ...["./", "assets/app.js", "assets/optional.sandbox.js"],
    ...["course/course.txt", "course/talk.md.txt", "course/assets/a%20queue.png"],
  ]);
  expect(
    await publish("talk.md", { ...FOLDER, "talk.md": TALK.replace("<!-- secret", "<!-- other") }),
  ).toEqual(site);
  expect((await publish("talk.md", { ...FOLDER, "assets/a queue.png": "newer" }))["sw.js"]).not.toBe(
    site["sw.js"],
  );
});

test.each([
  ["Only text.", false],
  ["```figure a\ntitle: A\nscenario: raft-basics\nuntil: 2 s\n```", false],
  ["```figure a\ntitle: A\nscenario: example-shop\nuntil: 2 s\n```", true],
  ["```figure a\ntitle: A\nscenario: epidemic.ex\nuntil: 2 s\n```", true],
  ["```elixir run\nIO.puts(1)\n```\n```output\n1\n```", true],
  ["## Lab\n```lab supervised-counter\n```", true],
])("the sandbox is there only if it is needed: %j", async (text, isNeeded) => {
  expect("assets/optional.sandbox.js" in (await publish("a.md", { "a.md": text }))).toBe(isNeeded);
});

test("a title stays text", async () => {
  const text = '---\ntitle: </title><script>$& {{summary}}\nsummary: a "b" & c\n---\nText.';
  expect((await publish("a.md", { "a.md": text }))["index.html"]).toContain(
    "<title>&lt;/title&gt;&lt;script&gt;$&amp; {{summary}}</title>a &quot;b&quot; &amp; c",
  );
});

test("a list keeps its order, its built-in chapters and odd names, and opens on the course", async () => {
  const site = await publish('raft\n"1. C#?.md"\nweek/b.md', {
    "1. C#?.md": "A.",
    "week/b.md": "![](../a.png)",
    "a.png": "",
  });
  expect(site["course/course.txt"]).toBe('raft\n"1. C#?.md"\nweek/b.md\n');
  expect([site["course/1. C#?.md.txt"], site["course/a.png"]]).toEqual(["A.", ""]);
  expect(site["index.html"]).toContain('data-start="#/course"');
});

test.each([
  ["![](gone.png)", "a.md:1: “gone.png” is not beside the chapter"],
  ["![](/Users/jo/plot.png)", "a.md:1: this image is not loaded"],
  ["![](C:\\jo\\plot.png)", "a.md:1: this image is not loaded"],
  ["![](%2e%2e/up.png)", "is outside the course's folder"],
  ["![](.private/a.png)", "a hidden or git-ignored file is published only by"],
  ["[A](.env)", "a.md:1: .env: a hidden or git-ignored file"],
  [FIGURE.replace("jobs.ex", ".private/jobs.ex"), "a.md:3: .private/jobs.ex: a hidden or git-ignored file"],
  ["[A](deck.html)", "a.md:1: deck.html: such a file can hide notes"],
  ["[A](deck.PPTX)", "such a file can hide notes"],
  ["[A](work.ipynb)", "such a file can hide notes"],
  [
    FIGURE.replace(
      "code: jobs.ex",
      `link: #/run/platform?set=data:patients.csv@${"a".repeat(32)};target:result`,
    ),
    "a.md:3: this figure needs the file “patients.csv”",
  ],
  [
    FIGURE.replace("code: jobs.ex", "scenario: platform\nset: data = patients.csv"),
    "needs the file “patients.csv”",
  ],
  [FIGURE.replace("jobs.ex", "gone.ex"), "a.md:3: “gone.ex” is not beside the chapter"],
  [FIGURE.replace("code: jobs.ex", "scenario: rafd"), "a.md:3: there is no scenario “rafd”"],
  [FIGURE.replace("until:", "plan: at 1 s: explode n1\nuntil:"), "a.md:4: "],
  [FIGURE.replace("until: 2 s", ""), "a.md:1: “until:” is missing"],
])("%j is a mistake", async (text, message) => {
  const { mistakes } = await collect("a.md", {
    "a.md": text,
    "jobs.ex": CODE,
    "../up.png": "",
    ".private/a.png": "",
    ".private/jobs.ex": CODE,
    ".env": "",
    "deck.html": "",
    "deck.PPTX": "",
    "work.ipynb": "",
  });
  expect(mistakes).toEqual([expect.stringContaining(message)]);
});

test("a link that leaves the folder is only a warning, and its file stays behind", async () => {
  const { mistakes, warnings, files } = await collect("a.md", {
    "a.md": "[A](../a.pdf) [B](gone.html)",
    "../a.pdf": "",
  });
  expect([mistakes, warnings.length, [...files.keys()]]).toEqual([[], 2, ["course.txt", "a.md"]]);
});

test("an empty list is a mistake, and not the built-in course", async () => {
  expect((await collect("# raft", {})).mistakes).toEqual(["course.txt:1: the list names no chapter"]);
});

test.each(["talk.md", "jobs.ex", "assets/a queue.png", "slides.txt", "more.md"])(
  "%s is published only on request if Git ignores it",
  async (ignored) => {
    const isPrivate = (path) => path === ignored;
    const { mistakes } = await collect("talk.md", FOLDER, false, { isPrivate });
    expect(mistakes[0]).toContain("--include-private");
    expect((await collect("talk.md", FOLDER, false, { isPrivate, includesPrivate: true })).mistakes).toEqual(
      [],
    );
  },
);

test("names that Jekyll drops are escaped, and stay distinct", async () => {
  const names = ["_a.png", "-_a.png", "b~/c.png", "b~-/c.png"];
  const folder = Object.fromEntries(names.map((name) => [name, name]));
  const site = await publish("a.md", { ...folder, "a.md": names.map((name) => `![](${name})`).join(" ") });
  expect(["-_a.png", "--_a.png", "b~-/c.png", "b~--/c.png"].map((path) => site[`course/${path}`])).toEqual(
    names,
  );
});

test("no Markdown file of a site is a template for Jekyll, and each keeps a name of its own", async () => {
  const folder = { "a.md": "[B](b.md) [C](b.md.txt)", "b.md": "`{%{}, 1}`", "b.md.txt": "C" };
  const site = await publish("a.md", folder);
  expect(Object.keys(site).filter((path) => path.endsWith(".md"))).toEqual([]);
  expect([site["course/b.md.txt"], site["course/b.md.txt.txt"]]).toEqual(["`{%{}, 1}`", "C"]);
});

test("an SVG file loses its comments", async () => {
  const site = await publish("a.md", { "a.md": "![](a.SVG)", "a.SVG": "<svg><!-- secret --><g/></svg>" });
  expect(site["course/a.SVG"]).toBe("<svg><g/></svg>");
});

test("a figure that runs Python is a mistake, because a site has none", async () => {
  const code = "def objective(trial): return 1";
  const { reference } = attachmentOf("search.py", code);
  const link = `#/run/python-objective?set=code:${encodeURIComponent(reference)}&file=${Buffer.from(code).toString("base64url")}`;
  const { mistakes } = await collect("a.md", { "a.md": FIGURE.replace("code: jobs.ex", `link: ${link}`) });
  expect(mistakes).toEqual([expect.stringMatching(/^a.md:3: this figure runs Python/)]);
});

test("a missing image does not hide a missing table", async () => {
  const text = `![](/plot.png)\n\n${FIGURE.replace("code: jobs.ex", "scenario: platform\nset: data = a.csv")}`;
  expect((await collect("a.md", { "a.md": text })).mistakes).toHaveLength(2);
});
