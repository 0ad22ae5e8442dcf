// The slide rule, on small chapters and on the built-in ones, and what each press of a clicker does on a slide.
import { expect, test } from "vitest";
import { figuresOf, passagesOf } from "../../model/contents.ts";
import { wordsOf } from "../../model/prose.ts";
import { readSpeakerNotes } from "../../model/speaker-notes.ts";
import { BUILT_IN, chapterOf } from "../../testkit/chapters.ts";
import { cutSlides, listCues } from "./cut-slides.ts";

const textsOf = (blocks) => blocks.flatMap(passagesOf).map(wordsOf);
const slidesOf = (text) => cutSlides(chapterOf(text), readSpeakerNotes(text));

function summarise(text) {
  return slidesOf(text).map(({ heading, blocks, before, after }) => ({
    heading: wordsOf(heading),
    shows: blocks.map(({ kind }) => kind).join(),
    before: textsOf(before.notes),
    after: textsOf(after.notes),
    terms: [...before.terms, ...after.terms].map(wordsOf),
  }));
}

const figure = (id, more = "") =>
  `\`\`\`figure ${id}\ntitle: F\nscenario: true-tests\nuntil: 2 s\n${more}\`\`\``;
const words = (count) => Array(count).fill("word").join(" ");
const QUESTION = "question: Which?\noption: This\nright: That\nbecause: Therefore.";

test("a paragraph goes to the next exhibit, unless it is about the last figure or ends the section", () => {
  const text = `# Title\n\nWelcome.\n\n## A\n\nA **lease** ends.\n\n${figure("a")}\n\nFirst.\n\nIt [fails](claim:a "outcome: fails").
\nNow a **Lease** and a **token**, in [red](colour:red). **Do not forget this.**\n\n- one\n- two\n\nThe end.\n\n## Sources\n\n- a book`;
  expect(summarise(text)).toEqual([
    { heading: "Title", shows: "", before: ["Welcome."], after: [], terms: [] },
    {
      heading: "A",
      shows: "figure",
      before: ["A lease ends."],
      after: ["First.", "It fails."],
      terms: ["lease"],
    },
    {
      heading: "A",
      shows: "list",
      before: ["Now a Lease and a token, in red. Do not forget this."],
      after: ["The end."],
      terms: ["token"],
    },
  ]);
});

test.each([
  ["- One Lease.", ["leases"]],
  ["|a token|\n|-|\n|b|", ["token"]],
  [`\`\`\`predict p\n${QUESTION.replace("Which", "Which lease")} A token.\n\`\`\``, ["leases"]],
  [figure("a"), ["leases", "token"]],
])("beside %j, the new terms are %j", (exhibit, terms) => {
  const text = `# T\n\nA **lock**.\n\n## A\n\nOf **leases** and a **token**.\n\nLook:\n\n${exhibit}`;
  expect(summarise(text).map((slide) => slide.terms)).toEqual([[], terms]);
});

test("a section without an exhibit shows its text if that is short, and else its heading and terms", () => {
  const text = `## Short\n\n${words(60)}\n\n## Long\n\n**safety** ${words(60)}\n\n## Part two\n\n## Outer\n\n### Inner\n\nOne.\n\n***\n\nTwo.\n\n***`;
  expect(summarise(text).slice(1)).toMatchObject([
    { heading: "Short", shows: "paragraph", before: [] },
    { heading: "Long", shows: "", terms: ["safety"] },
    { heading: "Part two", shows: "" },
    { heading: "Inner", shows: "paragraph" },
    { heading: "Inner", shows: "paragraph" },
  ]);
});

test.each([
  [[25, 25, 25, 25], [[3, 4]]],
  [
    [19, 26, 29, 39],
    [
      [3, 2],
      [5, 2],
    ],
  ],
  [
    [30, 30, 150, 1],
    [
      [3, 2],
      [5, 1],
      [6, 1],
    ],
  ],
])("a list with items of %j words splits evenly above 100, and its numbers go on", (counts, pieces) => {
  const text = counts.map((count, at) => `${at + 3}. ${words(count)}`).join("\n");
  const lists = slidesOf(`## A\n\n${text}`).flatMap(({ blocks }) => blocks);
  expect(lists.map(({ start, items }) => [start, items.length])).toEqual(pieces);
});

