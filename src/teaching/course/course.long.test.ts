// @vitest-environment happy-dom
// Each claim of each chapter against its figure's run, and each program against its output.
import { expect, test } from "vitest";
import { CHOSEN } from "./testkit/chapters.ts";
import { type OnFacts, verifyChapter } from "./testkit/verify-chapter.tsx";

const STORY_SHOWN_MAX = 40;

const printFacts: OnFacts = ({ id }, atUs, { outcome, shows, story, charts, violated }) => {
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
  const mistakes = await verifyChapter(chapter, process.env["CHAPTER_FACTS"] ? printFacts : undefined);
  expect(mistakes.join("\n")).toBe("");
});
