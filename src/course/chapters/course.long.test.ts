// @vitest-environment happy-dom
// Each claim of each chapter against its figure's run, each program against its output, and each still figure against its picture.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { describeFacts } from "./checker/verify-chapter.tsx";
import { figuresOf } from "./model/contents.ts";
import { COLUMN_PX, type Still } from "./model/still.ts";
import { CHOSEN } from "./testkit/chapters.ts";
import { drawStill } from "./testkit/draw-still.tsx";
import { verifyChapter } from "./testkit/verify.ts";

const STILLS = "src/course/chapters/content/stills";
/** The goals that one click on the middle of their slider meets, which the tests of the chapters collect. */
const metInMiddle: string[] = [];

test.each(CHOSEN)("chapter $id says what its runs show", { timeout: 480_000 }, async (chapter) => {
  // The figures of one run end in the order of their times, and the file keeps that of the chapter.
  const stills: Record<string, Still | undefined> = Object.fromEntries(
    figuresOf(chapter).map(({ id }) => [id]),
  );
  const mistakes = await verifyChapter(chapter, {
    onFacts: process.env["CHAPTER_FACTS"]
      ? (...facts) => process.stdout.write(describeFacts(...facts))
      : undefined,
    onAttempt: process.env["CHAPTER_FACTS"] ? (text) => process.stdout.write(`${text}\n`) : undefined,
    onEnd: (block, figure) => (stills[block.id] = drawStill(block, figure, COLUMN_PX)),
    onMetInMiddle: ({ id }) => metInMiddle.push(`${chapter.id}/${id}`),
    isBuiltIn: true,
  });
  const [file, drawn] = [`${STILLS}/${chapter.id}.json`, `${JSON.stringify(stills, null, 2)}\n`];
  if (process.env["CHAPTER_STILLS"]) {
    mkdirSync(STILLS, { recursive: true });
    writeFileSync(file, drawn);
  }
  expect(mistakes.join("\n")).toBe("");
  const isCurrent = existsSync(file) && readFileSync(file, "utf8") === drawn;
  expect(isCurrent, `${file} is out of date: run “npm run generate -- chapter ${chapter.id}”`).toBe(true);
});

test("the middle of the slider meets at most three goals", () => {
  expect(metInMiddle.length, metInMiddle.join(", ")).toBeLessThanOrEqual(3);
});
