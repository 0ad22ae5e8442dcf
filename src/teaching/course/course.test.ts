// What the chapters must contain. course.long.test.ts runs their figures and programs.
import { describe, expect, test } from "vitest";
import { CHAPTERS } from "../../catalog/chapters.ts";
import { GLOSSARY } from "../../catalog/glossary.ts";
import { LABS } from "../../catalog/labs.ts";
import { LESSONS } from "../../catalog/lessons.ts";
import { CHOSEN, COURSE, reviewChapter } from "./testkit/chapters.ts";
import { earlyUses } from "./testkit/terms.ts";

describe.each(CHOSEN)("chapter $id", (chapter) => {
  test("is complete, and names only what exists", () => {
    expect(reviewChapter(chapter).join("\n")).toBe("");
  });

  test("explains each term of the glossary before it uses it", () => {
    const uses = earlyUses(COURSE, GLOSSARY).filter((use) => use.chapter === chapter);
    const lines = uses.map(
      ({ line, word }) => `${chapter.file}:${line}: “${word}” has not been explained yet`,
    );
    expect(lines.join("\n")).toBe("");
  });
});

test.skipIf(process.env["CHAPTER"])("every lesson and every lab is in exactly one chapter", () => {
  const idsOf = (all: readonly { id: string }[]) => all.map(({ id }) => id).sort();
  expect(CHAPTERS.flatMap(({ lessons }) => lessons).sort()).toEqual(idsOf(LESSONS));
  expect(CHAPTERS.flatMap(({ labs }) => labs).sort()).toEqual(idsOf(LABS));
});
