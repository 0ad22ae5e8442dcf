// Decks in the forms of other tools. In them, NOTE marks the speaker's notes, and PRIVATE all else that the tool hides.
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { migrateSlides } from "../../../migrations/ui/migrate-slides.ts";
import { partsIn, passagesOf, withNested } from "../../model/contents.ts";
import { appendFigure } from "../../model/edit-chapter.ts";
import { readOwnChapter } from "../../model/own-course.ts";
import { wordsOf } from "../../model/prose.ts";
import { publicText } from "../../model/public-text.ts";
import { readSpeakerNotes } from "../../model/speaker-notes.ts";
import { cutSlides } from "./cut-slides.ts";

const open = (file) => readFileSync(new URL(`../../testkit/decks/${file}`, import.meta.url), "utf8");
const publish = (text, withNotes) => publicText({ file: "a.md", text }, withNotes).value;

function slidesOf(text, more = {}) {
  const chapter = readOwnChapter({ file: "a.md", text, ...more });
  expect(chapter.error).toBeUndefined();
  return cutSlides(chapter.value, readSpeakerNotes(text, more.hasFormerSlides));
}

function describeBlock(block) {
  const pictures = partsIn(block).filter(({ kind }) => kind === "image");
  if (pictures.length > 0)
    return pictures.map(({ href, text, width, side }) => [href, text, width, side].filter(Boolean).join(" "));
  if (block.kind === "heading") return wordsOf(block.parts);
  return passagesOf(block).length > 0 ? passagesOf(block).map(wordsOf) : (block.text ?? block.kind);
}

const describeSlides = (text) =>
  slidesOf(text).map(({ heading, blocks }) =>
    [wordsOf(heading), ...blocks.flatMap(describeBlock)].map((words) => words.trim()).join(" | "),
  );
const notesOf = (text) =>
  slidesOf(text).map(
    ({ before }) => before.notes.flatMap(passagesOf).map(wordsOf).join(" ").match(/NOTE/g)?.length ?? 0,
  );

describe.each([
  [
    "marp-lecture.md",
    [1, 0, 0, 0],
    "Supervisors | Lecture 3",
    "A restart | A supervisor starts a fresh process. | Supervisor.start_link([Counter], strategy: :one_for_one) | The old state is gone. | Note: Marp shows this line.",
    "The tree | tree.svg right | Root | Workers",
    "Pictures | tree.svg A tree 300px | tree.svg A small tree 200px | Draw it first.",
  ],
  [
    "marp-headings.md",
    [0, 0, 1],
    "Mailboxes",
    "Sending | A send never waits. | Order | Two messages of one sender keep their order.",
    "Receiving | A receive takes the first match.",
  ],
  [
    "marp-japanese.md",
    [0, 0, 0],
    "監視",
    "三つの戦略 | 終了した子プロセスだけを再起動する。 | すべての子プロセスを止めてから順番に起動し直す。 | どの戦略でも、再起動の回数には上限がある。",
    "まとめ | Underlined | 監視役そのものには仕事をさせない。",
  ],
  [
    "slidev-layouts.md",
    [1, 0, 0, 0],
    "Queues",
    "Why a queue grows | Calls arrive faster than they leave | Nobody refuses a call",
    "Limits | tree.svg right | const queue: Array<Call> = [];\nconst limit = 10;",
    "Questions",
  ],
  ["slidev-hidden.md", [0, 0], "Timeouts", " | Every call needs one."],
  [
    "reveal-notes.md",
    [0, 2, 1, 1],
    "Backpressure",
    "Why a queue grows | Calls arrive faster than they leave",
    "What helps | Refuse early. | Note: this is code\n---",
    "Summary",
  ],
  [
    "reveal-vertical.md",
    [0, 0, 0, 0],
    "Consensus",
    "Elections",
    "A split vote | Both candidates wait. | rule | One of them tries again.",
    "Logs",
  ],
  [
    "deckset-notes.md",
    [1, 2, 0],
    "Clocks",
    "Drift | tree.svg right | No two clocks agree",
    " | Wall clocks jump. | Monotonic clocks do not.",
  ],
  [
    "deckset-dividers.md",
    [0, 0, 1],
    "Leases",
    "Taking one | A lease ends by itself. | Renewal | Renew it early.",
    "Losing one | Stop at once.",
  ],
  [
    "quarto-lecture.qmd",
    [0, 0, 1, 0, 0],
    "Replication | Lecture 5",
    "Quorums",
    "Reads and writes | A write waits for two nodes | A read asks two nodes | Overlap | One node is in both. | [1] Of three.",
    " | tree.svg Three nodes 50% | A slide without a title.",
    "Latency | print(max(waits))",
  ],
  ["quarto-hidden.qmd", [0, 0], "Partitions | Both sides go on.", "Healing | The logs are merged."],
  [
    "r-markdown.rmd",
    [0, 1, 0],
    "Percentiles",
    "The tail | quantile(waits, 0.99)",
    "The plot | One call in a hundred waits a second.",
  ],
])("%s", (file, notes, ...slides) => {
  const text = open(file);

  test("has the slides and the notes that its tool gives it", () => {
    expect(describeSlides(text)).toEqual(slides);
    expect(describeSlides(text.replaceAll("\n", "\r\n"))).toEqual(slides);
    expect(notesOf(text)).toEqual(notes);
  });

  test("is published with the same slides, and with its notes only on request", () => {
    expect(publish(text)).not.toMatch(/PRIVATE|NOTE/);
    expect(describeSlides(publish(text))).toEqual(slides);
    expect(publish(text, true)).not.toContain("PRIVATE");
    expect(describeSlides(publish(text, true))).toEqual(slides);
    expect(notesOf(publish(text, true))).toEqual(notes);
  });
});

