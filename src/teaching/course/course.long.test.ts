// @vitest-environment happy-dom
// Each claim of each chapter against its figure's run, each program against its output, and each still figure against its picture.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Still } from "./model/still.ts";
import { CHOSEN } from "./testkit/chapters.ts";
import { type Observer, verifyChapter } from "./testkit/verify-chapter.tsx";

const STORY_SHOWN_MAX = 40;
const STILLS = "src/teaching/course/chapters/stills";

const printFacts: Observer["onFacts"] = ({ id }, atUs, { outcome, shows, story, charts, violated }) => {
  const lines = [
    `\nfigure ${id} at ${atUs / 1e6} s`,
    `  outcome: ${outcome}`,
    `  shows: ${shows.join(" | ")}`,
    ...(story.length > STORY_SHOWN_MAX ? [`  (${story.length - STORY_SHOWN_MAX} earlier sentences)`] : []),
    ...story.slice(-STORY_SHOWN_MAX).map((sentence) => `  story: ${sentence}`),
    `  chart: ${JSON.stringify(charts)}`,
    `  invariants: ${violated.join(", ") || "hold"}\n`,
  ];
  process.stdout.write(lines.join("\n"));
};

test.each(CHOSEN)("chapter $id says what its runs show", { timeout: 480_000 }, async (chapter) => {
  const stills: Record<string, Still> = {};
  const mistakes = await verifyChapter(chapter, {
    onFacts: process.env["CHAPTER_FACTS"] ? printFacts : undefined,
    onStill: ({ id }, still) => (stills[id] = still),
  });
  const [file, drawn] = [`${STILLS}/${chapter.id}.json`, `${JSON.stringify(stills, null, 2)}\n`];
  if (process.env["CHAPTER_STILLS"]) {
    mkdirSync(STILLS, { recursive: true });
    writeFileSync(file, drawn);
  }
  expect(mistakes.join("\n")).toBe("");
  const isCurrent = existsSync(file) && readFileSync(file, "utf8") === drawn;
  expect(isCurrent, `${file} is out of date: run “npm run chapter -- ${chapter.id}”`).toBe(true);
});