test.each([
  ["It waits. Then it **chooses**.", "- one", ["It waits. Then it chooses."]],
  [
    `${words(30)}. Take e.g. this **one**. It has *two* parts:`,
    "|a|\n|-|\n|b|",
    ["Take e.g. this one. It has two parts:"],
  ],
  [`${words(36)}. It is long.`, "- one", []],
  [`${words(36)}:`, "- one", []],
  ["Look:", figure("a"), []],
  [`${figure("a")}\n\nIt [fails](claim:a "outcome: fails").`, "- one", []],
  ["::: notes\nPrivate:\n:::", "- one", []],
])("%j above %j leaves the lead-in %j", (above, exhibit, expected) => {
  const leadIn = slidesOf(`## A\n\n${above}\n\n${exhibit}`).at(-1)?.leadIn;
  expect(textsOf(leadIn ? [leadIn] : [])).toEqual(expected);
});

test("images and displayed formulas are exhibits, but definitions of macros and footnotes are not", () => {
  const text =
    "# T\n\n![A](a.png)\n\n## A\n\n$$\\newcommand{\\L}{\\lambda}$$\n\nSee $x$.[^1]\n\n$$L = \\L W$$\n\nHere ![B](b.png) it is.\n\n[^1]: Note.";
  const shown = slidesOf(text).map(({ blocks }) =>
    blocks.flatMap(({ parts }) => parts.map(({ kind }) => kind)),
  );
  expect(shown).toEqual([[], ["image"], ["maths"], ["image"]]);
  expect(summarise(text).map(({ before }) => before.length)).toEqual([0, 0, 1, 1]);
});

test("blocks of notes go to the exhibit above them, and no comment reaches a slide or its notes", () => {
  const note = (text) => `::: notes\n${text}\n:::`;
  const text = [
    ...["---\ntitle: T\n---", note("Greet."), "## A", note("Early **private**."), "```text\ncode\n```"],
    ...[note("After code. <!-- SECRET -->"), "<!-- SECRET\n\n::: notes\nSECRET\n:::\n-->", "%% SECRET %%"],
    ...["```text\n::: notes\nshown\n:::\n```", "::: {.notes}\n- Last.\n:::", "## B", "Short.", note("Of B.")],
  ].join("\n\n");
  expect(summarise(text)).toEqual([
    { heading: "T", shows: "", before: ["Greet."], after: [], terms: [] },
    { heading: "A", shows: "listing", before: ["Early private."], after: ["After code."], terms: [] },
    { heading: "A", shows: "listing", before: [], after: ["Last."], terms: [] },
    { heading: "B", shows: "paragraph", before: ["Of B."], after: [], terms: [] },
  ]);
  expect(JSON.stringify(slidesOf(text))).not.toContain("SECRET");
});

test("each kind of slide has its cues, and a live class adds the question for the phones", () => {
  const goal =
    "set: sleepMs = 10\ncontrol: Sleep: sleepMs = 10, 30\nsolution: sleepMs = 30\ngoal: Passes\ncheck: outcome: passed\n";
  const slides = slidesOf(
    [
      ...[
        "## A",
        `\`\`\`predict p\n${QUESTION}\nfigure: a\ncheck: outcome: That\n\`\`\``,
        figure("a"),
        figure("b", goal),
      ],
      ...[
        `\`\`\`predict q\n${QUESTION}\n\`\`\``,
        "```elixir run\n1\n```\n\n```output\n```",
        "> [!NOTE]- Why?\n> So.",
      ],
    ].join("\n\n"),
  );
  const cues = (canAsk) => slides.map((slide) => listCues(slide, canAsk).join());
  expect(cues(false)).toEqual(["", "", "play", "play,solve", "answer", "run", "answer"]);
  expect(cues(true)).toEqual(["", "ask", "play", "play,solve", "ask,answer", "run", "answer"]);
  expect([slides[2].prediction.id, textsOf(slides[2].after.notes)]).toEqual(["p", ["Therefore."]]);
});

test.each(BUILT_IN.map((chapter) => [chapter.id, chapter]))(
  "%s loses no figure and no paragraph",
  (_id, chapter) => {
    const slides = cutSlides(chapter);
    const sections = chapter.sections.filter(({ id }) => !["further-exercises", "sources"].includes(id));
    const shown = slides.flatMap(({ blocks }) => blocks);
    expect(shown.filter(({ kind }) => kind === "figure")).toEqual(figuresOf({ ...chapter, sections }));
    const kept = new Set([
      ...shown,
      ...slides.flatMap(({ before, after }) => [...before.notes, ...after.notes]),
    ]);
    const paragraphs = sections.flatMap(({ blocks }) => blocks).filter(({ kind }) => kind === "paragraph");
    expect(textsOf(paragraphs.filter((one) => !kept.has(one)))).toEqual([]);
  },
);