const FIGURE = "```figure f\ntitle: F\nscenario: s\nuntil: 1 s\n```";

test.each([
  ["no rule", "# T\n\nNote: shown"],
  ["a rule in code", "# T\n\n```\n---\n```\n\nNote: shown"],
  ["a header", "---\ntitle: T\n---\n\nNote: shown"],
  ["an underlined heading", "T\n---\n\nNote: shown"],
  ["a rule of stars and a figure", `# T\n\n***\n\nNote: shown\n\n${FIGURE}`],
])("a file with %s is no deck", (_, text) => {
  expect(readOwnChapter({ file: "a.md", text }).value.pages).toBeUndefined();
  expect(publish(text)).toContain("Note: shown");
});

test("a file with a rule and a figure is no deck", () => {
  const text = `# T\n\na\n\n---\n\n${FIGURE}`;
  expect(readOwnChapter({ file: "a.md", text }).value.pages).toBeUndefined();
  expect(publish(text)).toBe(text);
});

test("a line of a directive begins no notes", () => {
  const text = `---\ntype: slide\n---\n${FIGURE.replace("F", "F\n  Note: shown")}`;
  expect(publish(text)).toBe(text);
});

test("a deck whose only rule precedes a hidden slide is still one when it is published", () => {
  const text = '# A\n\nb\n\n- c\n\n---\n\n<!-- .slide: data-visibility="hidden" -->\nd';
  expect(describeSlides(publish(text))).toEqual(["A | b | c"]);
});

test("a figure that is added to a deck gets a slide of its own, and the notes stay private", () => {
  const run = { title: "F", link: "#/run/a", fromUs: 0, untilUs: 1e6, speed: 1 };
  const text = appendFigure("# A\n\nNote: NOTE\n\n---\n\n## B\n\nc\n\nNote: NOTE", run);
  expect(describeSlides(text)).toEqual(["A", "B | c", " | figure"]);
  expect(publish(text)).not.toContain("NOTE");
});

test("a slide is split only if it does not fit, and loses nothing", () => {
  const deckOf = (count) => `# T\n\n---\n\n## A\n\n${"1. An item\n".repeat(count)}\nThe end.`;
  expect(slidesOf(deckOf(18))).toHaveLength(2);
  const [, ...parts] = slidesOf(deckOf(40));
  const blocks = parts.flatMap((slide) => slide.blocks);
  expect(parts.map(({ heading }) => wordsOf(heading))).toEqual(["A", "A", "A"]);
  expect(blocks.map(({ start, items }) => [start, items?.length])).toEqual([
    [1, 20],
    [21, 20],
    [undefined, undefined],
  ]);
  expect(blocks.flatMap(withNested).filter(({ kind }) => kind === "paragraph")).toHaveLength(41);
});

const JAPANESE = `## 戦略\n\n${`- ${"終了した子プロセスだけを再起動する。".repeat(5)}\n`.repeat(8)}`;

test("a list without spaces is cut by its words", () => {
  expect(
    slidesOf(JAPANESE)
      .slice(1)
      .map(({ blocks }) => blocks[0].items.length),
  ).toEqual([2, 2, 2, 2]);
});

describe("a chapter that version 0.8.0 stored", () => {
  // The counts are those of that version.
  test.each([
    ["deckset-dividers.md", 5],
    ["deckset-notes.md", 5],
    ["marp-headings.md", 4],
    ["marp-japanese.md", 4],
    ["marp-lecture.md", 6],
    ["quarto-hidden.qmd", 6],
    ["quarto-lecture.qmd", 6],
    ["r-markdown.rmd", 4],
    ["reveal-notes.md", 6],
    ["reveal-vertical.md", 5],
    ["slidev-hidden.md", 7],
    ["slidev-layouts.md", 9],
  ])("keeps the slides of %s", (file, count) => {
    const source = migrateSlides({ file, text: open(file) });
    expect(slidesOf(source.text, source)).toHaveLength(count);
  });

  test("keeps a list without spaces on one slide", () => {
    expect(slidesOf(JAPANESE, migrateSlides({ file: "a.md", text: JAPANESE }))).toHaveLength(2);
  });

  test("is not marked if its slides are the same", () => {
    const source = { file: "a.md", text: `## A\n\n::: notes\nb\n:::\n\n---\n\n${FIGURE}` };
    expect(migrateSlides(source)).toBe(source);
  });
});
