import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { SUMMARIES } from "../../src/catalog/summaries.ts";
import { readIndex, search, writeIndex } from "../../src/dashboard/shell/search/text-index.ts";
import { resolveLink } from "../../src/dashboard/state/session-address.ts";
import { root } from "../project.mjs";
import { CATALOG_DOCUMENTS, RUN_LINKS } from "./catalog-documents.ts";
import { buildManual, docsPages } from "./site.mjs";

function manualOf(sources: Record<string, string>) {
  const folder = mkdtempSync(join(tmpdir(), "mabeam-site-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, text] of Object.entries({
    "README.md": "# Home",
    "docs/README.md": "# All pages",
    ...sources,
  })) {
    mkdirSync(dirname(join(folder, "repo", path)), { recursive: true });
    writeFileSync(join(folder, "repo", path), text);
  }
  return buildManual(join(folder, "repo"));
}

describe("the project's manual", () => {
  const { files, documents, brokenLinks } = buildManual(root, RUN_LINKS);

  test("has no broken link or anchor", () => expect(brokenLinks).toEqual([]));

  test("lists every page of docs/ in its index, and so in the navigation", () => {
    const isListed = (page: string) =>
      String(files.get(page.replace(/^docs\/(.*)md$/, "$1html"))).includes('aria-current="page"');
    expect(docsPages(root).filter((page) => !isListed(page))).toEqual(["docs/README.md"]);
  });

  test("refers only to its own files and the dashboard, under a sub-path", () => {
    const site = "file:///course/app/";
    const outside = new Set<string>();
    for (const [path, content] of files)
      for (const [, href = ""] of String(content).matchAll(/ (?:href|src)="(?!https?:|data:)([^"#]+)/g)) {
        const url = new URL(href, `${site}manual/${path}`).href;
        if (!files.has(url.replace(`${site}manual/`, ""))) outside.add(url);
      }
    expect([...outside].sort()).toEqual([
      site,
      `${site}icon.svg`,
      ...["geist", "libraries", "pyodide", "typescript"].map((name) => `${site}licenses/${name}.txt`),
      `${site}manual/manual.css`,
      `${site}manual/search.js`,
    ]);
  });

  test("each id in the list of scenarios opens the gallery's run", () => {
    const ids = SUMMARIES.map(({ id }) => id);
    for (const { id, preset } of SUMMARIES) {
      const [, link] = new RegExp(`<td><a href="\\.\\./\\.\\./([^"]+)"><code>${id}<`).exec(
        files.get("reference/scenarios.html"),
      );
      const { address, problems } = resolveLink(link, ids);
      expect([address.scenario, address.parameters, problems]).toEqual([id, preset, []]);
    }
  });

  test("the search finds what one would expect, with the words marked", async () => {
    const index = await readIndex(writeIndex([...CATALOG_DOCUMENTS, ...documents]));
    const first = (query: string, count = 1) =>
      search(index, query)
        .slice(0, count)
        .map(({ address }) => address);
    for (const query of ["grading", "Grade", "graded"]) expect(first(query)).toEqual(["manual/grading.html"]);
    expect(first("probation", 2), "a term").toEqual([
      "#/course/tuning/probation-and-rollback",
      "manual/reference/glossary.html#probation",
    ]);
    for (const [query, anchor] of Object.entries({
      invariant: "invariant",
      "declared lost": "declared-lost",
    }))
      expect(first(query, 2)).toContain(`manual/reference/glossary.html#${anchor}`);
    expect(first("invariant", 8).join(), "notes for contributors").not.toContain("README");
    expect(first("save progress"), "a phrase").toEqual(["manual/teaching.html#progress"]);
    expect(first("hand in"), "a phrase with a stop word").toEqual(["manual/labs.html#hand-in-a-lab"]);
    expect(first("fencing", 8)).toEqual(
      expect.arrayContaining([
        RUN_LINKS.get("shared-press"),
        "#/course/time/locks-that-expire",
        "#/labs/fencing-lock",
      ]),
    );
    expect(first("flapping"), "a variant").toEqual([RUN_LINKS.get("flapping-link")]);
    expect(first("flaky tests", 4), "a section").toContainEqual(
      expect.stringMatching(/^#\/course\/finding-bugs\/./),
    );
    expect(first("kuberne", 3), "a word that is being typed").toContain(RUN_LINKS.get("kubernetes"));
    expect(first("kubernates", 3), "a misspelt word").toContain(RUN_LINKS.get("kubernetes"));
    for (const query of ["", " ", "the", "zzyzx", "(*"]) expect(first(query)).toEqual([]);
    const { excerpt } = search(index, "grader-error").find(({ address }) =>
      address.startsWith("manual/grading"),
    );
    expect(excerpt.filter(({ isMatch }) => isMatch).map(({ text }) => text)).toEqual(
      expect.arrayContaining(["grader", "error"]),
    );
  });
});

test("reports missing files and anchors, also in files outside docs/", () => {
  const { brokenLinks } = manualOf({
    "docs/a.md": "# A\n## `run --json`\n[1](#run---json) [2](#no) [3](b.md) [4](../src/README.md#why)",
    "src/README.md": "# Why?\n[5](../docs/a.md#gone)",
  });
  expect(brokenLinks).toEqual(["docs/a.md: #no", "docs/a.md: b.md", "src/README.md: ../docs/a.md#gone"]);
});

test("links an address of the dashboard, but not a pattern for one", () => {
  const { files } = manualOf({ "docs/sub/a.md": "# A\n`#/run/x?t=1&seed=2` `#/run/ID`" });
  expect(files.get("sub/a.html")).toContain('<a href="../../#/run/x?t=1&amp;seed=2"><code>');
  expect(files.get("sub/a.html")).toContain("</a> <code>#/run/ID</code>");
});

test("shows linked folders, code and placeholders as text", () => {
  const { files } = manualOf({ "docs/a.md": "# A\nSee <id> in [it](../.config/)", ".config/x.ts": "a<b>()" });
  expect(files.get("a.html")).toContain('See &#60;id&#62; in <a href="config.html">');
  expect(files.get("config.html")).toContain('href="config/x.ts.html"');
  expect(files.get("config/x.ts.html")).toContain("a&#60;b&#62;()");
});

test("publishes neither a lab's solution nor a file outside the repository", () => {
  const { files, brokenLinks } = manualOf({
    "docs/a.md": "[1](../lab/solutions/reference.ts) [2](../../notes.md)",
    "lab/solutions/reference.ts": "",
    "../notes.md": "",
  });
  expect([...files.keys()]).toEqual(["index.html", "README.html", "a.html"]);
  expect(brokenLinks).toHaveLength(2);
});

test("each heading is a document for the search, with its plain text", () => {
  const { documents } = manualOf({
    "docs/a.md": "# A & B\nTop\n## `run --json`\nUse <id> with **care**.\n```\na<b\n```",
  });
  expect(documents.slice(1)).toMatchObject([
    { address: "manual/a.html", title: "A & B", text: "Top" },
    {
      address: "manual/a.html#run---json",
      parent: "A & B",
      title: "run --json",
      text: "Use <id> with care. a<b",
    },
  ]);
});
