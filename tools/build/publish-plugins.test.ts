// The build of a course in public/, and of the template of published sites.
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { root } from "../project.mjs";
import { isStills, writePublicChapters } from "./publish-plugins.mjs";

const NOTES = "A paragraph. <!-- secret -->\n\n::: notes\nSay hello. %% secret %%\n:::\n";

test.each([
  [false, "A paragraph."],
  [true, "A paragraph.\n\n::: notes\nSay hello.\n:::"],
])("listed or not, a chapter loses its comments (with notes: %s)", (withNotes, expected) => {
  const top = mkdtempSync(join(tmpdir(), "mabeam-public-"));
  onTestFinished(() => rmSync(top, { recursive: true }));
  const [source, dist] = [join(top, "public"), join(top, "dist")];
  mkdirSync(join(source, "week"), { recursive: true });
  const files = { "course.txt": "a.md # secret\n# secret.md", "a.md": NOTES, "week/unlisted.qmd": NOTES };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(source, name), text);
  cpSync(source, dist, { recursive: true });
  writePublicChapters(source, dist, withNotes);
  const built = Object.keys(files).map((name) => readFileSync(join(dist, name), "utf8").trim());
  expect(built).toEqual(["a.md", expected, expected]);
});

test("the template of a site recognises the built-in chapters' still figures", () => {
  const files = globSync("src/course/**/stills/*.json").map((file) => join(root, file));
  expect(files).not.toEqual([]);
  expect(files.filter(isStills)).toEqual(files);
});

test("an unclosed comment stops the build, which leaves no copy with comments", () => {
  const top = mkdtempSync(join(tmpdir(), "mabeam-public-"));
  onTestFinished(() => rmSync(top, { recursive: true }));
  const [source, dist] = [join(top, "public"), join(top, "dist")];
  mkdirSync(source);
  for (const name of ["a.md", "b.md"]) writeFileSync(join(source, name), "A.\n\n<!-- secret\n\n## B");
  cpSync(source, dist, { recursive: true });
  expect(() => writePublicChapters(source, dist, false)).toThrow(/a\.md:3: this comment is not closed/);
  expect(readdirSync(dist)).toEqual([]);
});
