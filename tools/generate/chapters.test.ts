// A teacher adds a chapter by adding one file.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { renderChapters } from "./chapters.mjs";

const TEXT = "---\ntitle: Größe\nsummary: Mine.\nminutes: 5\n---\n\n## One\n\nText.\n";

function listOf(files: Record<string, string | Buffer>): string {
  const top = mkdtempSync(join(tmpdir(), "chapters-"));
  onTestFinished(() => rmSync(top, { recursive: true }));
  const folder = join(top, "src/course/chapters/content");
  mkdirSync(folder, { recursive: true });
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  return renderChapters(top);
}

test("files are listed by their numbers, with any line ends, and an editor's own files are not", () => {
  const list = listOf({
    "11-windows.md": TEXT,
    "2-wide.md": Buffer.from(`\uFEFF${TEXT.replaceAll("\n", "\r\n")}`),
    "._2-wide.md": "",
    "2-wide.md~": "",
  });
  expect(list.match(/^ {4}(id|title): .*/gm)?.map((line) => line.trim())).toEqual([
    ...['id: "wide",', 'title: "Größe",'],
    ...['id: "windows",', 'title: "Größe",'],
  ]);
});

test("a mistake or a number that is taken stops the build, with file, line and cause", () => {
  expect(() => listOf({ "3-a.md": TEXT.replace("5", "soon") })).toThrow(
    /content\/3-a\.md:4: “minutes” must be/,
  );
  expect(() => listOf({ "3-a.md": TEXT, "03-b.md": TEXT })).toThrow(
    /3-a\.md:1: .*03-b\.md has the same number/,
  );
});
