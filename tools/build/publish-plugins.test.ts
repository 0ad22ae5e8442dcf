// The build of a course in public/, and of the template of published sites.
import { execFileSync } from "node:child_process";
import { globSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { root } from "../project.mjs";
import { isStills, writePublicFolder } from "./publish-plugins.mjs";

const NOTES = "A paragraph. <!-- secret -->\n\n::: notes\nSay hello. %% secret %%\n:::\n";

const readFolder = (folder) =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name))
      .map((file) => [relative(folder, file).replaceAll("\\", "/"), readFileSync(file, "utf8").trim()]),
  );

function createFolders(files) {
  const top = mkdtempSync(join(tmpdir(), "mabeam-public-"));
  onTestFinished(() => rmSync(top, { recursive: true }));
  const [source, dist] = [join(top, "public"), join(top, "dist")];
  mkdirSync(dist);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(source, name)), { recursive: true });
    writeFileSync(join(source, name), text);
  }
  return { source, dist };
}

test.each([
  [false, "A paragraph."],
  [true, "A paragraph.\n\n::: notes\nSay hello.\n:::"],
])("only what the course names is built, without comments (with notes: %s)", async (withNotes, expected) => {
  const { source, dist } = createFolders({
    "course.txt": "raft\na.md # secret\nweek/b.md\n# secret.md",
    "a.md": NOTES,
    "week/b.md": "![](b.svg)",
    "week/b.svg": "<svg><!-- secret --></svg>",
    ...Object.fromEntries(
      ["secret.md", ".env", ".git/config", "exam.pdf", "a.md~"].map((name) => [name, "secret"]),
    ),
  });
  await writePublicFolder(source, dist, { withNotes, includesPrivate: false });
  expect(readFolder(dist)).toEqual({
    "course.txt": "raft\na.md\nweek/b.md",
    "a.md": expected,
    "week/b.md": "![](b.svg)",
    "week/b.svg": "<svg/>",
  });
});

test("a git-ignored file that a chapter names is built only on request", async () => {
  const files = {
    "course.txt": "a.md",
    "a.md": "[Marks](marks.csv)",
    "marks.csv": "1",
    ".gitignore": "*.csv",
  };
  const { source, dist } = createFolders(files);
  await expect(writePublicFolder(source, dist, {})).rejects.toThrow("npm run build -- --include-private");
  await writePublicFolder(source, dist, { includesPrivate: true });
  expect(readFolder(dist)["marks.csv"]).toBe("1");
});

test("all of the app's own files are built", async () => {
  const { dist } = createFolders({});
  const source = join(root, "public");
  await writePublicFolder(source, dist, {});
  const own = execFileSync("git", ["ls-files"], { cwd: source, encoding: "utf8" }).trim().split("\n");
  expect(Object.keys(readFolder(dist))).toEqual(expect.arrayContaining(own));
});

test("the template of a site recognises the built-in chapters' still figures", () => {
  const files = globSync("src/course/**/stills/*.json").map((file) => join(root, file));
  expect(files).not.toEqual([]);
  expect(files.filter(isStills)).toEqual(files);
});

test("an unclosed comment stops the build, which leaves no copy with comments", async () => {
  const { source, dist } = createFolders({ "course.txt": "a.md", "a.md": "A.\n\n<!-- secret\n\n## B" });
  await expect(writePublicFolder(source, dist, {})).rejects.toThrow(/a\.md:3: this comment is not closed/);
  expect(readdirSync(dist)).toEqual([]);
});
